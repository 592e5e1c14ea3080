import {Pause, Pencil, Play, X} from 'lucide';
import type {VNode} from 'preact';
import {useState} from 'preact/hooks';

import {Button, IconButton} from '../../parts/controls';
import {w} from '../../words/current';
import {setActive} from './changing';

export function Bulk({ids, clear}: {ids: string[]; clear: () => void}): VNode {
  const [dialog, setDialog] = useState<VNode>();
  const edit = async (): Promise<void> => {
    const {BulkEditor} = await import('./bulk_editor');
    setDialog(<BulkEditor ids={ids} close={() => setDialog(undefined)} done={clear} />);
  };
  return (
    <section class="bulk floating" aria-label={w.chosen(ids.length)}>
      <b class="grows">{w.chosen(ids.length)}</b>
      <Button icon={Pause} act={() => setActive(ids, false).then(clear)}>
        {w.pause}
      </Button>
      <Button icon={Play} act={() => setActive(ids, true).then(clear)}>
        {w.resume}
      </Button>
      <Button icon={Pencil} shortcut="e" act={edit}>
        {w.edit}
      </Button>
      <IconButton icon={X} label={w.close} act={clear} />
      {dialog}
    </section>
  );
}

import {Copy} from 'lucide';
import type {VNode} from 'preact';
import {useState} from 'preact/hooks';

import {w} from '../words/current';
import {Button} from './controls';
import {Dialog} from './dialog';

/** What the node shows only once. Without HTTPS there is no clipboard; a click selects it. */
export function Secret({
  title,
  says,
  text,
  close,
}: {
  title: string;
  says: string;
  text: string;
  close: () => void;
}): VNode {
  const [isCopied, setCopied] = useState(false);
  const copy = (): Promise<void> => navigator.clipboard.writeText(text).then(() => setCopied(true));
  return (
    <Dialog title={title} close={close}>
      <div class="stack">
        <p>{says}</p>
        <code class="paper whole">{text}</code>
        {isSecureContext && (
          <Button icon={Copy} act={copy}>
            {isCopied ? w.copied : w.copy}
          </Button>
        )}
      </div>
    </Dialog>
  );
}

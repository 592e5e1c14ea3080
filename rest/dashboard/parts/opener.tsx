import type {ComponentProps, VNode} from 'preact';
import {useState} from 'preact/hooks';

import {Button} from './controls';

export type Looks = Omit<ComponentProps<typeof Button>, 'act'>;

/** A button, and the dialog that it opens. */
export function Opener({opens, ...looks}: Looks & {opens: (close: () => void) => VNode}): VNode {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button {...looks} act={() => setOpen(true)} />
      {isOpen && opens(() => setOpen(false))}
    </>
  );
}

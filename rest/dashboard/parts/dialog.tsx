import {X} from 'lucide';
import type {ComponentChildren, VNode} from 'preact';
import {useLayoutEffect, useRef} from 'preact/hooks';

import {w} from '../words/current';
import {IconButton} from './controls';

/** Open for as long as it is drawn. Without `close` there is no way around it. */
export function Dialog({
  title,
  close,
  children,
}: {
  title: string;
  close?: () => void;
  children: ComponentChildren;
}): VNode {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const before = document.activeElement as HTMLElement | null;
    dialog.current?.showModal();
    return (): void => queueMicrotask(() => before?.focus());
  }, []);
  return (
    <dialog
      ref={dialog}
      class="floating"
      aria-label={title}
      onClose={close ?? ((): void => dialog.current?.showModal())}>
      <div class="card-head">
        <h2 class="grows">{title}</h2>
        {close && <IconButton icon={X} label={w.close} act={close} />}
      </div>
      {children}
    </dialog>
  );
}

import type {ComponentChildren, VNode} from 'preact';
import {useEffect, useRef, useState} from 'preact/hooks';

import {asFailure, type Failure} from '../api/http';
import {allowTarget} from '../parts/allow';
import {Failed} from '../parts/loaded';

export interface Submission {
  submit: () => void;
  isBusy: boolean;
  failure?: Failure;
}

export function useSubmission(act: () => Promise<unknown>): Submission {
  const [now, set] = useState<Omit<Submission, 'submit'>>({isBusy: false});
  const submit = (): void => {
    if (now.isBusy) return;
    set({isBusy: true});
    act().then(
      () => set({isBusy: false}),
      (thrown) => set({isBusy: false, failure: asFailure(thrown)}),
    );
  };
  return {...now, submit};
}

/** After a failure all stays as typed, and the field that it names has the focus. */
export function Form({
  of,
  class: look = 'stack',
  isOff,
  children,
}: {
  of: Submission;
  class?: string;
  isOff?: boolean;
  children: ComponentChildren;
}): VNode {
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => {
    const wrong = form.current?.querySelector<HTMLElement>('[aria-invalid=true]');
    wrong?.closest('details')?.setAttribute('open', '');
    wrong?.focus();
    if (of.failure) form.current?.querySelector('.failed')?.scrollIntoView({block: 'nearest'});
  }, [of.failure]);
  const onSubmit = (event: Event): void => {
    event.preventDefault();
    event.stopPropagation();
    if (!isOff) of.submit();
  };
  return (
    <form ref={form} class={look} onSubmit={onSubmit}>
      {children}
    </form>
  );
}

export function Submit({
  of,
  isOff,
  beside,
  allow = (address): Promise<void> => allowTarget(address).then(of.submit),
  children,
}: {
  of: Submission;
  isOff?: boolean;
  beside?: ComponentChildren;
  /** What the button does that opens an address which the guard refused. */
  allow?: (address: string) => unknown;
  children: ComponentChildren;
}): VNode {
  return (
    <>
      {of.failure && <Failed failure={of.failure} allow={allow} />}
      <div class="actions">
        <button class="button main" aria-disabled={of.isBusy || isOff}>
          {children}
        </button>
        {beside}
      </div>
    </>
  );
}

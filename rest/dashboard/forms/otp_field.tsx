import type {VNode} from 'preact';
import {useEffect, useId, useRef} from 'preact/hooks';

import {w} from '../words/current';

/** For the code of a second factor. */
export function OtpField({
  set,
  help,
  takesFocus,
}: {
  set: (typed: string) => void;
  help: string;
  takesFocus?: boolean;
}): VNode {
  const id = useId();
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (takesFocus) input.current?.focus();
  }, [takesFocus]);
  return (
    <div class="field">
      <label for={id}>{w.fields.otp}</label>
      <input
        id={id}
        ref={input}
        type="text"
        required
        autocomplete="one-time-code"
        autocapitalize="none"
        aria-describedby={`${id}-help`}
        onInput={(event) => set(event.currentTarget.value)}
      />
      <small id={`${id}-help`}>{help}</small>
    </div>
  );
}

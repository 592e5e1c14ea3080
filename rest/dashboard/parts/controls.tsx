import type {IconNode} from 'lucide';
import type {ComponentChildren, VNode} from 'preact';
import {useId, useState} from 'preact/hooks';

import {root} from '../api/http';
import {go, preload} from '../frame/navigation';
import {visible} from '../words/format';
import {Icon} from './marks';
import {complain} from './notices';

interface LinkProps {
  to: string;
  class?: string;
  isCurrent?: boolean;
  shortcut?: string;
  children: ComponentChildren;
}

export function Link({to, class: look, isCurrent, shortcut, children}: LinkProps): VNode {
  const onClick = (event: MouseEvent): void => {
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    event.preventDefault();
    void go(to);
  };
  return (
    <a
      href={root + to}
      class={look}
      aria-current={isCurrent ? 'page' : undefined}
      data-key={shortcut}
      onClick={onClick}
      onPointerEnter={() => void preload(to)}>
      {children}
    </a>
  );
}

interface ButtonProps {
  /** While its promise is open the button does nothing; a failure becomes a notice. */
  act: () => unknown;
  icon?: IconNode;
  look?: 'main' | 'subtle' | 'bare';
  shortcut?: string;
  label?: string;
  isOff?: boolean;
  children?: ComponentChildren;
}

export function Button({act, icon, look, shortcut, label, isOff, children}: ButtonProps): VNode {
  const [isBusy, setBusy] = useState(false);
  const onClick = (): void => {
    const done = isBusy || isOff ? undefined : act();
    if (!(done instanceof Promise)) return;
    setBusy(true);
    done.catch(complain).finally(() => setBusy(false));
  };
  return (
    <button
      type="button"
      class={`button ${look ?? ''}`}
      aria-disabled={isBusy || isOff}
      aria-label={label}
      title={label}
      data-key={shortcut}
      onClick={onClick}>
      {icon && <Icon of={icon} />}
      {children}
    </button>
  );
}

export const IconButton = (props: ButtonProps & {icon: IconNode; label: string}): VNode => (
  <Button look="bare" {...props} />
);

interface Choosing<T> {
  label: string;
  /** Value and word. */
  among: readonly (readonly [T, string])[];
  value: unknown;
  set: (value: T) => void;
}

/** One of a few, as radio buttons that look like one control. */
export function Choice<T>({label, among, value, set, isLabelled}: Choosing<T> & {isLabelled?: boolean}): VNode {
  const name = useId();
  return (
    <fieldset class="choice">
      <legend class={isLabelled ? undefined : 'unseen'}>{label}</legend>
      <div>
        {among.map(([one, word]) => (
          <label>
            <input type="radio" name={name} checked={one === value} onChange={() => set(one)} />
            <span>{word}</span>
          </label>
        ))}
      </div>
    </fieldset>
  );
}

export function Select({label, among, value, set, id}: Choosing<string> & {id?: string}): VNode {
  return (
    <select id={id} aria-label={label} value={String(value ?? '')} onChange={(event) => set(event.currentTarget.value)}>
      {among.map(([one, word]) => (
        <option key={one} value={one}>
          {visible(word)}
        </option>
      ))}
    </select>
  );
}

export function Tick({
  isOn,
  set,
  children,
}: {
  isOn: boolean;
  set: (isOn: boolean) => void;
  children: ComponentChildren;
}): VNode {
  return (
    <label class="tick">
      <input type="checkbox" checked={isOn} onChange={() => set(!isOn)} />
      {children}
    </label>
  );
}

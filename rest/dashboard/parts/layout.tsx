import {ChevronLeft} from 'lucide';
import type {ComponentChildren, VNode} from 'preact';
import {useEffect, useLayoutEffect, useRef} from 'preact/hooks';

import type {State} from '../api/types';
import {screenTitle} from '../frame/attention';
import {isolated} from '../words/format';
import {Link} from './controls';
import {Icon, Mark} from './marks';
import {Text} from './text';

interface HeadProps {
  title: string;
  state?: State;
  /** Address and word. */
  back?: [string, string];
  below?: ComponentChildren;
  /** What can be done. */
  children?: ComponentChildren;
}

/** Each screen has one. Screen readers and the Tab key begin at it, unless a field asks for the focus. */
export function Head({title, state, back, below, children}: HeadProps): VNode {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    screenTitle.value = isolated(title);
  }, [title]);
  useLayoutEffect(() => {
    // In the next frame, because the browser handles `autofocus` just before it, and complains if we came first.
    const frame = requestAnimationFrame(() => {
      if (document.activeElement?.closest('main input, main textarea, dialog')) return;
      (document.querySelector<HTMLElement>('main [autofocus]') ?? heading.current)?.focus({preventScroll: true});
    });
    return (): void => cancelAnimationFrame(frame);
  }, []);
  return (
    <header class="head">
      <div>
        {back && (
          <Link to={back[0]} class="further">
            <Icon of={ChevronLeft} />
            {back[1]}
          </Link>
        )}
        <h1 ref={heading} tabIndex={-1}>
          {state && <Mark state={state} isSaid />}
          <Text of={title} />
        </h1>
        {below && <p class="below">{below}</p>}
      </div>
      {children && <div class="actions">{children}</div>}
    </header>
  );
}

/** `isFlush`: what is in it reaches its edges. */
export function Card({
  title,
  beside,
  isFlush,
  children,
}: {
  title?: string;
  beside?: ComponentChildren;
  isFlush?: boolean;
  children: ComponentChildren;
}): VNode {
  return (
    <section class={isFlush ? 'card flush' : 'card'}>
      {title && (
        <div class="card-head">
          <h2 class="grows">
            <Text of={title} />
          </h2>
          {beside}
        </div>
      )}
      {children}
    </section>
  );
}

/** Words and their values; one without a value is left out. */
export function Facts({of}: {of: [string, ComponentChildren][]}): VNode {
  return (
    <dl class="facts">
      {of.map(
        ([word, value]) =>
          Boolean(value) && (
            <div>
              <dt>{word}</dt>
              <dd>{value}</dd>
            </div>
          ),
      )}
    </dl>
  );
}

/** What belongs here, and the one button that makes it. */
export const Empty = ({says, children}: {says: string; children?: ComponentChildren}): VNode => (
  <div class="empty">
    <p>{says}</p>
    {children}
  </div>
);

/** Two lines: what it is, and more about it. */
export const Titled = ({title, children}: {title: ComponentChildren; children?: ComponentChildren}): VNode => (
  <span class="titled">
    <b>{title}</b>
    <span>{children}</span>
  </span>
);

export const Meter = ({share, isHigh}: {share: number; isHigh?: boolean}): VNode => (
  <i class={isHigh ? 'meter degraded' : 'meter'} style={{'--share': `${share * 100}%`}} />
);

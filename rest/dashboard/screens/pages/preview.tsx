import type {VNode} from 'preact';
import {useEffect, useId, useRef, useState} from 'preact/hooks';

import {request} from '../../api/client';
import {root} from '../../api/http';
import {useAsked, useSettled} from '../../api/use_api';
import type {Values} from '../../forms/description';
import {rowsWith} from '../../live/fleet';
import {Choice} from '../../parts/controls';
import {Card} from '../../parts/layout';
import {Loaded} from '../../parts/loaded';
import {w} from '../../words/current';
import type {Page} from './list';

/** A frame of its own for each draft, so that none goes into the browser's history. */
function Frame({draft, isShown, loaded}: {draft: string; isShown: boolean; loaded: () => void}): VNode {
  const name = useId();
  const form = useRef<HTMLFormElement>(null);
  const [isSent, setSent] = useState(false);
  useEffect(() => {
    form.current?.submit();
    setSent(true);
  }, []);
  return (
    <>
      <iframe
        name={name}
        title={w.preview}
        sandbox="allow-same-origin"
        hidden={!isShown}
        onLoad={isSent ? loaded : undefined}
      />
      <form ref={form} hidden method="post" action={`${root}/status/preview`} target={name}>
        <input type="hidden" name="draft" value={draft} />
      </form>
    </>
  );
}

/** The page as the node itself makes it of the draft. The one before stays until it is there. */
export function Preview({page, changes}: {page: Page; changes: Values}): VNode {
  const [scheme, setScheme] = useState('light');
  const [width, setWidth] = useState('wide');
  const [shown, setShown] = useState<string>();
  const body = useSettled(
    JSON.stringify({...changes, password: undefined, ...(page.theme === 'auto' && {theme: scheme})}),
    400,
  );
  const ask = async (): Promise<{draft: string}> =>
    (await (await request('post', `/api/status-pages/${page.id}/preview`, {body: JSON.parse(body)})).json()) as {
      draft: string;
    };
  const states = useSettled(
    rowsWith(page.monitor_ids)
      .map((row) => row.state)
      .join(),
    400,
  );
  const asked = useAsked(body, ask, {every: 0, after: states + page.updated_at});
  const choices = (
    <>
      {page.theme === 'auto' && (
        <Choice
          label={w.previewTheme}
          among={[
            ['light', w.choices.light],
            ['dark', w.choices.dark],
          ]}
          value={scheme}
          set={setScheme}
        />
      )}
      <span class="wide-only">
        <Choice
          label={w.previewWidth}
          among={[
            ['wide', w.desktop],
            ['narrow', w.phone],
          ]}
          value={width}
          set={setWidth}
        />
      </span>
    </>
  );
  return (
    <Card isFlush title={w.preview} beside={choices}>
      <Loaded from={asked}>
        {({draft}) => (
          <div class={`preview ${width}`}>
            {[...new Set([shown ?? draft, draft])].map((one) => (
              <Frame key={one} draft={one} isShown={one === shown} loaded={() => setShown(one)} />
            ))}
          </div>
        )}
      </Loaded>
    </Card>
  );
}

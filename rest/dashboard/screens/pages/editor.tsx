import type {VNode} from 'preact';

import {send} from '../../api/client';
import {mayWrite} from '../../api/session';
import {Conflict} from '../../forms/conflict';
import {type Editor, useEditor} from '../../forms/editor';
import {Fields} from '../../forms/field';
import {Form} from '../../forms/form';
import {go} from '../../frame/navigation';
import {rowsWith} from '../../live/fleet';
import {Button, Tick} from '../../parts/controls';
import {Delete} from '../../parts/grave';
import {Card, Head} from '../../parts/layout';
import {Failed, Loaded} from '../../parts/loaded';
import {say} from '../../parts/notices';
import {Troubles} from '../../parts/troubles';
import {w} from '../../words/current';
import {Arrangement} from './arrangement';
import {type Page, PageLink} from './list';
import {Preview} from './preview';
import {Subscribers} from './subscribers';

const logoBytesMax = 64 * 1024;
const looks = ['name', 'description', 'theme', 'language', 'show_response_times'];
const withOwnControls = ['monitor_ids', 'monitor_settings', 'groups', 'logo', 'accent_color'];

function Brand({of}: {of: Editor}): VNode {
  const take = ({currentTarget: input}: {currentTarget: HTMLInputElement}): void => {
    const file = input.files?.[0];
    if (!file) return;
    if (file.size > logoBytesMax) return say(w.logoTooLarge(Math.ceil(file.size / 1024), logoBytesMax / 1024));
    const reader = new FileReader();
    reader.onload = (): void => of.set({logo: reader.result});
    reader.readAsDataURL(file);
  };
  return (
    <>
      <label class="line">
        <b class="grows small">{w.fields.accent_color}</b>
        <input
          type="color"
          value={String(of.values.accent_color ?? '#a24408')}
          onInput={(event) => of.set({accent_color: event.currentTarget.value})}
        />
      </label>
      <label class="field">
        {w.fields.logo}
        <input type="file" accept=".png,.jpg,.jpeg,.webp,.gif,.svg" onChange={take} />
      </label>
      {Boolean('logo' in of.changes ? of.changes.logo : of.values.logo_url) && (
        <Button act={() => of.set({logo: null})}>{w.removeLogo}</Button>
      )}
    </>
  );
}

function Draft({of}: {of: Editor}): VNode {
  const page = of.values as Page;
  const isChanged = Object.keys(of.changes).length > 0;
  const remove = async (): Promise<void> => {
    await send('delete', '/api/status-pages/{id}', {id: page.id});
    of.discard();
    await go('/pages');
  };
  const head = {
    title: page.name || w.pages,
    back: ['/pages', w.pages] as [string, string],
    below: (
      <>
        <PageLink page={page} />
        <Subscribers id={page.id} />
      </>
    ),
  };
  if (!mayWrite.value)
    return (
      <>
        <Head {...head} />
        <Card title={w.whatItShows}>
          <Troubles rows={rowsWith(page.monitor_ids)} most={100} />
        </Card>
      </>
    );
  return (
    <>
      <Head {...head}>
        <p class="quiet small" role="status">
          {isChanged && w.changesAreDraft}
        </p>
        {isChanged && (
          <Button look="subtle" act={of.discard}>
            {w.discard}
          </Button>
        )}
        <Button look="main" isOff={!isChanged || of.isBusy} act={of.submit}>
          {w.publish}
        </Button>
        <Delete name={page.name ?? ''} loss={w.lossOfPage} act={remove} />
      </Head>
      {of.failure && <Failed failure={of.failure} />}
      <div class="page-editor">
        <Form of={of}>
          <Card title={w.whatItShows}>
            <Arrangement of={of} />
          </Card>
          <Card title={w.looks}>
            <div class="stack">
              <Fields of={of} only={looks} />
              <Brand of={of} />
            </div>
          </Card>
          <Card>
            <details>
              <summary>{w.addressAndAccess}</summary>
              <div class="stack">
                <Fields of={of} but={[...looks, ...withOwnControls]} />
                {page.has_password && (
                  <Tick isOn={of.changes.password === null} set={(isOn) => of.set({password: isOn ? null : undefined})}>
                    {w.removePassword}
                  </Tick>
                )}
              </div>
            </details>
          </Card>
        </Form>
        <Preview page={page} changes={of.changes} />
      </div>
      <Conflict of={of} />
    </>
  );
}

/** Arranged on one side, seen on the other. Changes are a draft until they are published. */
export function PageEditor({id}: {id: string}): VNode {
  const editor = useEditor({route: 'PUT /api/status-pages/:id', id, isKept: true, done: () => say(w.published)});
  return <Loaded from={editor.loaded}>{() => <Draft of={editor} />}</Loaded>;
}

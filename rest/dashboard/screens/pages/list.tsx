import type {VNode} from 'preact';

import {root} from '../../api/http';
import {mayWrite} from '../../api/session';
import type {Schemas} from '../../api/types';
import {useApi} from '../../api/use_api';
import {Create} from '../../forms/edit_dialog';
import {go} from '../../frame/navigation';
import {rowsWith} from '../../live/fleet';
import {Link} from '../../parts/controls';
import {Card, Head, Titled} from '../../parts/layout';
import {Loaded} from '../../parts/loaded';
import {Mark} from '../../parts/marks';
import {Paged, usePaging} from '../../parts/paged';
import {Text} from '../../parts/text';
import {w} from '../../words/current';
import {worstOf} from '../now/hive';

export type Page = Schemas['StatusPage'];

export function PageLink({page}: {page: Page}): VNode {
  const path = `${root}/status/${page.slug}`;
  return page.is_public ? (
    <a href={path} target="_blank" rel="noreferrer">
      {path}
    </a>
  ) : (
    <span class="badge">{w.notPublic}</span>
  );
}

export function Pages(): VNode {
  const paging = usePaging();
  const asked = useApi('/api/status-pages', paging.page);
  return (
    <>
      <Head title={w.pages}>
        {mayWrite.value && (
          <Create<Page>
            isMain
            title={w.newPage}
            route="POST /api/status-pages"
            first={['name', 'monitor_ids', 'is_public']}
            but={['logo', 'groups', 'monitor_settings']}
            done={({id}) => go(`/pages/${id}`)}
          />
        )}
      </Head>
      <Card isFlush>
        <Loaded from={asked}>
          {({status_pages: pages, total}) => (
            <Paged by={paging} total={total} empty={w.noPages}>
              {pages.map((page) => (
                <li key={page.id}>
                  <Mark state={page.monitor_ids.length > 0 ? worstOf(rowsWith(page.monitor_ids)) : 'unknown'} />
                  <Titled
                    title={
                      <Link to={`/pages/${page.id}`} class="plain">
                        <Text of={page.name} />
                      </Link>
                    }>
                    {w.monitorCount(page.monitor_ids.length)}
                  </Titled>
                  <span class="quiet small">
                    <PageLink page={page} />
                  </span>
                </li>
              ))}
            </Paged>
          )}
        </Loaded>
      </Card>
    </>
  );
}

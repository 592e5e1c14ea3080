import type {VNode} from 'preact';

import {send} from '../../api/client';
import {mayWrite} from '../../api/session';
import {useApi} from '../../api/use_api';
import {Create, Edit} from '../../forms/edit_dialog';
import {Delete} from '../../parts/grave';
import {Card, Titled} from '../../parts/layout';
import {Loaded} from '../../parts/loaded';
import {Paged, usePaging} from '../../parts/paged';
import {Text} from '../../parts/text';
import {w} from '../../words/current';

export function Templates(): VNode {
  const paging = usePaging();
  const asked = useApi('/api/incident-templates', paging.page);
  return (
    <Card
      isFlush
      title={w.templates}
      beside={
        mayWrite.value && <Create title={w.newTemplate} route="POST /api/incident-templates" done={asked.again} />
      }>
      <Loaded from={asked}>
        {({incident_templates: templates, total}) => (
          <Paged by={paging} total={total} empty={w.noTemplates}>
            {templates.map(({id, name, title}) => (
              <li key={id}>
                <Titled title={<Text of={name} />}>
                  <Text of={title} />
                </Titled>
                {mayWrite.value && (
                  <>
                    <Edit name={name} route="PUT /api/incident-templates/:id" id={id} done={asked.again} />
                    <Delete
                      name={name}
                      loss={w.lossOfTemplate}
                      act={() => send('delete', '/api/incident-templates/{id}', {id}).then(asked.again)}
                    />
                  </>
                )}
              </li>
            ))}
          </Paged>
        )}
      </Loaded>
    </Card>
  );
}

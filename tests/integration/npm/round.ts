// One full round of every resource with the generated client. That it compiles is half of the test.
import createClient from 'openapi-fetch';
import type {paths} from './api.js';

export interface Context {
  base: string;
  email: string;
  password: string;
  fetch: typeof fetch;
  /// Starts a second node with a join token, and resolves when it serves.
  join: (token: string) => Promise<{ended: Promise<unknown>}>;
}

type Api = ReturnType<typeof createClient<paths>>;

function expect(isTrue: boolean, what: string, seen?: unknown): asserts isTrue {
  if (!isTrue) throw new Error(`${what}${seen === undefined ? '' : `: ${JSON.stringify(seen)}`}`);
}

/// What a call answered; an error ends the round.
async function done<T>(call: Promise<{data?: T; error?: unknown; response: Response}>): Promise<T> {
  const {data, error, response} = await call;
  expect(response.ok, `${response.url} answers ${response.status}`, error);
  return data as T;
}

function clientOf({base, fetch}: Context, token?: string): Api {
  return createClient<paths>({
    baseUrl: base,
    fetch,
    headers: token ? {Authorization: `Bearer ${token}`} : {},
  });
}

async function logIn(context: Context, password = context.password) {
  return done(clientOf(context).POST('/auth/v1/token', {
    params: {query: {grant_type: 'password'}},
    body: {email: context.email, password},
  }));
}

async function sessions(context: Context) {
  const first = await logIn(context);
  expect(first.user.email === context.email, 'another user logged in', first.user);
  const renewed = await done(clientOf(context).POST('/auth/v1/token', {
    params: {query: {grant_type: 'refresh_token'}},
    body: {refresh_token: first.refresh_token},
  }));
  const api = clientOf(context, renewed.access_token);
  const {user} = await done(api.GET('/api/me'));
  expect(user.id === first.user.id, 'the renewed session is of another user', user);
  const same = await done(api.GET('/auth/v1/user'));
  expect(same.id === user.id, 'the user is another one for clients of Supabase', same);
  const {token_keys: keys} = await done(api.GET('/api/token-keys'));
  expect(keys.some((key) => renewed.access_token.startsWith(`${key}.`)), 'no key fits the token', keys);
  const {secret} = await done(api.GET('/api/me/second-factor'));
  expect(secret.length === 32, 'the secret has not 160 bits', secret);
  const {recovery_codes: codes} = await done(api.POST('/api/me/second-factor', {body: {current_password: context.password}}));
  expect(codes.length === 0, 'there are codes without a second factor', codes);
  const {changed} = await done(api.POST('/api/me/password', {
    body: {current_password: context.password, new_password: context.password},
  }));
  expect(changed, 'the password did not change');
  await done(api.POST('/auth/v1/logout'));
  const {response} = await api.GET('/api/me');
  expect(response.status === 401, 'a session outlives its logout', response.status);
}

async function monitors(api: Api) {
  const key = `round-${Date.now()}`;
  const create = () => api.POST('/api/monitors', {
    params: {header: {'Idempotency-Key': key}},
    body: {name: 'Shop', url: 'https://shop.example/', interval_seconds: 3600},
  });
  const {monitor} = await done(create());
  expect((await done(create())).monitor.id === monitor.id, 'the repetition made another monitor');
  const path = {id: monitor.id};
  const list = await done(api.GET('/api/monitors', {params: {query: {active: true, limit: 10}}}));
  expect(list.total === 1 && list.monitors[0]?.id === monitor.id, 'the list is wrong', list);

  const shown = await api.GET('/api/monitors/{id}', {params: {path}});
  const etag = shown.response.headers.get('etag') ?? '';
  expect(/^"\d+"$/.test(etag), 'no ETag', etag);
  const change = (tag: string) => api.PUT('/api/monitors/{id}', {
    params: {path, header: {'If-Match': tag}},
    body: {name: 'Shop front', active: false},
  });
  expect((await done(change(etag))).monitor.name === 'Shop front', 'the name did not change');
  const late = await change(etag);
  expect(late.response.status === 409 && late.error?.code === 'if_match_failed',
         'the second change with one ETag passes', late.error);
  await history(api, path);
  const {deleted} = await done(api.DELETE('/api/monitors/{id}', {params: {path}}));
  expect(deleted, 'the monitor is not deleted');
  const gone = await create();
  expect(gone.error?.code === 'idempotent_resource_gone', 'a deleted monitor comes back', gone);
}

async function history(api: Api, path: {id: string}) {
  const from = new Date(Date.now() - 3600_000).toISOString();
  const page = await done(api.GET('/api/monitors/{id}/heartbeats', {
    params: {path, query: {limit: 5, from, include: 'no_data'}},
  }));
  expect(page.next_cursor === null, 'a young monitor has more than 5 heartbeats', page);
  const wrong = await api.GET('/api/monitors/{id}/heartbeats', {
    params: {path, query: {cursor: 'nonsense'}},
  });
  expect(wrong.error?.code === 'invalid_parameter', 'any text is a cursor', wrong.error);
  const {stats} = await done(
      api.GET('/api/monitors/{id}/stats', {params: {path, query: {window: '7d'}}}));
  expect(stats.window === '7d' && stats.checks.total >= page.heartbeats.length,
         'the statistics are wrong', stats);
  const {series} = await done(
      api.GET('/api/monitors/{id}/series', {params: {path, query: {from, step: '5m'}}}));
  expect(series.step_seconds === 300 && series.points.length <= 13, 'the series is wrong', series);
  const fine = await api.GET('/api/monitors/{id}/series', {
    params: {path, query: {from: new Date(Date.now() - 2 * 86400_000).toISOString(), step: '1m'}},
  });
  expect(fine.error?.code === 'invalid_parameter', 'a series has 2880 points', fine.error);
  for (const format of ['ndjson', 'csv'] as const) {
    const {data, response} = await api.GET('/api/monitors/{id}/export', {
      params: {path, query: {format}}, parseAs: 'text',
    });
    const saved = response.headers.get('content-disposition') ?? '';
    expect(response.ok && saved === `attachment; filename="heartbeats-${path.id}.${format}"`,
           `the export as ${format} is no file`, saved);
    const beginning = format === 'csv' ? 'slot,checked_at,state,' : '{"status":';
    expect(!data || data.startsWith(beginning), `the export is no ${format}`, data);
  }
}

async function incidents(api: Api) {
  const {incident_template: template} = await done(api.POST('/api/incident-templates', {
    body: {name: 'Payments', title: 'Payments fail', severity: 'critical', message: 'Sorry.'},
  }));
  const {incident} = await done(api.POST('/api/incidents', {body: {template_id: template.id}}));
  expect(incident.title === 'Payments fail' && incident.severity === 'critical',
         'the template has no say', incident);
  const path = {id: incident.id};
  const taken = await done(
      api.PUT('/api/incidents/{id}', {params: {path}, body: {acknowledged: true}}));
  expect(typeof taken.incident.acknowledged_by === 'string', 'nobody works on it', taken);
  const posted = await done(api.POST('/api/incidents/{id}/updates', {
    params: {path}, body: {status: 'resolved', message: 'It works again.'},
  }));
  expect(posted.incident.resolved_at !== null && posted.update.status === 'resolved',
         'the update did not resolve it', posted);
  const shown = await done(api.GET('/api/incidents/{id}', {params: {path}}));
  expect(shown.incident.incident_updates.length === 2, 'an update is missing', shown);
  const list = await done(api.GET('/api/incidents', {params: {query: {status: 'resolved'}}}));
  expect(list.incidents.some((one) => one.id === incident.id), 'it is in no list', list);
  await done(api.DELETE('/api/incidents/{id}', {params: {path}}));

  const of = {id: template.id};
  await done(api.GET('/api/incident-templates'));
  await done(api.PUT('/api/incident-templates/{id}', {params: {path: of}, body: {message: null}}));
  const {incident_template: silent} = await done(
      api.GET('/api/incident-templates/{id}', {params: {path: of}}));
  expect(silent.message === null, 'the template still speaks', silent);
  await done(api.DELETE('/api/incident-templates/{id}', {params: {path: of}}));
}

async function channels(api: Api) {
  await done(api.GET('/api/channel-types'));
  await done(api.GET('/api/alert-coverage'));
  const {channel} = await done(api.POST('/api/channels', {
    body: {name: 'Ops', type: 'webhook', settings: {url: 'http://localhost:1/'}},
  }));
  const path = {id: channel.id};
  await done(api.GET('/api/channels'));
  await done(api.GET('/api/channels/{id}', {params: {path}}));
  await done(api.PUT('/api/channels/{id}', {params: {path}, body: {language: 'fr'}}));
  const {notification} = await done(api.POST('/api/channels/{id}/test', {params: {path}, body: {}}));
  expect(/allow_targets/.test(notification.attempts[0].words ?? ''), 'no guard', notification);
  const {notification: unsaved} = await done(api.POST('/api/channels/test', {
    body: {type: 'webhook', settings: {url: 'http://localhost:1/'}},
  }));
  expect(unsaved.attempts[0].blocked_address !== null, 'no blocked address', unsaved);
  await done(api.GET('/api/notifications'));
  await done(api.POST('/api/notifications/{id}/retry', {params: {path: {id: notification.id}}}));

  const {notification_rule: rule} = await done(api.POST('/api/notification-rules', {
    body: {name: 'All', steps: [{after_seconds: 60, channel_ids: [channel.id]}]},
  }));
  const params = {path: {id: rule.id}};
  await done(api.GET('/api/notification-rules'));
  await done(api.GET('/api/notification-rules/{id}', {params}));
  await done(api.PUT('/api/notification-rules/{id}', {params, body: {quiet_hours: '22-7'}}));
  await done(api.DELETE('/api/notification-rules/{id}', {params}));
  await done(api.DELETE('/api/channels/{id}', {params: {path}}));
}

async function statusPages(api: Api) {
  const {monitor} = await done(api.POST('/api/monitors', {
    body: {name: 'Shown', url: 'https://shop.example/', interval_seconds: 3600},
  }));
  const {status_page: page} = await done(api.POST('/api/status-pages', {
    body: {
      name: 'Round',
      monitor_ids: [monitor.id],
      groups: [{id: 'web', name: 'Web'}],
      monitor_settings: [{monitor_id: monitor.id, name: 'Shop', group_id: 'web'}],
    },
  }));
  expect(page.slug === 'round' && page.monitor_settings[0]?.name === 'Shop', 'a wrong page', page);
  const path = {id: page.id};
  const shown = await done(api.GET('/api/status-pages/{id}', {params: {path}}));
  expect(shown.monitors[0]?.id === monitor.id, 'the page has no monitor', shown);
  const taken = await api.POST('/api/status-pages', {body: {name: 'Other', slug: 'round'}});
  expect(taken.error?.code === 'slug_taken', 'two pages have one slug', taken.error);
  const changed = await done(
      api.PUT('/api/status-pages/{id}', {params: {path}, body: {theme: 'dark'}}));
  expect(changed.status_page.theme === 'dark', 'the theme did not change', changed);
  const list = await done(api.GET('/api/status-pages'));
  expect(list.status_pages.some((one) => one.id === page.id), 'it is in no list', list);
  await done(api.GET('/api/status-pages/{id}/subscribers', {params: {path}}));
  await done(api.POST('/api/status-pages/{id}/unsubscribe', {
    params: {path}, body: {email: 'you@example.com'},
  }));
  await done(api.DELETE('/api/status-pages/{id}', {params: {path}}));
  await done(api.DELETE('/api/monitors/{id}', {params: {path: {id: monitor.id}}}));
}

async function users(api: Api) {
  const {user} = await done(api.POST('/api/users', {
    body: {email: 'anna@example.com', password: 'a password for anna', role: 'viewer'},
  }));
  const path = {id: user.id};
  const list = await done(
      api.GET('/api/users', {params: {query: {account_id: user.account_id}}}));
  expect(list.users.length === 1 && list.users[0]?.email === 'anna@example.com',
         'the list of users is wrong', list);
  await done(api.GET('/api/users/{id}', {params: {path}}));
  const changed = await done(
      api.PUT('/api/users/{id}', {params: {path}, body: {role: 'editor', plan: 'pro'}}));
  expect(changed.user.role === 'editor' && changed.user.plan === 'pro', 'no change', changed.user);
  await done(api.DELETE('/api/users/{id}', {params: {path}}));
}

async function apiKeys(context: Context, api: Api) {
  const {api_key: key} = await done(
      api.POST('/api/api-keys', {body: {name: 'Reports', scopes: ['read']}}));
  expect(typeof key.token === 'string', 'a new key has no token', key);
  const reader = clientOf(context, key.token ?? '');
  await done(reader.GET('/api/monitors'));
  const refused = await reader.POST('/api/monitors', {
    body: {name: 'x', url: 'https://shop.example/'},
  });
  expect(refused.error?.code === 'scope_missing', 'a reading key writes', refused.error);
  const path = {id: key.id};
  const list = await done(api.GET('/api/api-keys'));
  expect(list.api_keys.some((one) => one.id === key.id), 'the key is in no list', list);
  await done(api.GET('/api/api-keys/{id}', {params: {path}}));
  await done(api.DELETE('/api/api-keys/{id}', {params: {path}}));
  const {response} = await reader.GET('/api/monitors');
  expect(response.status === 401, 'a deleted key works', response.status);
}

async function events(api: Api) {
  const {data, response} = await api.GET('/api/events', {
    params: {query: {types: 'monitor_*', follow: false}}, parseAs: 'text',
  });
  expect(response.ok && typeof data === 'string' && data.includes('event: monitor_created\n'),
         'the events have no new monitor', data);
}

async function storage(api: Api) {
  const {storage} = await done(api.POST('/api/cluster/compact'));
  expect(storage.last_compaction !== null, 'no compaction began', storage);
  const shown = await done(api.GET('/api/cluster/storage'));
  expect(shown.storage.damaged === 0, 'something is damaged', shown);
  const {data, response} = await api.POST('/api/backup', {parseAs: 'arrayBuffer'});
  const size = (data as ArrayBuffer | undefined)?.byteLength ?? 0;
  expect(response.ok && size > 1000, 'the backup is no archive', size);
}

async function cluster(api: Api) {
  const {settings} = await done(api.GET('/api/cluster/settings'));
  const put = await done(api.PUT('/api/cluster/settings', {
    body: {default_plan: settings.default_plan},
  }));
  expect(put.settings.default_plan === settings.default_plan, 'the settings moved', put);
  await done(api.GET('/api/cluster/status'));
  const {members} = await done(api.GET('/api/cluster/members'));
  expect(members.length === 1, 'the node has company', members);
  const {audit} = await done(api.GET('/api/audit', {params: {query: {limit: 100}}}));
  expect(audit.length > 0, 'nothing was audited');
}

async function until(what: string, isSo: () => Promise<boolean>) {
  for (const end = Date.now() + 60_000; Date.now() < end;) {
    if (await isSo()) return;
    await new Promise((resolve) => setTimeout(resolve, 200));
  }
  throw new Error(`it never happens: ${what}`);
}

/// A second node comes, does all that operators can want of it, and goes.
async function members(context: Context, api: Api) {
  const {join_token: made} = await done(
      api.POST('/api/cluster/join-tokens', {body: {ttl_seconds: 600}}));
  const second = await context.join(made.token);
  const listed = async () => (await done(api.GET('/api/cluster/members'))).members;
  const joined = async () => {
    const found = (await listed()).find((one) => one.name === 'node-b');
    expect(found !== undefined, 'the second node is no member');
    return found;
  };
  const path = {member: (await joined()).id};
  await until('the second node votes', async () => (await joined()).role === 'follower');
  await until('the cluster is healthy', async () =>
      (await done(api.GET('/api/cluster/health'))).health.is_healthy);

  const {shards} = await done(api.GET('/api/cluster/shards'));
  const foreign = shards.find((one) => one.owner !== path.member);
  expect(foreign !== undefined, 'the second node has all shards');
  const shard = {shard: String(foreign.number)};
  const moved = await done(api.POST('/api/cluster/shards/{shard}/move', {
    params: {path: shard}, body: {to: path.member},
  }));
  expect(moved.shard.owner === path.member, 'the shard did not move', moved);
  await done(api.GET('/api/cluster/shards/{shard}', {params: {path: shard}}));

  const {member: leader} = await done(
      api.POST('/api/cluster/transfer-leader', {body: {to: path.member}}));
  expect(leader.id === path.member, 'another node leads', leader);
  await until('the second node is known to lead', async () =>
      (await done(api.GET('/api/cluster/status'))).cluster.leader === 'node-b');
  await done(api.POST('/api/cluster/transfer-leader'));

  const {member: drained} = await done(
      api.POST('/api/cluster/members/{member}/drain', {params: {path}}));
  expect(drained.is_draining, 'it keeps its shards', drained);
  await done(api.POST('/api/cluster/members/{member}/resume', {params: {path}}));
  await done(api.POST('/api/cluster/members/{member}/demote', {params: {path}}));
  await done(api.POST('/api/cluster/members/{member}/promote', {params: {path}}));
  await done(api.GET('/api/cluster/members/{member}', {params: {path}}));
  const {member: leaving} = await done(
      api.POST('/api/cluster/members/{member}/remove', {params: {path}}));
  expect(leaving.is_leaving, 'it stays', leaving);
  await second.ended;
  await until('the node is alone again', async () => (await listed()).length === 1);
}

async function fleet(api: Api) {
  const body = {name: 'One of many', url: 'https://shop.invalid/', timeout_ms: 1000, active: false};
  const {monitor: {id}} = await done(api.POST('/api/monitors', {body}));
  const {changed} = await done(api.PATCH('/api/monitors', {body: {ids: [id], set: {tags: ['many']}}}));
  const {monitors: columns} = await done(api.GET('/api/overview'));
  expect(changed === 1 && columns.tags[columns.id.indexOf(id)][0] === 'many', 'it has no tag', columns);
  await done(api.GET('/api/pulses', {params: {query: {ids: id}}}));
  await done(api.POST('/api/checks', {body}));
  const {results: [job]} = await done(api.POST('/api/monitors/bulk', {body: {create: [{name: 'Job', url: 'push://job'}]}}));
  const ofJob = {params: {path: {id: job.id ?? ''}}};
  await done(api.GET('/api/monitors/{id}/push', ofJob));
  await done(api.POST('/api/monitors/{id}/check', ofJob));
  await done(api.DELETE('/api/monitors/{id}', ofJob));
  for (const path of ['/api/outages', '/api/team', '/api/cluster/loads'] as const) await done(api.GET(path));

  const {incident} = await done(api.POST('/api/incidents', {body: {title: 'One', message: 'Hello'}}));
  const {incident: other} = await done(api.POST('/api/incidents', {body: {title: 'Two', monitor_id: id}}));
  const params = {path: {id: incident.id}};
  await done(api.POST('/api/incidents/{id}/merge', {params, body: {incident_ids: [other.id]}}));
  await done(api.GET('/api/incidents/{id}/timeline', {params}));
  await done(api.DELETE('/api/incidents/{id}', {params}));

  const {status_page: page} = await done(api.POST('/api/status-pages', {body: {name: 'Draft'}}));
  await done(api.POST('/api/status-pages/{id}/preview', {params: {path: {id: page.id}}, body: {theme: 'dark'}}));
  await done(api.DELETE('/api/status-pages/{id}', {params: {path: {id: page.id}}}));
  await done(api.DELETE('/api/monitors/{id}', {params: {path: {id}}}));
}

async function documents(api: Api) {
  for (const path of ['/healthz', '/readyz', '/openapi.json'] as const) {
    await done(api.GET(path));
  }
  for (const path of ['/metrics', '/llms.txt', '/llms-full.txt', '/en/docs', '/fr/docs'] as const) {
    const text = await done(api.GET(path, {parseAs: 'text'}));
    expect(typeof text === 'string' && text.length > 100, `${path} is nearly empty`);
  }
  const {response} = await api.GET('/docs', {parseAs: 'text', redirect: 'manual'});
  expect(response.status === 302, '/docs does not redirect', response.status);
}

export async function round(context: Context) {
  await sessions(context);
  const {access_token: token} = await logIn(context);
  const api = clientOf(context, token);
  await monitors(api);
  await incidents(api);
  await channels(api);
  await statusPages(api);
  await fleet(api);
  await events(api);
  await users(api);
  await apiKeys(context, api);
  await cluster(api);
  await members(context, api);
  await storage(api);
  await documents(api);
}

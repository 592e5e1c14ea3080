// `./openapi` is made from a running node's /openapi.json when the types are checked.
import type {components, paths} from './openapi';

export type Schemas = components['schemas'];
export type Monitor = Schemas['Monitor'];
export type State = Monitor['state'];
export type Incident = Schemas['Incident'];
export type Outage = Schemas['Outage'];
export type User = Schemas['User'];

export type Method = 'get' | 'post' | 'put' | 'patch' | 'delete';
export type Path<M extends Method> = {[P in keyof paths]: paths[P][M] extends undefined ? never : P}[keyof paths];

type Json<T> = T extends {content: {'application/json': infer Value}} ? Value : undefined;
type Given<T> = [NonNullable<T>] extends [never] ? unknown : NonNullable<T>;

export type Answer<M extends Method, P extends keyof paths> = paths[P][M] extends {responses: infer All}
  ? Json<All[keyof All & (200 | 201 | 202 | 204)]>
  : never;
export type Body<M extends Method, P extends keyof paths> = paths[P][M] extends {requestBody?: infer Sent}
  ? Json<Sent>
  : never;
/** Those of path and query together. */
export type Parameters<M extends Method, P extends keyof paths> = paths[P][M] extends {
  parameters: {path?: infer Holes; query?: infer Query};
}
  ? object & Given<Holes> & Given<Query>
  : never;

/** The events that the dashboard acts on. */
export type ClusterEvent =
  | {type: 'monitor_created' | 'monitor_updated'; monitor: Monitor}
  | {type: 'monitor_deleted'; monitor_id: string}
  | {type: 'monitor_transitioned'; monitor_id: string; from: State; to: State; since: string; reason: string | null}
  | {type: 'incident_created' | 'incident_updated'; incident: Incident}
  | {type: 'incident_deleted'; incident_id: string};

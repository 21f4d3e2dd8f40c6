/** The description of a service test, after the defaults of its test file have been applied. */

import { canonicalJson, type Json } from '../../../kernel/canonical-json.ts';
import { parseReplicaName } from '../../../kernel/services/service-names.ts';
import type { Dialect } from '../../../kernel/services/sql/dialect.ts';
import type { BrokerMessage, ServiceCommand, TestbedSpec } from '../../../kernel/services/testbed.ts';
import type { UserModule } from '../../../kernel/user-module.ts';

/** The replica that receives the webhooks, unless the actions share one. */
export const WEBHOOK_REPLICA = 'webhook-replica';

/** The folder of the saved findings. A recorded upload has its path in this folder, but is written only for a finding. */
export const FINDINGS_FOLDER = 'quorate-findings';

export const METHODS = ['get', 'post', 'put', 'patch', 'delete'] as const;

/** The default length of a lag, grace period of a stop, and time to recover from a failover. */
export const TOPOLOGY_MS = { lag: 1_000, stop: 30_000, failover: 60_000 };

export interface ServicePlan {
  readonly testbed: TestbedSpec;
  /** The long-running command of each actor that has one. */
  readonly processes: ReadonlyMap<string, ServiceCommand>;
  readonly workers: readonly string[];
  /** The stubs are those of a shared environment, which other tests use too. */
  readonly inheritsStubs?: boolean;
  readonly setup: readonly ClientRequest[];
  /** Continues the setup. The next plan can start without it, on the same processes. */
  readonly prelude?: readonly ClientRequest[];
  /** The variables that requests take from the environment. */
  readonly secrets?: Readonly<Record<string, string | number>>;
  /** A scan adds the files of its recording. */
  readonly uploads?: Uploads;
  readonly actions: readonly Action[];
  readonly checks: readonly Check[];
  /** A scan has generated the checks, which count outside calls. Some of their failures are only notes. */
  readonly countsEffects?: boolean;
  /** The errors that a race may cause without being a violation. */
  readonly allowedErrors?: readonly (number | '5xx' | 'deadlock')[];
  readonly retry: { readonly attempts: number; readonly statuses: readonly (number | '5xx')[] };
  readonly pauseMs: number;
  readonly outageMs: number;
  readonly topologyMs?: typeof TOPOLOGY_MS;
  /** Only one process of the service is deployed. It belongs to the first action. */
  readonly hasOneReplica: boolean;
  /** Each action needs its own replica, for example because the service reads `ACTOR`. */
  readonly hasSeparateReplicas?: boolean;
  /** The one replica is a default, and not a statement of the test file. */
  readonly isReplicaCountAssumed?: boolean;
  /** Notes are violations. */
  readonly isStrict?: boolean;
  /** The only request must take effect completely or not at all, also after a kill. */
  readonly isAtomic?: boolean;
  /** A request is paused while it holds a lock, and must still end as in a serial order. */
  readonly pausesUnderLock?: boolean;
  /** The quiet period between the requests of a spaced order, if a job needs more than the default. */
  readonly jobDelayMs?: number;
  /** Present for the cases of a scan, and for the tests that it saves. */
  readonly usage?: DataUsage | undefined;
  /** The results that a saved test remembers, by serial order. */
  readonly serialResults?: Readonly<Record<string, SerialResult>> | undefined;
}

/** Tables and keys by how a recording uses them. */
export interface DataUsage {
  /** Requests only insert into these, as into an audit log. */
  readonly unread: readonly string[];
  /** Sessions, and data that several page views write. */
  readonly incidental: readonly string[];
  /** These hold the token of a cookie. */
  readonly sessions?: readonly string[];
  /** A request deletes its own token from these. */
  readonly credentials?: readonly string[];
  /** A difference in these alone is a note. */
  readonly minor: readonly string[];
}

/** By table and field. A field has the values that the order gives it. */
export type SerialResult = Readonly<Record<string, Readonly<Record<string, Json>>>>;

export interface Action {
  readonly actor: string;
  readonly requests: readonly ClientRequest[];
  /** Runs after the `setup` of the test, with the action's own cookie jar. */
  readonly setup?: readonly ClientRequest[] | undefined;
  /** Actions with the same identity are interchangeable. */
  readonly identity: string;
}

export type ClientRequest = (
  | HttpAction
  | PublishAction
  | { readonly command: ServiceCommand; readonly service?: string | undefined }
) & {
  /** Variables for later requests. A string is short for `field`. */
  readonly save: Readonly<Record<string, string | SaveSource>>;
  /** In a setup, the time for which the workers run after the request. */
  readonly waitMs?: number | undefined;
};

/** At most one of `cookie`, `header`, `form` and `stub` replaces the body as the source. */
export type SaveSource = {
  readonly [Key in 'cookie' | 'header' | 'form' | 'stub' | 'contains' | 'field' | 'match' | 'base64']?:
    | string
    | undefined;
};

export interface HttpAction {
  /** The stub that receives the request instead of the service. */
  readonly stub?: string | undefined;
  /** Present in a test with several services. */
  readonly service?: string | undefined;
  readonly method: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  /** These join the cookie jar before the request. */
  readonly cookies?: Readonly<Record<string, string>> | undefined;
  readonly json?: Json | undefined;
  readonly form?: Readonly<Record<string, string>> | undefined;
  readonly body?: string | undefined;
  /** The upload that is the whole body. */
  readonly bodyFile?: string | undefined;
  readonly multipart?: readonly FormPart[] | undefined;
  /** The status that counts as success, instead of any below 400. */
  readonly status?: number | undefined;
  /** The text or JSON that the body of a successful response contains. */
  readonly expect?: Json | undefined;
}

/** A part of a `multipart/form-data` body. It has either `text`, or the path of an upload as `file`. */
export type FormPart = { readonly name: string } & {
  readonly [Key in 'text' | 'file' | 'filename' | 'type']?: string | undefined;
};

/** The content of uploaded files by path. Requests hold only the path, so that they stay small JSON values. */
export type Uploads = Map<string, Uint8Array>;

export interface PublishAction extends Pick<HttpAction, 'json' | 'body'> {
  readonly message: Omit<BrokerMessage, 'body' | 'isJson'>;
}

export type Check = {
  readonly name: string;
  readonly when: 'never' | 'finally';
} /** A scan generates the checks that have an `endpoint`, which count its calls. */ & (
  | { readonly sql: string; readonly dialect?: Dialect | undefined; readonly endpoint?: string }
  | { readonly command: ServiceCommand }
  | { readonly module: UserModule }
);

/** The paths of the files that the request uploads. */
export function uploadsOf(request: ClientRequest): string[] {
  if (!('method' in request)) return [];
  return [request.bodyFile ?? [], ...(request.multipart ?? []).map(({ file }) => file ?? [])].flat();
}

/** The actors that a schedule orders. The replicas of several services only work for them. */
export function actorsOf({ testbed }: ServicePlan): string[] {
  return testbed.actors.filter((name) => parseReplicaName(name).service === undefined);
}

/** The actor that delivers the nth webhook of a type. A dot would make it the name of a replica. */
export function webhookActor(type: string, number: number): string {
  return `${type.replaceAll(/\W+/g, '_').slice(0, 50)}#${number}`;
}

export function isWebhook(actor: string): boolean {
  return actor.includes('#');
}

export function isHttpAction({ requests }: Action): boolean {
  return requests.every((request) => 'method' in request);
}

/** Whether the actions can also run on one replica, besides each on its own. */
export function canShareReplica({ hasOneReplica, hasSeparateReplicas, actions, testbed }: ServicePlan): boolean {
  const hasWebhooks = testbed.actors.some((name) => parseReplicaName(name).actor === WEBHOOK_REPLICA);
  return !hasOneReplica && !hasSeparateReplicas && actions.filter(isHttpAction).length + Number(hasWebhooks) > 1;
}

/** Equal for copies of an action, a worker or a webhook, even if they use `$ACTOR`. */
export function programOf({ actions, processes }: ServicePlan, actor: string): string {
  if (isWebhook(actor)) return actor.replace(/\d+$/, '');
  return canonicalJson(actions.find((action) => action.actor === actor)?.requests ?? processes.get(actor) ?? actor);
}

/** The permutations of the actions, without those that only swap two of the same class. */
export function serialOrders(actions: readonly Action[], classOf: (action: Action) => string): string[][] {
  if (actions.length === 0) return [[]];
  return actions
    .filter((action) => actions.find((each) => classOf(each) === classOf(action)) === action)
    .flatMap((first) =>
      serialOrders(
        actions.filter((each) => each !== first),
        classOf,
      ).map((rest) => [first.actor, ...rest]),
    );
}

export function withRequests(action: Pick<Action, 'actor'>, requests: readonly ClientRequest[]): Action {
  return { ...action, requests, identity: canonicalJson(requests) };
}

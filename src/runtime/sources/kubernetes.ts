/** The Kubernetes API. It reads only the resources that this file names, so never a Secret or a ConfigMap. */

import { createHmac, randomBytes } from 'node:crypto';
import { plural } from '../../kernel/format.ts';
import type { Connection, OpenStore, Query } from './connection.ts';
import { fetchPodLogs, type Pod } from './pod-logs.ts';
import { workloadOf } from './record-fields.ts';
import type { ConfigOf } from './sources-schema.ts';
import { asStoreError, type Job, StoreError, someOf, unexpectedReply } from './store.ts';

type Config = ConfigOf<'kubernetes'>;

interface Item {
  readonly metadata: {
    readonly name: string;
    readonly labels?: Readonly<Record<string, string>>;
    readonly ownerReferences?: readonly { readonly name: string }[];
  };
  readonly involvedObject?: { readonly kind?: string; readonly name?: string };
  readonly lastTimestamp?: string | null;
}

const RESOURCES = {
  pods: { kind: 'Pod', apiVersion: 'v1' },
  events: { kind: 'Event', apiVersion: 'v1' },
  replicasets: { kind: 'ReplicaSet', apiVersion: 'apps/v1' },
  controllerrevisions: { kind: 'ControllerRevision', apiVersion: 'apps/v1' },
  nodes: { kind: 'Node', apiVersion: 'v1' },
  namespaces: { kind: 'Namespace', apiVersion: 'v1' },
} as const;

type Resource = keyof typeof RESOURCES;

const NAMESPACED = ['pods', 'events', 'replicasets', 'controllerrevisions'] as const;
const PAGE_SIZE = 250;
/** More nodes are listed, instead of being read one by one. */
const NAMED_NODES_MAX = 30;
const EVENT_TTL_MS = 3_600_000;
/** Any other text could change the path of a request. */
const NAMESPACE = /^[a-z\d](?:[a-z\d-]{0,61}[a-z\d])?$/;

export const openKubernetes: OpenStore<Config> = (config, http) => {
  const api = new Api(http, config.page_size ?? PAGE_SIZE);
  return {
    fetch: (job) => fetchNamespace(api, config, job),
    scopes: async () => {
      const own = [http.access.namespace ?? []].flat();
      const all = await api.list('namespaces').catch((error: unknown) => {
        if (!(error instanceof StoreError && error.status === 403)) throw error;
        if (own.length > 0) return [];
        throw new StoreError(
          error.message,
          'A fetch does not need this right. To test the others, give the context a namespace.',
        );
      });
      return { namespaces: [...own, ...all.map(({ metadata }) => metadata.name)], services: [] };
    },
    check: async ({ namespaces: [namespace = 'default'] }) => {
      const paths = [...NAMESPACED.map((each) => pathOf(each, namespace)), pathOf('nodes')];
      // The right to read logs is checked before the pod is looked up.
      const logs = config.pod_logs === false ? [] : [`${pathOf('pods', namespace)}/quorate-doctor/log`];
      const tries = [...paths, ...logs].map((path) =>
        http.json(path, { limit: 1 }).then(
          () => [],
          (error: unknown) => [asStoreError(error)],
        ),
      );
      return (await Promise.all(tries)).flat().filter(({ status }) => status !== 404);
    },
  };
};

function pathOf(resource: Resource, namespace?: string): string {
  const { apiVersion } = RESOURCES[resource];
  return `${apiVersion === 'v1' ? '/api' : '/apis'}/${apiVersion}${namespace === undefined ? '' : `/namespaces/${namespace}`}/${resource}`;
}

class Api {
  readonly http: Connection;
  private readonly pageSize: number;

  constructor(http: Connection, pageSize: number) {
    this.http = http;
    this.pageSize = pageSize;
  }

  /** `items` keeps the pages that came before an error. */
  async list(resource: Resource, namespace?: string, query: Query = {}, items: Item[] = []): Promise<Item[]> {
    for (let next: string | undefined; ;) {
      const page = await this.http.json<{ kind?: string; items: Item[] | null; metadata: { continue?: string } }>(
        pathOf(resource, namespace),
        { ...query, limit: this.pageSize, continue: next },
      );
      if (page.kind !== `${RESOURCES[resource].kind}List`) throw unexpectedReply();
      for (const item of page.items ?? []) items.push({ ...RESOURCES[resource], ...item });
      next = page.metadata.continue;
      if (!next) return items;
    }
  }
}

async function fetchNamespace(api: Api, config: Config, job: Job): Promise<void> {
  const { scope, period } = job;
  const namespace = scope.namespace ?? api.http.access.namespace;
  if (namespace === undefined) return job.gap('everything (it needs a namespace)');
  if (!NAMESPACE.test(namespace)) return;
  const failures = new Map<Resource, StoreError>();
  const listed = async (resource: Resource, within?: string, query?: Query): Promise<Item[]> => {
    const items: Item[] = [];
    await api
      .list(resource, within, query, items)
      .catch((error: unknown) => failures.set(resource, asStoreError(error)));
    return items;
  };
  const [all = [], ...others] = await Promise.all(NAMESPACED.map((resource) => listed(resource, namespace)));
  const [first] = failures.values();
  if (first !== undefined && all.length + others.flat().length === 0) throw first;
  const isSelected = selectorOf(scope.services, [...all, ...others.flat()]);
  const pods = all.filter(isSelected) as (Item & Pod)[];
  const names = [...new Set(pods.flatMap(({ spec }) => spec.nodeName ?? []))];
  const queries =
    names.length > NAMED_NODES_MAX ? [{}] : names.map((name) => ({ fieldSelector: `metadata.name=${name}` }));
  const nodes = (await Promise.all(queries.map((query) => listed('nodes', undefined, query)))).flat();
  // A node's condition shows only its present state.
  const ofNodes =
    nodes.length === 0 ? [] : await listed('events', undefined, { fieldSelector: 'involvedObject.kind=Node' });
  const items = [
    ...pods,
    ...others.flat().filter(isSelected),
    ...[...nodes, ...ofNodes].filter((item) => names.includes(item.involvedObject?.name ?? item.metadata.name)),
  ];
  for (const [reason, failed] of Map.groupBy(failures, ([, { status, message }]) =>
    status === 403 ? 'HTTP 403' : message,
  ))
    job.gap(
      `${failed.map(([resource]) => (resource === 'events' && nodes.length > 0 && others[0]?.length ? 'some events' : resource)).join(', ')} (${reason})`,
    );
  if (items.length === 0) return;
  const key = randomBytes(16);
  const lines = items.map((item) => JSON.stringify(item, (name, value: unknown) => withoutSecrets(name, value, key)));
  await job.write((base) => `${base}.json`, lines, [lines.length, 'object']);
  if (scope.namespace === undefined) job.note(`Its context gave the namespace ${namespace}.`);
  if (Date.now() - period.sinceMs > EVENT_TTL_MS) job.gap('the events that have expired (by default after an hour)');
  if (!(config.pod_logs ?? !(await job.hasLogs()))) return;
  await fetchPodLogs(api.http, pathOf('pods', namespace), pods, job);
  const gone = deletedPodsOf(items, all, period.sinceMs);
  if (gone.length > 0) job.gap(`the logs of ${plural(gone.length, 'deleted pod')}, ${someOf(gone, 2)}`);
}

/** An object belongs to a service by its label or its name, or through its owner or its subject. */
function selectorOf(services: readonly string[] | undefined, items: readonly Item[]): (item: Item) => boolean {
  if (services === undefined) return () => true;
  const isNamed = (name = ''): boolean => services.includes(name) || services.includes(workloadOf(name));
  const isOwn = ({ metadata: { name, labels = {}, ownerReferences = [] } }: Item): boolean =>
    [labels.app, labels['app.kubernetes.io/name']].some((label) => services.includes(label ?? '')) ||
    [name, ...ownerReferences.map((owner) => owner.name)].some(isNamed);
  const names = new Set(
    items
      .filter(isOwn)
      .flatMap(({ metadata }) =>
        [metadata, ...(metadata.ownerReferences ?? [])].flatMap(({ name }) => [name, workloadOf(name)]),
      ),
  );
  return (item) => {
    const { name = '' } = item.involvedObject ?? {};
    return name === '' ? isOwn(item) : names.has(name) || names.has(workloadOf(name)) || isNamed(name);
  };
}

function deletedPodsOf(items: readonly Item[], pods: readonly Item[], sinceMs: number): string[] {
  const existing = new Set(pods.map(({ metadata }) => metadata.name));
  const names = items.flatMap(({ involvedObject: { kind, name = '' } = {}, lastTimestamp }) =>
    kind === 'Pod' && !existing.has(name) && Date.parse(lastTimestamp ?? '') >= sinceMs ? [name] : [],
  );
  return [...new Set(names)];
}

/** A rollout is only compared, so a keyed digest can replace each value that may be a secret. */
function withoutSecrets(name: string, value: unknown, key: Buffer): unknown {
  const digestOf = (text: unknown): string =>
    createHmac('sha256', key).update(JSON.stringify(text)).digest('hex').slice(0, 12);
  if (/^(?:managedFields|images|kubectl\.kubernetes\.io\/last-applied-configuration)$/.test(name)) return undefined;
  if (/^(?:args|command)$/.test(name) && Array.isArray(value)) return [digestOf(value)];
  if (!/^(?:env|httpHeaders)$/.test(name) || !Array.isArray(value)) return value;
  return value.map((each: { value?: unknown }) =>
    each.value === undefined ? each : { ...each, value: digestOf(each.value) },
  );
}

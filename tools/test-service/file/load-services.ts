/** Reads the processes of a test file: the replicas of its services, and its workers. */
import { type Action, WEBHOOK_REPLICA } from '../../../src/engines/services/model/service-plan.ts';
import { replicaName, storeName, viewName } from '../../../src/kernel/services/service-names.ts';
import type { WebhookEndpoint } from '../../../src/kernel/services/stubs.ts';
import type { ServiceCommand, ServiceSpec, TestbedSpec } from '../../../src/kernel/services/testbed.ts';
import { DEFAULT_SQL_STORE } from '../../../src/runtime/services/stores/catalog.ts';
import { numbered } from './load-actions.ts';
import { reject } from './reject-field.ts';
import type { ServiceFile } from './service-file-schema.ts';
import { hasOneReplica, storeSpecsOf } from './store-specs.ts';

export interface PlannedProcess {
  readonly name: string;
  readonly run: ServiceCommand;
  readonly service?: string | undefined;
  readonly isWorker?: true;
}

/** Each action has its own replica of each service. */
export function processesOf(
  file: ServiceFile,
  actions: readonly Action[],
  webhooks: readonly WebhookEndpoint[],
): PlannedProcess[] {
  const names = Object.keys(file.services);
  if (file.service !== undefined && names.length > 0)
    reject('service', 'a test has either service or services', file.service, 'one more entry under services');
  if (file.service === undefined && file.port !== undefined)
    reject('port', 'this port belongs to no service', file.port, 'port beside service, or in an entry of services');
  const replicasOf = (run: ServiceCommand | undefined, isSingle: boolean, service?: string): PlannedProcess[] =>
    [
      ...actions.map(({ actor }) => actor),
      ...(webhooks.some((each) => each.service === service) ? [WEBHOOK_REPLICA] : []),
    ]
      .slice(0, isSingle || hasOneReplica(file) ? 1 : undefined)
      .flatMap((actor) => (run === undefined ? [] : { name: replicaName(actor, service), run, service }));
  const workers = Object.entries(file.workers).flatMap(([key, worker]) => {
    const { run, times, service } = typeof worker === 'object' && 'run' in worker ? worker : { run: worker };
    if (service !== undefined && !names.includes(service))
      reject(
        `workers.${key}.service`,
        'there is no such service',
        service,
        names.join(', ') || 'a name under services',
      );
    return numbered(key, times).map((name): PlannedProcess => ({ name, run, service, isWorker: true }));
  });
  return [
    ...replicasOf(file.service, false),
    ...Object.entries(file.services).flatMap(([name, entry]) =>
      replicasOf(entry.run, hasOneReplica({ replicas: file.replicas, ...entry }), name),
    ),
    ...workers,
  ];
}

export function serviceSpecsOf(
  file: ServiceFile,
  directory: string,
  processes: readonly PlannedProcess[],
): Record<string, ServiceSpec> {
  const specs = Object.entries(file.services).map(([service, entry]): [string, ServiceSpec] => {
    const { run, folder, env, port = [], host = [] } = entry;
    const own = processes.filter((each) => each.service === service);
    if (run === undefined && own.length === 0)
      reject(
        `services.${service}.run`,
        'the service has no process',
        run,
        `its command, or a worker with service: ${service}`,
      );
    const root = folder?.startsWith('/') ? folder : [directory, folder ?? []].flat().join('/');
    const stores = storeSpecsOf(entry, root, false);
    const migrations = Object.values(stores).flatMap(({ schema }) =>
      schema && 'command' in schema ? [schema.command] : [],
    );
    const spec = {
      directory: root,
      commands: [...own.map((each) => each.run), ...migrations],
      env: { ...file.env, ...env },
      stores,
      fixedPorts: [port].flat(),
      hosts: [service, host].flat().map((name) => name.toLowerCase()),
      replicas: own.flatMap(({ name, isWorker }) => (isWorker ? [] : name)),
      workers: own.flatMap(({ name, isWorker }) => (isWorker ? name : [])),
    };
    return [service, spec];
  });
  return Object.fromEntries(specs);
}

/** Adds the stores of the services to the shared ones, with qualified names. */
export function withServiceStores(
  shared: TestbedSpec['stores'],
  services: Readonly<Record<string, ServiceSpec>>,
): TestbedSpec['stores'] {
  const all = { ...shared };
  const [database = DEFAULT_SQL_STORE] = sqlStoresOf(shared);
  for (const [service, { stores }] of Object.entries(services)) {
    const [first, second] = sqlStoresOf(stores);
    if (second !== undefined)
      reject(
        `services.${service}.${second}`,
        'a service has one SQL database',
        `${first} and ${second}`,
        'one of them',
      );
    if (first !== undefined && database !== DEFAULT_SQL_STORE)
      reject(
        database,
        `checks cannot join this shared database with that of ${service}`,
        database,
        `${database} in an entry of services`,
      );
    for (const [kind, store] of Object.entries(stores)) {
      const views = Object.entries(store.views).map(([view, spec]) => [viewName(service, view), spec]);
      all[storeName(service, kind)] = { ...store, schema: undefined, views: Object.fromEntries(views) };
    }
  }
  return all;
}

function sqlStoresOf(stores: TestbedSpec['stores']): string[] {
  return Object.keys(stores).filter((kind) => stores[kind]?.isSql);
}

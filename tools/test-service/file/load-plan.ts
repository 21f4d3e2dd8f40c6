/** Turns a service's test file into a plan, and rejects combinations of fields that could not work. */

import type { Action, Check, ServicePlan } from '../../../src/engines/services/model/service-plan.ts';
import { readsView } from '../../../src/engines/services/oracles/check-inputs.ts';
import type { TestbedServices } from '../../../src/kernel/services/testbed.ts';
import { DEFAULT_SQL_STORE, STORE_NAMES, STORES } from '../../../src/runtime/services/stores/catalog.ts';
import { isolationOf } from '../isolation.ts';
import { actionsOf, requestOf } from './load-actions.ts';
import { processesOf, serviceSpecsOf, withServiceStores } from './load-services.ts';
import { stubsOf } from './load-stubs.ts';
import { loadUploads } from './load-uploads.ts';
import { usesReadReplica } from './read-replica.ts';
import { reject } from './reject-field.ts';
import type { ServiceFile } from './service-file-schema.ts';
import { hasOneReplica, storeSpecsOf } from './store-specs.ts';

const RESERVED_NAMES = ['database', 'service', 'client', 'request', 'response'];
export const MODULE_PATH = /^\S+\.[cm]?[jt]s$/;

export async function loadPlan(file: ServiceFile, directory: string, services: TestbedServices): Promise<ServicePlan> {
  const { stubs, stubOptions } = stubsOf(file);
  const actions = actionsOf(file);
  const setup = file.setup.map((request, index) => requestOf(request, `setup[${index}]`, file));
  const processes = processesOf(
    file,
    actions,
    [...stubOptions.values()].flatMap(({ webhook }) => webhook ?? []),
  );
  const serviceSpecs = serviceSpecsOf(file, directory, processes);
  const checks = await checksOf(file, directory, services);
  const stores = storeSpecsOf(
    file,
    directory,
    checks.some((check) => 'sql' in check),
  );
  const dialect = Object.values(stores).find(({ isSql }) => isSql)?.dialect;
  const requests = [...setup, ...actions.flatMap((action) => [...(action.setup ?? []), ...action.requests])];
  const others = [
    ...[...stubOptions.values()].flatMap(({ run }) => (run === undefined ? [] : { command: run })),
    ...requests,
    ...checks,
    ...Object.values(stores).flatMap(({ schema }) => schema ?? []),
  ];
  const secrets = secretsOf(file, services);
  const workers = processes.flatMap(({ name, isWorker }) => (isWorker ? name : []));
  const plan: ServicePlan = {
    testbed: {
      directory,
      actors: [...new Set([...actions.map(({ actor }) => actor), ...processes.map(({ name }) => name)])],
      workers,
      services: serviceSpecs,
      fixedPorts: [file.port ?? []].flat(),
      commands: [
        ...processes.flatMap(({ run, service }) => (service === undefined ? [run] : [])),
        ...others.flatMap((each) => ('command' in each ? [each.command] : [])),
      ],
      env: file.env,
      stores: withServiceStores(stores, serviceSpecs),
      ...(usesReadReplica(file) && { hasReadReplica: true }),
      stubs,
      stubOptions,
      timeoutMs: 1_000 * file.timeout_seconds,
      isolation: isolationOf(file),
      scopesObstacles: file.finding !== undefined,
      secretNames: [...Object.keys(secrets), ...file.secret_names],
    },
    processes: new Map(processes.map(({ name, run }) => [name, run])),
    workers,
    setup,
    secrets,
    uploads: await loadUploads(requests, directory, services),
    actions,
    checks: checks.map((check) => ('sql' in check ? { ...check, dialect } : check)),
    allowedErrors: file.allow_errors,
    retry: file.retry,
    pauseMs: 1_000 * file.pause_seconds,

    outageMs: 1_000 * file.outage_seconds,
    topologyMs: {
      lag: 1_000 * file.lag_seconds,
      stop: 1_000 * file.stop_seconds,
      failover: 1_000 * file.failover_seconds,
    },
    hasOneReplica: hasOneReplica(file) && processes.some(({ isWorker }) => !isWorker),
    hasSeparateReplicas: file.replicas === 'separate',
    isReplicaCountAssumed: hasOneReplica(file) && file.replicas === undefined,
    isStrict: file.strict === true,
    ...findingOf(file, actions, checks),
  };
  validate(plan, file);
  return plan;
}

function secretsOf({ secrets }: ServiceFile, services: TestbedServices): Record<string, string | number> {
  const entries = secrets.map((secret) => {
    const name = typeof secret === 'string' ? secret : secret.number;
    const value =
      services.variable(name) ??
      reject('secrets', 'a secret is not set', name, `its value in the environment: ${name}=VALUE quorate test`);
    if (name !== secret && !Number.isFinite(Number(value)))
      reject('secrets', 'a secret is not a number', name, `e.g. ${name}=1234`);
    return [name, name === secret ? value : Number(value)];
  });
  return Object.fromEntries(entries);
}

function findingOf(
  { finding }: ServiceFile,
  actions: readonly Action[],
  checks: readonly Check[],
): Partial<ServicePlan> {
  const requests = actions.flatMap((action) => action.requests).length;
  if (checks.length > 0 && (finding?.atomic ?? finding?.pause ?? finding?.job_seconds ?? finding?.serial))
    reject(
      'finding',
      'checks replace the comparison with the serial orders',
      'never or finally',
      'either the checks or the key finding',
    );
  if (finding === undefined || checks.length > 0) return finding?.effects ? { countsEffects: true } : {};
  if (finding.effects)
    reject('finding.effects', 'this applies to checks', 'no check', 'the never or finally that the scan saved');
  const { atomic = false, pause = false, job_seconds: jobSeconds = 0, unread, minor, serial } = finding;
  if (atomic && requests !== 1)
    reject('finding.atomic', 'this applies to one request', requests, 'one action with one request');
  const actors = actions.map(({ actor }) => actor);
  const stale = Object.keys(serial ?? {}).find(
    (order) => order.replace(/,.*/, '').split(' ').sort().join() !== actors.toSorted().join(),
  );
  if (stale !== undefined) reject('finding.serial', 'the actions have no such order', stale, actors.join(' '));
  return {
    isAtomic: atomic,
    pausesUnderLock: pause,
    jobDelayMs: 1_000 * jobSeconds,
    usage: { unread, minor, incidental: minor },
    serialResults: serial,
  };
}

function checksOf(file: ServiceFile, directory: string, services: TestbedServices): Promise<Check[]> {
  const checks = (['never', 'finally'] as const).flatMap((when) =>
    Object.entries(file[when]).map(async ([name, check]): Promise<Check> => {
      if (typeof check === 'object' && 'run' in check) return { name, when, command: check.run };
      if (typeof check === 'string' && !MODULE_PATH.test(check)) return { name, when, sql: check.replace(/;$/, '') };
      const path = typeof check === 'string' ? check : check.module;
      return { name, when, module: await services.loadCheck(path.startsWith('/') ? path : `${directory}/${path}`) };
    }),
  );
  return Promise.all(checks);
}

function validate({ testbed, actions, workers, checks }: ServicePlan, { service, services }: ServiceFile): void {
  const [database, second] = STORE_NAMES.filter((name) => testbed.stores[name]?.isSql);
  if (second !== undefined) reject(second, 'a test has one SQL database', `${database} and ${second}`, 'one of them');
  const stubs = Object.keys(testbed.stubs);
  const servers = Object.values(services).filter(({ run }) => run !== undefined);
  const names = [
    ...RESERVED_NAMES,
    ...Object.keys(testbed.stores),
    ...actions.map(({ actor }) => actor),
    ...workers,
    ...stubs,
    ...Object.keys(services),
  ].map((name) => name.toLowerCase());
  const duplicate = names.find((name, index) => names.indexOf(name) < index);
  if (duplicate !== undefined)
    reject(
      'actions, workers or stubs',
      'a name is used twice',
      duplicate,
      `distinct names other than those of the stores, ${RESERVED_NAMES.join(', ')}`,
    );
  if (actions.length === 0 && (service !== undefined || servers.length > 0 || testbed.actors.length === 0))
    reject('actions', 'the test has no actions', [], 'e.g. actions: [{ post: /pay, json: { amount: 50 }, times: 2 }]');
  if (!Object.values(testbed.stores).some(({ isExposed }) => isExposed) && stubs.length === 0 && servers.length < 2)
    reject(
      DEFAULT_SQL_STORE,
      'the test has no store or stub whose round trips it could schedule',
      undefined,
      `${STORE_NAMES.join(', ')} or stubs`,
    );
  for (const check of checks) {
    const field = `${check.when}.${check.name}`;
    if (
      readsView(check, 'events') &&
      ![...(testbed.stubOptions?.values() ?? [])].some(({ type, module }) => module ?? type === 'stripe')
    )
      reject(
        field,
        'the check reads quorate.events, which would stay empty',
        stubs,
        'a stub with a module, or stripe: { type: stripe }',
      );
    if (readsView(check, 'calls') && stubs.length === 0)
      reject(field, 'the check reads quorate.calls, which would stay empty', [], 'e.g. stubs: [provider]');
    for (const store of STORE_NAMES.filter((name) => !(name in testbed.stores))) {
      const view = Object.keys(STORES[store].views).find((name) => readsView(check, name));
      if (view !== undefined)
        reject(field, `the check reads quorate.${view}, which would stay empty`, false, `${store}: true`);
    }
  }
}

/** Reads the plan, the recording and the key `upgrade` of a test file, and prepares the old version. */

import type { ServicePlan } from '../../../src/engines/services/model/service-plan.ts';
import type { Order, UpgradePlan, UpgradeSettings } from '../../../src/engines/services/model/upgrade-plan.ts';
import { fail, renderReceived } from '../../../src/kernel/failure.ts';
import type { TestbedServices } from '../../../src/kernel/services/testbed.ts';
import type { OldVersion } from '../../../src/kernel/services/versions.ts';
import type { TestRequest } from '../../testing/schema.ts';
import type { ResolvedFile } from '../file/load-environment.ts';
import { loadPlan } from '../file/load-plan.ts';
import type { ServiceFile } from '../file/service-file-schema.ts';
import { FILE_NAME, loadRecording } from '../scan/load-recording.ts';
import type { RecordingInput } from '../scan/replay-recording.ts';
import type { ServiceRequest } from '../schema.ts';
import { describePending, newSkippedFiles, requireDeployable } from './pending-files.ts';
import {
  type Changes,
  compareSchemas,
  migrationsOf,
  schemasOf,
  transactionalOf,
  withTools,
} from './plan-migrations.ts';

/** A plan needs an action and a service for it. The recording replaces the action, and without requests neither runs. */
const PLACEHOLDER = { actions: [{ get: '/' }], never: {}, finally: {} };

export type UpgradeRequest = TestRequest & Pick<ServiceRequest, 'scan'>;

export interface UpgradeInput {
  readonly from: string;
  readonly source: ResolvedFile;
  readonly file: ServiceFile;
  readonly plan: ServicePlan;
  readonly recording: RecordingInput['recording'] | undefined;
  readonly old: OldVersion;
  /** The revision of `since`, or else the old version. */
  readonly base: OldVersion;
  readonly settings: UpgradeSettings;
  /** Present if a folder's tool is unknown: the migrations with transactions, and the setting that names the tool. */
  readonly transactional: (Pick<UpgradePlan, 'migrations'> & { readonly setting: string }) | undefined;
  /** The test files and the recording, which apply to both versions. */
  readonly testFiles: readonly string[];
  readonly notes: readonly string[];
}

export async function loadUpgrade(
  from: string,
  source: ResolvedFile,
  file: ServiceFile,
  request: UpgradeRequest,
  services: TestbedServices,
): Promise<UpgradeInput> {
  const { scan, since = from, depth = file.depth ?? (scan ? 'quick' : 'full') } = request;
  const { install, migrate, order: steps = ['service'] } = file.upgrade ?? {};
  const given = scan === true ? file.scan?.recording : scan || undefined;
  const hasRequests = scan ? given !== undefined : Object.keys(file.actions).length > 0;
  const plan = await planOf(source, file, request, hasRequests, services);
  const recording = given && (await loadRecording(scan === true ? undefined : scan || undefined, file, plan, services));
  const order = parseOrder(steps);
  const { directory } = source;
  const old = await services.prepareOldVersion({ directory, from, install });
  const compared = await compareSchemas(plan.testbed, old, services);
  const changes: Changes = migrate === undefined ? compared : new Map();
  const migrations = migrate === undefined ? migrationsOf(plan.testbed, changes) : [{ command: migrate, save: {} }];
  const folders = [...changes.values()];
  for (const folder of folders) requireDeployable(folder, from);
  if (migrations.length === 0 && order.migration === 'last')
    rejectUpgrade(
      'upgrade.order',
      'the test has no migration command',
      steps,
      'upgrade.migrate, or an order without migrate',
    );
  if (!hasRequests && schemasOf(plan.testbed).length === 0)
    rejectUpgrade(
      'actions',
      'an upgrade needs requests or a migration',
      [],
      'a recording, actions, or e.g. postgres: npm run migrate',
    );
  const applied = folders.flatMap(({ pending }) => pending);
  const { untested_tables: untestedTables = [], large_tables: largeTables = [] } = file.upgrade ?? {};
  const recorded = typeof given === 'string' && FILE_NAME.test(given) ? [given] : [];
  return {
    from,
    source,
    file,
    plan: { ...plan, testbed: withTools(plan.testbed, changes) },
    transactional: transactionalOf(plan.testbed, changes),
    recording: recording || undefined,
    old,
    base: since === from ? old : await services.prepareOldVersion({ directory, from: since, install }),
    settings: {
      order,
      migrations,
      scripts: applied.map(({ sql }) => sql),
      outOfOrder: folders.flatMap(({ title: tool, outOfOrder: path }) => (tool && path ? { tool, path } : [])),
      skipped: folders.flatMap(newSkippedFiles),
      rowsFile: await findRows(file.upgrade?.rows, directory, services),
      usesSchemaCommand: migrate === undefined && applied.length === 0,
      untestedTables,
      largeTables,
      depth,
    },
    testFiles: [source.name, source.environment, ...recorded],
    notes: folders.flatMap(describePending),
  };
}

/** Returns an absolute path, because the migration of a service runs in that service's folder. */
async function findRows(
  path: string | undefined,
  directory: string,
  services: TestbedServices,
): Promise<string | undefined> {
  if (path === undefined) return undefined;
  await services.readFile(directory, path, 'upgrade.rows');
  return path.startsWith('/') ? path : `${directory}/${path}`;
}

async function planOf(
  source: ResolvedFile,
  file: ServiceFile,
  { scan, strict }: UpgradeRequest,
  hasRequests: boolean,
  services: TestbedServices,
): Promise<ServicePlan> {
  const lacksService = !hasRequests && file.service === undefined && Object.keys(file.services).length === 0;
  const placeholders = { ...((scan || !hasRequests) && PLACEHOLDER), ...(lacksService && { service: 'true' }) };
  const plan = await loadPlan({ ...file, ...placeholders, strict: strict ?? file.strict }, source.directory, services);
  const testbed = { ...plan.testbed, ...(source.isInline && { restrictsQueries: true }) };
  if (hasRequests) return { ...plan, testbed };
  const commands = Object.values(testbed.stores).flatMap(({ schema }) =>
    schema && 'command' in schema ? [schema.command] : [],
  );
  return { ...plan, testbed: { ...testbed, commands }, processes: new Map(), workers: [], setup: [], actions: [] };
}

/** The value of `upgrade.order` that gives this order. */
export function formatOrder({ migration, hasWorkersFirst }: Order, plan: UpgradePlan): string[] {
  const code = hasWorkersFirst ? ['workers', 'service'] : ['service'];
  const migrate = plan.migrations.length === 0 ? [] : ['migrate'];
  return { first: [...migrate, ...code], last: [...code, ...migrate], offline: ['stop', ...migrate, ...code] }[
    migration
  ];
}

export function rejectUpgrade(field: string, message: string, received: unknown, expected: string): never {
  const nextStep = 'Compare it with the quorate.yaml of quorate example upgrade.';
  return fail('input/invalid', {
    message,
    path: `field ${field}`,
    received: renderReceived(received),
    expected,
    nextStep,
  });
}

function parseOrder(steps: readonly string[]): Order {
  const isOffline = steps[0] === 'stop';
  const rest = steps.slice(Number(isOffline));
  const isLast = !isOffline && rest.at(-1) === 'migrate';
  const code = (isLast ? rest.slice(0, -1) : rest.slice(Number(rest[0] === 'migrate'))).join();
  if (!['service', 'service,workers', 'workers,service'].includes(code))
    rejectUpgrade(
      'upgrade.order',
      'this order is not supported',
      steps,
      '[migrate, service], [service, migrate] or [stop, migrate, service], with workers before or after service',
    );
  return { migration: isOffline ? 'offline' : isLast ? 'last' : 'first', hasWorkersFirst: code === 'workers,service' };
}

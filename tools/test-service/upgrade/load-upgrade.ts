/** Reads the key `upgrade` of a test file, and prepares the old version. */

import type { ServicePlan } from '../../../src/engines/services/model/service-plan.ts';
import type { Order, UpgradePlan } from '../../../src/engines/services/model/upgrade-plan.ts';
import { fail, renderReceived } from '../../../src/kernel/failure.ts';
import type { OldVersion, ServiceCommand, TestbedServices, TestbedSpec } from '../../../src/kernel/testbed.ts';
import type { ServiceFile } from '../file/service-file-schema.ts';

export interface UpgradeSettings extends Pick<UpgradePlan, 'migrations' | 'order' | 'untestedTables'> {
  readonly old: OldVersion;
}

export async function loadUpgrade(
  from: string,
  file: ServiceFile,
  plan: ServicePlan,
  services: TestbedServices,
): Promise<UpgradeSettings> {
  const { install, migrate, order: steps = ['service'] } = file.upgrade ?? {};
  if (plan.actions.length === 0)
    rejectUpgrade('actions', 'an upgrade needs requests to compare', [], 'e.g. actions: [{ run: node enqueue.js }]');
  const order = parseOrder(steps);
  const { directory } = plan.testbed;
  const owners = [[undefined, plan.testbed] as const, ...Object.entries(plan.testbed.services ?? {})];
  const schemas = owners.flatMap(([service = '', { stores }]) =>
    Object.values(stores).flatMap(({ schema }) =>
      schema && 'file' in schema ? [file.services[service]?.folder ?? [], schema.file].flat().join('/') : [],
    ),
  );
  const old = await services.prepareOldVersion({ directory, from, install, schemas });
  if (migrate === undefined && old.hasOtherSchema)
    rejectUpgrade(
      'upgrade.migrate',
      'the schema file has changed, and cannot be applied to an existing database',
      schemas.join(),
      'the command that migrates, e.g. migrate: psql -v ON_ERROR_STOP=1 -f migration.sql',
    );
  const own = owners.flatMap(([service, { stores }]) => {
    const command = schemaCommandOf(stores);
    return command === undefined ? [] : { command, service, save: {} };
  });
  const migrations = migrate === undefined ? own : [{ command: migrate, save: {} }];
  if (migrations.length === 0 && order.migration === 'last')
    rejectUpgrade(
      'upgrade.order',
      'the test has no migration command',
      steps,
      'upgrade.migrate, or an order without migrate',
    );
  return { old, order, migrations, untestedTables: file.upgrade?.untested_tables ?? [] };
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

/** The SQL database takes precedence, because the command of another store is usually a seed. */
function schemaCommandOf(all: TestbedSpec['stores']): ServiceCommand | undefined {
  const stores = Object.values(all).filter(({ schema }) => schema !== undefined);
  const { schema } = stores.find(({ isSql }) => isSql) ?? stores[0] ?? {};
  return schema && 'command' in schema ? schema.command : undefined;
}

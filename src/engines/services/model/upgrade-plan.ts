/** The plan of an upgrade test: each process in two versions, and the requests as one sequence. */

import { APPLY_FILES } from '../../../kernel/services/migration.ts';
import { MIGRATION, parseReplicaName, replicaName } from '../../../kernel/services/service-names.ts';
import type { ServiceSpec, TestbedSpec } from '../../../kernel/services/testbed.ts';
import type { OldVersion } from '../../../kernel/services/versions.ts';
import type { ClientRequest, ServicePlan } from './service-plan.ts';

/** A version is also the name of the actor that serves its requests. */
export const VERSIONS = ['old', 'new'] as const;
export type Version = (typeof VERSIONS)[number];

export interface Order {
  /** `offline` stops the old version before the migration, so the versions never run together. */
  readonly migration: 'first' | 'last' | 'offline';
  /** All workers are new before the first process of the service is. */
  readonly hasWorkersFirst: boolean;
}

export interface UserRequest {
  /** The action whose cookies and variables the request uses. Absent in the shared setup. */
  readonly user?: string | undefined;
  readonly request: ClientRequest;
}

export interface UpgradePlan {
  /** Has the processes of both versions. */
  readonly base: ServicePlan;
  readonly old: OldVersion;
  readonly workers: Readonly<Record<Version, readonly string[]>>;
  readonly setup: readonly UserRequest[];
  /** Two rounds of the actions, so that the second reads what the first wrote, and a migration meets several rows. */
  readonly traffic: readonly UserRequest[];
  readonly roundLength: number;
  /** The commands that migrate, in their order. */
  readonly migrations: readonly Extract<ClientRequest, { readonly command: unknown }>[];
  /** The SQL of the pending files of a folder. */
  readonly scripts?: readonly string[];
  /** The pending files that their tool skips or refuses by default, because a later version has been applied. */
  readonly outOfOrder?: readonly { readonly tool: string; readonly path: string }[];
  /** The new files of a folder that the test does not apply. */
  readonly skipped?: readonly { readonly path: string; readonly reason: string }[];
  /** A SQL file with rows for the old schema. The tables that it fills get no generated rows. */
  readonly rowsFile?: string | undefined;
  /** Those commands also create the schema of a new database. */
  readonly usesSchemaCommand: boolean;
  readonly order: Order;
  /** The migration may alter these although no request uses them. */
  readonly untestedTables: readonly string[];
  /** A blocking scan or rewrite of these fails the test. */
  readonly largeTables: readonly string[];
  readonly depth: 'quick' | 'full';
}

export type UpgradeSettings = Pick<
  UpgradePlan,
  | 'migrations'
  | 'scripts'
  | 'rowsFile'
  | 'outOfOrder'
  | 'skipped'
  | 'usesSchemaCommand'
  | 'order'
  | 'untestedTables'
  | 'largeTables'
  | 'depth'
>;

export function planUpgrade(plan: ServicePlan, old: OldVersion, settings: UpgradeSettings): UpgradePlan {
  const { testbed, actions, allowedErrors = [] } = plan;
  const nameOf = (version: Version, actor: string): string =>
    plan.workers.includes(actor) ? `${version}-${actor}` : replicaName(version, parseReplicaName(actor).service);
  const workersOf = (version: Version): string[] => plan.workers.map((worker) => nameOf(version, worker));
  const workers = { old: workersOf('old'), new: workersOf('new') };
  const services = Object.entries(testbed.services ?? {}).map(([name, service]): [string, ServiceSpec] => {
    const migrates = settings.migrations.some((each) => each.service === name);
    const owners = migrates ? [...VERSIONS, MIGRATION] : service.replicas.length > 0 ? VERSIONS : [];
    const own = VERSIONS.flatMap((version) => service.workers.map((worker) => nameOf(version, worker)));
    return [name, { ...service, replicas: owners.map((owner) => replicaName(owner, name)), workers: own }];
  });
  // The schema is created with the variables of the first actor, so keeping that one shares the cache of other tests.
  const actors = [
    ...testbed.actors.slice(0, 1),
    ...VERSIONS,
    MIGRATION,
    ...workers.old,
    ...workers.new,
    ...services.flatMap(([, { replicas }]) => replicas),
  ];
  const statuses = allowedErrors.filter((error) => error !== 'deadlock');
  const round = actions.flatMap(({ actor, requests }) => requestsOf(actor, requests));
  return {
    ...settings,
    old,
    base: {
      ...plan,
      testbed: {
        ...testbed,
        actors: [...new Set(actors)],
        services: Object.fromEntries(services),
        commands: [
          ...testbed.commands,
          ...settings.migrations.flatMap(({ command, service }) =>
            service || command[0] === APPLY_FILES ? [] : [command],
          ),
        ],
        scopesObstacles: false,
      },
      processes: new Map(
        VERSIONS.flatMap((version) => [...plan.processes].map(([actor, run]) => [nameOf(version, actor), run])),
      ),
      workers: [...workers.old, ...workers.new],
      hasOneReplica: true,
      // Any other retry would hide an error that the upgrade causes.
      retry: { attempts: statuses.length > 0 ? plan.retry.attempts : 1, statuses },
    },
    workers,
    setup: [
      ...plan.setup.map((request) => ({ request: withActor(request, actions[0]?.actor) })),
      ...actions.flatMap(({ actor, setup = [] }) => requestsOf(actor, setup)),
    ],
    traffic: [...round, ...round],
    roundLength: round.length,
  };
}

/** A testbed whose stores begin with the schema of this version. */
export function testbedOf({ base, old, workers }: UpgradePlan, schema: Version): TestbedSpec {
  const replicas = base.testbed.actors.filter((name) => parseReplicaName(name).actor === 'old');
  return { ...base.testbed, upgrade: { old, oldActors: [...replicas, ...workers.old], schema } };
}

function requestsOf(user: string, requests: readonly ClientRequest[]): UserRequest[] {
  return requests.map((request) => ({ user, request: withActor(request, user) }));
}

/** A client has the name of its version, so `$ACTOR` must be filled in beforehand. */
function withActor(request: ClientRequest, actor = ''): ClientRequest {
  const text = JSON.stringify(request).replaceAll(/\$\$|\$ACTOR\b|\$\{ACTOR\}/g, (match) =>
    match === '$$' ? match : actor,
  );
  return JSON.parse(text) as ClientRequest;
}

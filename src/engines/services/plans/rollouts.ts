/** The planner of an upgrade. A rollout sends the whole traffic, and deploys versions between its requests. */

import { itemAt } from '../../../kernel/invariant.ts';
import { MIGRATION, parseReplicaName } from '../../../kernel/services/service-names.ts';
import type { Rollout, RolloutStep } from '../model/rollout.ts';
import type { ServiceSchedule } from '../model/schedule.ts';
import { type Order, type UpgradePlan, VERSIONS, type Version } from '../model/upgrade-plan.ts';
import { withRoutes } from './routes.ts';

export const DIRECTIONS = [
  'old-data',
  'old-code-new-schema',
  'new-code-old-schema',
  'old-jobs',
  'new-jobs',
  'old-to-new',
  'new-to-old',
  'mixed-services',
  'alternating',
  'live-migration',
  'old-restart',
] as const;
export type Direction = (typeof DIRECTIONS)[number];

/** A position in the first round at which the version can change. The request before it has left some state. */
export interface Boundary {
  readonly position: number;
  /** That request succeeds without a worker, so its jobs can stay in their queue. */
  readonly canQueue: boolean;
}

const services = (...versions: Version[]): RolloutStep => ({ kind: 'services', versions });
const workers = (...versions: Version[]): RolloutStep => ({ kind: 'workers', versions });
const send = (version: Version, until?: number): RolloutStep => ({ kind: 'send', version, until });
const deploy = (version: Version): RolloutStep[] => [services(version), workers(version)];
const install = (version: Version): RolloutStep[] => [...deploy(version), { kind: 'setup', version }];
const MIGRATE: RolloutStep = { kind: 'migrate', version: 'new' };
const OBSERVE: RolloutStep = { kind: 'migrate', version: 'new', isObserved: true };
const STOP = [workers(), services()];
const BOTH = services('old', 'new');

/** A command that fails here cannot run twice on one database, whatever the new version changes. */
export const REPEATED_MIGRATION: Rollout = { prefix: [], steps: [{ kind: 'migrate', version: 'old' }] };

export function scheduleOf(rollout: Rollout, order: readonly string[] = []): ServiceSchedule {
  return { order, deviations: [], rollout };
}

/** The two runs differ in the fields that depend on chance, on the clock or on a restart of the workers. */
export function referenceSchedules(version: Version, { roundLength }: UpgradePlan): ServiceSchedule[] {
  const base = { prefix: install(version), isSingleVersion: true } as const;
  const steps = [send(version, roundLength), workers(), workers(version), send(version)];
  return [
    scheduleOf({ ...base, steps: [send(version)] }),
    { ...scheduleOf({ ...base, steps, isShifted: true }), isExact: true },
  ];
}

/** The directions that occur in a deployment, the most basic first. */
export function directionsOf({ migration, hasWorkersFirst }: Order): Direction[] {
  if (migration === 'offline') return ['old-data'];
  return [
    'old-data',
    migration === 'first' ? 'old-code-new-schema' : 'new-code-old-schema',
    'old-jobs',
    ...(hasWorkersFirst ? [] : ['new-jobs' as const]),
    'old-to-new',
    'new-to-old',
    'mixed-services',
    'alternating',
    'live-migration',
  ];
}

/** The directions that occur when the code is rolled back, and the schema is not. */
export const ROLLBACK: readonly Direction[] = ['old-code-new-schema', 'new-jobs', 'new-to-old', 'old-restart'];

export class RolloutPlanner {
  private readonly plan: UpgradePlan;
  private readonly order: Order;
  private readonly boundaries: readonly Boundary[];
  private readonly onlyOn: readonly (Version | undefined)[];

  /** `onlyOn` has the one version that serves each request, if there is one. */
  constructor(
    plan: UpgradePlan,
    order: Order,
    boundaries: readonly Boundary[],
    onlyOn: readonly (Version | undefined)[] = [],
  ) {
    this.onlyOn = onlyOn;
    this.plan = plan;
    this.order = order;
    this.boundaries = boundaries;
  }

  /** The version that serves requests during the migration. */
  get liveVersion(): Version {
    return this.order.migration === 'last' ? 'new' : 'old';
  }

  /** Empty if the direction does not apply to the test. */
  rolloutsOf(direction: Exclude<Direction, 'live-migration'>): Rollout[] {
    return this.stepsOf(direction).map((rollout) =>
      withRoutes(rollout, this.plan, this.onlyOn, direction !== 'old-code-new-schema'),
    );
  }

  private stepsOf(direction: Exclude<Direction, 'live-migration'>): Rollout[] {
    const { roundLength, base } = this.plan;
    const jobs = (service: Version, worker: Version): Rollout[] =>
      base.workers.length === 0 ? [] : [this.mixed(workers(worker), send(service))];
    switch (direction) {
      case 'old-data':
        // The migration meets the most data first.
        return [{ position: 2 * roundLength, canQueue: false }, ...this.boundaries.toReversed()].map(offline);
      case 'old-code-new-schema':
        // The first keeps the connections and prepared statements of the old process. The new one may migrate at startup.
        return [fromOld(send('old', roundLength), MIGRATE, BOTH, send('old')), this.mixed(workers('old'), send('old'))];
      case 'new-code-old-schema':
        return [fromOld(...deploy('new'), send('new', roundLength), MIGRATE, send('new'))];
      case 'old-jobs':
        return jobs('old', 'new');
      case 'new-jobs':
        return jobs('new', 'old');
      case 'old-to-new':
        return this.handovers('old', 'new');
      case 'new-to-old':
        return this.handovers('new', 'old');
      case 'mixed-services':
        return this.oddServices();
      case 'alternating':
        return [...this.detours('new', 'old'), ...this.detours('old', 'new')];
      case 'old-restart':
        return [this.mixed(...deploy('new'), send('new', roundLength), ...deploy('old'), send('old'))];
    }
  }

  /**
   * For any two writes or reads, each version serves the first in some rollout while the other serves the second. The
   * version of a request is one bit of the number of boundaries before it.
   */
  pairwise(): Rollout[] {
    const { roundLength } = this.plan;
    const ends = [...new Set([...this.boundaries.map(({ position }) => position), roundLength])];
    const bits = Array.from({ length: Math.max(1, Math.ceil(Math.log2(ends.length))) }, (_, bit) => bit);
    return bits.flatMap((bit) =>
      [0, 1].map((first) => {
        const steps = [0, 1].flatMap((round) =>
          ends.flatMap((end, index) =>
            this.serve(itemAt(VERSIONS, ((index >> bit) + first + round) % 2), end + round * roundLength),
          ),
        );
        return withRoutes(this.mixed(...steps), this.plan, this.onlyOn);
      }),
    );
  }

  /** The request with this index races with the migration. The new version then serves the others. */
  races(index: number): ServiceSchedule[] {
    const version = this.liveVersion;
    const steps = fromOld(
      ...deploy(version),
      send(version, index),
      { kind: 'race', version },
      ...deploy('new'),
      send('new'),
    );
    const rollout = withRoutes(steps, this.plan, this.onlyOn);
    if (rollout.routes?.[index] !== undefined) return [];
    return [scheduleOf(rollout, [MIGRATION, version]), scheduleOf(rollout, [version, MIGRATION])];
  }

  /** Each service is deployed first, and last. With two services, the one implies the other. */
  private oddServices(): Rollout[] {
    const names = [
      ...new Set([...this.plan.base.processes.keys()].flatMap((name) => parseReplicaName(name).service ?? [])),
    ];
    return VERSIONS.slice(0, names.length - 1).flatMap((version) =>
      names.map((odd) => this.mixed({ kind: 'services', versions: [version], odd }, ...this.serve(version))),
    );
  }

  private handovers(from: Version, to: Version): Rollout[] {
    return this.boundaries.map(({ position }) => this.mixed(...this.serve(from, position), ...this.serve(to)));
  }

  /** One write reaches the other version, which may update only a part of what the main version reads. */
  private detours(main: Version, other: Version): Rollout[] {
    return this.boundaries.map(({ position }, index) => {
      // The first write has something to update only in the second round.
      const end = index === 0 ? position + this.plan.roundLength : position;
      return this.mixed(...this.serve(main, end - 1), ...this.serve(other, end), ...this.serve(main));
    });
  }

  private serve(version: Version, until?: number): RolloutStep[] {
    return [workers(this.order.hasWorkersFirst ? 'new' : version), send(version, until)];
  }

  /** Begins in the middle of the deployment, when both versions of the service run. */
  private mixed(...steps: RolloutStep[]): Rollout {
    return {
      prefix: [...install('old'), ...(this.order.migration === 'last' ? [] : [MIGRATE]), workers(), BOTH],
      steps,
    };
  }
}

function fromOld(...steps: RolloutStep[]): Rollout {
  return { prefix: install('old'), steps };
}

function offline({ position, canQueue }: Boundary): Rollout {
  const queue = canQueue ? [send('old', position - 1), workers()] : [];
  return fromOld(...queue, send('old', position), ...STOP, OBSERVE, ...deploy('new'), send('new'));
}

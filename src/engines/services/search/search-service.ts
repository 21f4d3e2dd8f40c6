/** Runs the search of a test on its testbeds, up to the first finding. */

import { Inconclusive, type Testbeds } from '../../../kernel/services/testbed.ts';
import { Spare } from '../execution/confirmation/spare.ts';
import type { ExecutorOptions } from '../execution/deployment/deployment.ts';
import { Executor, openAdditional } from '../execution/executor.ts';
import { identifyFileCaches } from '../execution/reuse/file-caches.ts';
import type { ServiceSchedule } from '../model/schedule.ts';
import type { SerialResult, ServicePlan } from '../model/service-plan.ts';
import { findObstacle } from './incomplete.ts';
import { type RaceOptions, RaceSearch } from './race-search.ts';
import { SearchRecord } from './search-record.ts';

/** Most failures come early, and starting more testbeds would only delay them. */
const HEAD_START_MS = 1_000;
/** The second testbed stays fresh for this many schedules. */
const RESERVED_SCHEDULES = 12;

export interface TestOptions
  extends ExecutorOptions,
    Pick<RaceOptions, 'faults' | 'depth' | 'shard' | 'resume' | 'hasBudget' | 'excuses'> {
  /** Replaces the search, and runs `runs` times. */
  readonly scenario: ServiceSchedule | undefined;
  readonly runs: number;
  readonly threads: number;
  readonly onProgress: (record: SearchRecord) => void;
  /** Returns an executor that has run the same setup before this call, on a testbed of its own. */
  readonly prepared?: () => Executor | undefined;
  /** Gets the work on further testbeds, which may outlast the search. */
  readonly onBackground?: (work: Promise<unknown>) => void;
  /** Gets the current serial results, which are then not compared with the remembered ones. */
  readonly onSerialResults?: ((results: Record<string, SerialResult>) => void) | undefined;
}

export async function searchService(
  plan: ServicePlan,
  testbeds: Testbeds,
  options: TestOptions,
): Promise<SearchRecord> {
  const { scenario, sleep, onProgress, onSerialResults } = options;
  const spare = new Spare();
  let record = new SearchRecord(plan, options.depth);
  try {
    const executor = await (options.prepared?.()?.adopt(plan, options) ?? Executor.open(plan, testbeds, options));
    const search = new RaceSearch(
      { ...plan, ...(onSerialResults && { serialResults: undefined }) },
      {
        ...options,
        skips: scenario === undefined || scenario.isShared ? [] : ['shared-replica'],
        spare,
        onEvent: ({ type }, current) => {
          if (current.schedules >= RESERVED_SCHEDULES) spare.release();
          if (type === 'schedule' || type === 'planned') onProgress(current);
        },
      },
    );
    record = search.record;
    // A scenario needs another testbed only for its fresh processes.
    const others = Math.min(
      options.threads - 1,
      scenario === undefined ? Infinity : Number(options.prestarted !== undefined),
    );
    const opening = Array.from({ length: others }, (_, index) =>
      openAdditional(async () => {
        if (index > 0 || options.prestarted === undefined) await sleep(HEAD_START_MS);
        if (record.unconfirmed.size > 0 || record.failure !== undefined) return undefined;
        const testbed = await testbeds.open();
        const deployment = openAdditional(() => executor.openAnother(testbed, index === 0));
        if (index === 0) spare.offer(deployment);
        return deployment;
      }),
    );
    for (const each of opening) options.onBackground?.(each);
    const first = await search.runFirst(executor);
    const obstacle = findObstacle(plan, first, executor.testbed.demandsTls());
    if (obstacle !== undefined) throw new Inconclusive(obstacle.code, obstacle.message);
    onSerialResults?.(await search.measure(executor, (order) => plan.serialResults?.[order]));
    if (scenario !== undefined) await search.replay(executor, first, scenario, options.runs);
    else {
      const joining = opening.map((each, index) =>
        openAdditional(async () => {
          const other = await each;
          if (index === 0) await spare.released;
          return other;
        }),
      );
      if (await search.runSerialOrders(executor, first)) await search.explore(executor, joining);
      if (record.failure !== undefined) await search.report(executor, record.failure.run);
    }
    if (record.failure === undefined) await identifyFileCaches(executor, search.runner, first.schedule);
  } catch (error) {
    if (!(error instanceof Inconclusive)) throw error;
    record.apply({ type: 'obstacle', reason: { code: error.code, message: error.message } });
  }
  return record;
}

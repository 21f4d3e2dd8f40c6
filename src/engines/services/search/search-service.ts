/** Runs the search of a test on its testbeds, up to the first finding. */

import { FailureError } from '../../../kernel/failure.ts';
import type { Testbeds } from '../../../kernel/testbed.ts';
import { Inconclusive } from '../../../kernel/testbed.ts';
import { Explorer } from '../execution/explorer.ts';
import { QUIET_MS_MAX } from '../execution/progress.ts';
import type { ServiceSchedule } from '../model/schedule.ts';
import type { SerialResult, ServicePlan } from '../model/service-plan.ts';
import { identifyFileCaches } from './file-caches.ts';
import { findObstacle } from './requirements.ts';
import type { SearchOptions } from './search.ts';
import { Search } from './search.ts';
import { SearchRecord } from './search-record.ts';
import { Spare } from './spare.ts';

/** Most failures come early, and starting more testbeds would only delay them. */
const HEAD_START_MS = 1_000;
/** The second testbed stays fresh for this many schedules. */
const RESERVED_SCHEDULES = 12;

export interface TestOptions extends Pick<SearchOptions, 'faults' | 'depth' | 'shard' | 'resume' | 'hasBudget'> {
  /** Replaces the search, and runs `runs` times. */
  readonly scenario: ServiceSchedule | undefined;
  readonly runs: number;
  readonly threads: number;
  readonly sleep: (ms: number) => Promise<void>;
  readonly onProgress: (record: SearchRecord) => void;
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
    const explorer = await Explorer.open(plan, await testbeds.open(), sleep);
    const search = new Search(
      { ...plan, ...(onSerialResults && { serialResults: undefined }) },
      await explorer.learnHousekeeping(),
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
    const opening = Array.from({ length: scenario === undefined ? options.threads - 1 : 0 }, (_, index) =>
      openAdditional(async () => {
        await sleep(HEAD_START_MS);
        if (record.unconfirmed.size > 0 || record.failure !== undefined) return undefined;
        const testbed = await testbeds.open();
        const deployment = openAdditional(() => explorer.openAnother(testbed, index === 0));
        if (index === 0) spare.offer(deployment);
        return deployment;
      }),
    );
    const first = await search.runFirst(explorer);
    const obstacle = findObstacle(plan, first, explorer.testbed.demandsTls());
    if (obstacle !== undefined) throw new Inconclusive(obstacle.code, obstacle.message);
    onSerialResults?.(await search.measure(explorer, (order) => plan.serialResults?.[order]));
    if (scenario !== undefined) await search.replay(explorer, first, scenario, options.runs);
    else {
      const others = opening.map((each, index) =>
        openAdditional(async () => {
          const other = await each;
          if (index === 0) await spare.released;
          if (other && record.restartReason === undefined && record.failure === undefined)
            await search.runner.attempt(other, first.schedule, { horizonMs: QUIET_MS_MAX });
          return other;
        }),
      );
      if (await search.runSerialOrders(explorer, first)) await search.explore(explorer, others);
      if (record.failure !== undefined) await search.report(explorer, record.failure.run);
    }
    if (record.failure === undefined) await identifyFileCaches(explorer, first.schedule, search.runner.context);
  } catch (error) {
    if (!(error instanceof Inconclusive)) throw error;
    record.apply({ type: 'obstacle', reason: { code: error.code, message: error.message } });
  }
  return record;
}

/** A service with a fixed port or lock file cannot run twice, and then the first testbed does all the work. */
export function openAdditional(open: () => Promise<Explorer | undefined>): Promise<Explorer | undefined> {
  const opening = open().catch((error: unknown) => {
    if (error instanceof FailureError || error instanceof Inconclusive) return undefined;
    throw error;
  });
  // The search may end before it awaits this testbed.
  opening.catch(() => {});
  return opening;
}

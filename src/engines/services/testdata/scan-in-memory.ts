/** Prepares a scan on a `MemoryTestbed`. */
import { Explorer } from '../execution/explorer.ts';
import { IdleWork } from '../execution/idle-work.ts';
import { planCases } from '../plans/cases.ts';
import { Player } from '../recording/replay.ts';
import { usageOf } from '../recording/usage.ts';
import { Scan } from '../scan/scan.ts';
import type { ScanEvent } from '../scan/scan-record.ts';
import type { Program } from './memory-testbed.ts';
import { deployInMemory, type Service } from './search-in-memory.ts';

interface Options extends Pick<Service, 'workers' | 'testbed' | 'plan'> {
  readonly suspends?: boolean;
  readonly hasKills?: boolean;
  /** Selects cases by name, as a shard or a resumed scan does. */
  readonly only?: string;
  /** The user of each request. */
  readonly users?: readonly string[];
}

/** Replays one request for each handler, and returns a function that runs the cases. */
export async function prepareScan(handlers: Program[], { suspends = true, hasKills = false, users = [], only = '', ...service }: Options = {}) {
  const deployed = deployInMemory({ ...service, actions: [handlers, handlers] });
  // The keys of this store are not tables.
  Object.assign(deployed.plan.testbed.stores.db!, { isSql: false });
  const explorer = await Explorer.open(deployed.plan, await deployed.open(), async () => {});
  const open = async () => explorer.openAnother(await deployed.open());
  const housekeeping = await explorer.learnHousekeeping();
  const player = new Player(await explorer.prepare(housekeeping, { needsFresh: false }), housekeeping);
  const { steps } = await player.replay(
    deployed.plan.actions[0]!.requests.map((request, index) => ({
      number: index + 1,
      request: { ...request, headers: users[index] ? { authorization: users[index] } : {} },
    })),
  );
  const usage = { ...usageOf(steps), unread: [] };
  const plan = { ...deployed.plan, usage };
  const events: ScanEvent<boolean>[] = [];
  const scan = new Scan({
    plan,
    housekeeping,
    steps,
    cases: planCases(steps, { names: new Map(), usage, faultyStubs: [], hasWorkers: plan.workers.length > 0, hasKills }).filter(
      ({ name }) => name.includes(only),
    ),
    idleWork: suspends ? await IdleWork.learn(plan, explorer, housekeeping) : undefined,
    faults: [],
    accepted: [],
    resume: undefined,
    hasBudget: () => true,
    describe: () => true,
    onEvent: (event) => void events.push(event),
  });
  const run = async (threads = 1) => {
    const others = await Promise.all(Array.from({ length: threads - 1 }, open));
    await Promise.all([explorer, ...others].map((each) => scan.work(each)));
    const { findings, undecided } = scan.progress;
    return { symptoms: findings.flatMap(({ symptoms }) => symptoms), undecided };
  };
  return Object.assign(run, { testbed: deployed.testbeds[0]!, housekeeping, events });
}

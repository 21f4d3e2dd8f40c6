/** Prepares a scan on a `MemoryTestbed`. */
import { Executor } from '../execution/executor.ts';
import { planCases } from '../plans/cases.ts';
import { Player } from '../recording/replay.ts';
import { usageOf } from '../recording/usage.ts';
import { Scan, type ScanOptions } from '../scan/scan.ts';
import type { ScanEvent } from '../scan/scan-record.ts';
import type { Program } from './memory-testbed.ts';
import { deployInMemory, executionInMemory, type Service } from './search-in-memory.ts';

interface Options extends Pick<Service, 'workers' | 'background' | 'testbed' | 'plan'> {
  readonly suspends?: boolean;
  readonly isReference?: boolean;
  readonly hasKills?: boolean;
  /** Selects cases by name, as a shard or a resumed scan does. */
  readonly only?: string;
  /** The user of each request. */
  readonly users?: readonly string[];
}

/** Replays one request for each handler, and returns a function that runs the cases. */
export async function prepareScan(handlers: Program[], { suspends = true, isReference = false, hasKills = false, users = [], only = '', ...service }: Options = {}) {
  const deployed = deployInMemory({ ...service, actions: [handlers, handlers] });
  // The keys of this store are not tables.
  Object.assign(deployed.plan.testbed.stores.db!, { isSql: false });
  const executor = await Executor.open(deployed.plan, deployed, { ...executionInMemory(), isScan: true, isReference });
  const open = async () => executor.openAnother(await deployed.open());
  const { housekeeping } = executor.context;
  const { steps, failures } = await executor.play((start) => new Player(start).replay(
    deployed.plan.actions[0]!.requests.map((request, index) => ({
      number: index + 1,
      request: { ...request, headers: users[index] ? { authorization: users[index] } : {} },
    })),
  ));
  const usage = { ...usageOf(steps), unread: [] };
  const plan = { ...deployed.plan, usage };
  if (!suspends) executor.canMerge = () => false;
  const events: ScanEvent<boolean>[] = [];
  const options: ScanOptions<boolean> = {
    plan,
    steps,
    cases: planCases(steps, { names: new Map(), usage, faultyStubs: [], hasWorkers: plan.workers.length > 0, hasKills }).filter(
      ({ name }) => name.includes(only),
    ),
    faults: [],
    accepted: [],
    resume: undefined,
    hasBudget: () => true,
    describe: () => true,
    onEvent: (event) => void events.push(event),
  };
  const scan = new Scan(options);
  const run = async (threads = 1) => {
    const others = await Promise.all(Array.from({ length: threads - 1 }, open));
    await Promise.all([executor, ...others].map((each) => scan.work(each)));
    const { findings, undecided } = scan.progress;
    return { symptoms: findings.flatMap(({ symptoms }) => symptoms), undecided };
  };
  return Object.assign(run, { executor, options, testbed: deployed.testbeds[0]!, housekeeping, ledger: executor.context.options.ledger, events, failures, cases: scan.progress.cases });
}

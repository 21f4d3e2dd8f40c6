/**
 * Reads the logs of a large call on several threads. Each thread claims the next log from a shared counter. Whatever is
 * left, also by a thread that failed, the call then reads itself.
 */
import { readClock } from '../../../kernel/budget.ts';
import { attempt } from '../../../kernel/failure.ts';
import type { LogContext } from '../input/log-call.ts';
import { ROWS_MAX } from './line-index.ts';
import { LogParser, type ParsedLog, type ReadPlan } from './parse-log.ts';
import { ITEMS_MAX } from './reading-limits.ts';

export interface ReadTask {
  readonly plan: ReadPlan;
  /** The identity of each log's first file, or undefined if only the calling thread may read the log. */
  readonly identities: readonly (string | undefined)[];
  /** For each log 1 once it is claimed, and then the totals of rows and of items. */
  readonly counters: Int32Array;
}

/** The start of a thread and its warm-up cost as much as reading half of this. */
const BYTES_PER_THREAD = 2 ** 27;
/** Each thread takes about 80 MB. */
const THREADS_MAX = 4;

/** Returns the parsed logs by their number. */
export async function readAhead(
  plan: ReadPlan,
  context: LogContext,
  bytesPerThread = BYTES_PER_THREAD,
): Promise<Map<number, ParsedLog>> {
  const { threads, files, cache } = context;
  // Only the calling thread can interrupt a pattern that backtracks.
  if (threads === undefined || plan.roles?.pattern !== undefined) return new Map();
  const pending = plan.logs.filter(({ key }) => key === undefined || cache?.has(key) !== true);
  const bytes = pending.reduce((sum, log) => sum + log.bytes, 0);
  const count = Math.min(threads.defaultCount, THREADS_MAX, pending.length, 1 + Math.floor(bytes / bytesPerThread));
  if (count < 2) return new Map();
  // The members of an archive are in the memory of this thread, and have no checksum.
  const identities = plan.logs.map(({ files: [first] }) =>
    files.read(first?.path ?? '', (file) => file.checksum && file.identity),
  );
  const task = { plan, identities, counters: new Int32Array(new SharedArrayBuffer(4 * (plan.logs.length + 2))) };
  const started = Array.from({ length: identities.some(Boolean) ? count - 1 : 0 }, () => threads.start());
  try {
    const replies = started.map((thread) => (thread.call(task) as Promise<Claimed>).catch((): Claimed => []));
    const own = parseClaimed(task, context, () => true);
    return new Map([...own, ...(await Promise.all(replies)).flat()]);
  } finally {
    await Promise.all(started.map((thread) => thread.close()));
    readClock(context.budget);
  }
}

type Claimed = readonly (readonly [source: number, parsed: ParsedLog])[];

/** The handler of a thread, which may be unable to open a file that the call has fetched. */
export function readInThread(task: ReadTask, context: LogContext): Claimed {
  return parseClaimed(task, context, (source) => {
    const { files } = task.plan.logs[source] ?? { files: [] };
    const opened = attempt(() => files.map(({ path }) => context.files.read(path, ({ identity }) => identity)));
    return opened.ok && task.identities[source] !== undefined && opened.value[0] === task.identities[source];
  });
}

function parseClaimed(
  { plan, counters }: ReadTask,
  context: LogContext,
  canRead: (source: number) => boolean,
): Claimed {
  const parser = new LogParser(plan, context);
  const [rowsAt, itemsAt] = [plan.logs.length, plan.logs.length + 1];
  return [...plan.logs.keys()].flatMap((source) => {
    const items = Atomics.load(counters, itemsAt);
    const isFull = items > ITEMS_MAX || Atomics.load(counters, rowsAt) > ROWS_MAX;
    if (
      isFull ||
      Atomics.load(counters, source) !== 0 ||
      !canRead(source) ||
      Atomics.exchange(counters, source, 1) !== 0
    )
      return [];
    const parsed = parser.parse(source, items);
    Atomics.add(counters, rowsAt, parsed.log.rows.until);
    Atomics.add(counters, itemsAt, parsed.items);
    return [[source, parsed] as const];
  });
}

/** Groups the ranked bursts into the rows of the digest. */
import { groupBy } from '../../../kernel/group-by.ts';
import { EDGE_MS, START_MS } from '../thresholds.ts';
import { UNDATED_MS } from '../timeline/log-times.ts';
import type { RankedBurst } from './rank-bursts.ts';

export interface DigestRow {
  readonly head: RankedBurst;
  /** The other messages that began with it, most relevant first. */
  readonly others: readonly RankedBurst[];
}

const ROWS_MAX = 30;
const TOGETHER_MS = 3000;
const PAUSES_MAX = 3;
/** A cause begins just before an outage, as one informational line may, or has begun earlier and lasts until then. */
const ONSET_BONUS = 2;

/** Returns the rows, most relevant first. `onsetsMs` are the beginnings of the worst outages. */
export function digestRows(bursts: readonly RankedBurst[], onsetsMs: readonly number[]): readonly DigestRow[] {
  const weightOf = ({ weight, fromMs, untilMs }: RankedBurst): number =>
    weight + (onsetsMs.some((onsetMs) => fromMs < onsetMs + EDGE_MS && untilMs > onsetMs - START_MS) ? ONSET_BONUS : 0);
  const listed = bursts.filter(({ isStartup, trend, isAlarming }) => !isStartup && (trend !== 'steady' || isAlarming));
  const changes = listed
    .filter(({ maintenance }) => maintenance === undefined)
    .sort((a, b) => weightOf(b) - weightOf(a));
  const planned = listed.filter(({ maintenance, trend }) => maintenance !== undefined && trend !== 'paused');
  const rows = [
    ...rowsOf(
      changes.filter(({ trend }) => trend !== 'paused'),
      ROWS_MAX,
    ),
    ...rowsOf(
      changes.filter(({ trend }) => trend === 'paused'),
      PAUSES_MAX,
    ),
    ...[...groupBy(planned, ({ maintenance }) => maintenance).values()].map(([head, ...others]) => ({
      head: head as RankedBurst,
      others,
    })),
  ];
  return rows.sort((a, b) => weightOf(b.head) - weightOf(a.head)).slice(0, ROWS_MAX);
}

/** Each row takes the messages that begin with its head. A message that recurs heads only one row. */
function rowsOf(bursts: readonly RankedBurst[], limit: number): readonly DigestRow[] {
  const rows: DigestRow[] = [];
  for (let [head, ...rest] = bursts; head !== undefined && rows.length < limit; [head, ...rest] = rest) {
    const { fromMs, message } = head;
    const isTogether = (other: RankedBurst): boolean =>
      fromMs !== UNDATED_MS && Math.abs(other.fromMs - fromMs) <= TOGETHER_MS;
    rows.push({ head, others: rest.filter(isTogether) });
    rest = rest.filter((other) => !isTogether(other) && other.message.text !== message.text);
  }
  return rows;
}

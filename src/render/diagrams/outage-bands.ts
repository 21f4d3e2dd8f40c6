/** Converts the outages of a simulation, a log or a server test to labelled bands, and selects the time around them. */
import { plural } from '../../kernel/format.ts';
import { formatSeconds, type Outage, type OutageTrigger } from '../../kernel/outage.ts';
import { oneLine } from './describe-event.ts';
import type { OutageBand } from './lanes/lane-diagram.ts';

export interface TimeRange {
  readonly fromMs: number;
  readonly untilMs: number;
}

/** The times are on the clock of the diagram. The label has only the fields of the record, such as its length. */
export interface DiagramOutage extends TimeRange, Omit<Outage, 'start_s'> {
  /** What the interval shows. Defaults to `writes`. */
  readonly kind?: keyof typeof KINDS;
}

const KINDS = {
  writes: { effect: 'Writes stop', legend: 'write outage' },
  synchronous_writes: { effect: 'Synchronous writes stop', legend: 'write outage' },
  requests: { effect: 'Requests fail', legend: 'outage' },
  failover: { effect: 'Failover', legend: 'failover in this run' },
} as const;

const TRIGGERS: Readonly<Record<OutageTrigger, string>> = {
  crash: 'crashes',
  pause: 'pauses',
  partition: 'is partitioned',
  cut_link: 'loses a link',
  rejoin: 'rejoins',
  restart_all: 'restart',
  empty_restart: 'restarts empty',
  coordinator_lost: 'loses its coordinator',
};

const NAME_LENGTH_MAX = 24;

export function outageBands(outages: readonly DiagramOutage[], xOf: (ms: number) => number): OutageBand[] {
  return outages.map((outage) => {
    const labels = labelsOf(outage);
    const { legend } = KINDS[outage.kind ?? 'writes'];
    return { fromPx: xOf(outage.fromMs), toPx: xOf(outage.untilMs), labels, legend, hover: () => labels[0] ?? '' };
  });
}

function labelsOf(outage: DiagramOutage): string[] {
  const { kind = 'writes', trigger, ongoing, lost_writes: lost } = outage;
  const [node, before, after] = [outage.node, outage.leader_before, outage.leader_after].map(
    (name) => name && oneLine(name, NAME_LENGTH_MAX),
  );
  const length = describeLength(outage);
  const duration = length && `${kind === 'failover' ? ' takes' : ' for'} ${length}`;
  const effect = `${KINDS[kind].effect}${duration}${ongoing ? ' until the end' : ''}`;
  const subject = trigger === 'restart_all' ? 'all nodes' : node;
  const hasTakeover = after !== undefined && after !== before;
  const takeover =
    hasTakeover && `${after} takes over${before === undefined || before === node ? '' : ` from ${before}`}`;
  const loss = lost && (lost === 'possible' ? 'writes may be lost' : `${plural(lost, 'write')} lost`);
  const clauses = [
    [trigger && subject && `${subject} ${TRIGGERS[trigger]}`, takeover, loss],
    [hasTakeover && (before === undefined ? takeover : `${before} → ${after}`)],
    [],
  ].map((parts) => parts.filter(Boolean).join(', '));
  const labels = clauses.map((clause) => (clause === '' ? effect : `${effect}: ${clause}`));
  return [...new Set([...labels, length || (kind === 'failover' ? 'failover' : 'outage')])];
}

function describeLength({ length_s: length, min_length_s: min, max_length_s: max }: DiagramOutage): string {
  if (length !== undefined) return formatSeconds(length);
  if (min !== undefined) return `at least ${formatSeconds(min)}`;
  return max === undefined ? '' : `at most ${formatSeconds(max)}`;
}

/** The worst outage keeps at least this share of the range, so that its leaders can be told apart. */
const WORST_SHARE_MIN = 0.02;

/** The range of the worst outage, and of as many others as leave it visible. Undefined without outages. */
export function rangeOfOutages([worst, ...others]: readonly TimeRange[]): TimeRange | undefined {
  if (worst === undefined) return undefined;
  const lengthMaxMs = (worst.untilMs - worst.fromMs) / WORST_SHARE_MIN;
  return others.reduce(
    (range, { fromMs, untilMs }) => {
      const wider = { fromMs: Math.min(range.fromMs, fromMs), untilMs: Math.max(range.untilMs, untilMs) };
      return wider.untilMs - wider.fromMs > lengthMaxMs ? range : wider;
    },
    { fromMs: worst.fromMs, untilMs: worst.untilMs },
  );
}

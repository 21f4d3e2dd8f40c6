/** Words the error that is linked to the failures, or else the largest, and the changes of state just before. */

import type { ErrorGroup, LoggedChange } from '../../src/engines/logs/measure/errors.ts';
import type { StateHistory } from '../../src/engines/logs/measure/state-histories.ts';
import { isFailedExit } from '../../src/engines/logs/measure/state-histories.ts';
import type { CitedLine } from '../../src/engines/logs/model/event.ts';
import { ONE_INCIDENT_MS } from '../../src/engines/logs/model/thresholds.ts';
import { around } from '../../src/engines/logs/model/time-index.ts';
import { isJustBefore } from '../../src/engines/logs/report/digest.ts';
import { LINK_MS } from '../../src/engines/logs/report/linked-error.ts';
import type { Interpretation } from '../../src/engines/logs/report/report.ts';
import type { StateChangeKind } from '../../src/engines/logs/syntax/state-changes.ts';
import { formatThousands } from '../../src/kernel/format-time.ts';
import type { Text } from '../../src/kernel/text.ts';
import { text } from '../../src/kernel/text.ts';
import { formatShare, nameIn } from './change-report.ts';
import type { Quotes } from './excerpts.ts';
import { quoteLine } from './excerpts.ts';
import { describePeriod, describeTimes, formatShortTime } from './times.ts';

export interface QuotedError {
  readonly sentence: Text;
  readonly line: CitedLine;
  /** Undefined for an error that lasts throughout the logs. */
  readonly onsetMs: number | undefined;
}

export function linkedError(
  { digest: { requests, linked }, signals }: Interpretation,
  quotes: Quotes,
): QuotedError | undefined {
  const [failures] = requests.filter(({ trend }) => trend === 'failed');
  const { firstError } = failures?.worst ?? {};
  // Spans show the first failure better, because some services may log no trace ids.
  if (firstError !== undefined && signals?.impact?.firstFailure === undefined) {
    const sentence = text`In ${formatShare(firstError)} ${failures?.basis?.count === 'estimate' ? 'sampled ' : ''}traces, the first error is ${quoteLine(firstError.line, quotes)}.`;
    return { sentence, line: firstError.line, onsetMs: firstError.line.timeMs };
  }
  if (linked?.near === undefined) return undefined;
  const { group, near, of, history } = linked;
  if (history !== undefined && [...group.templates].every(({ change }) => change !== undefined)) {
    const failure = text`${nameIn(history.subject || history.service)} ended with this ${NOUNS[group.level]} ${timesText(group)}: ${quoteLine(group.line, quotes)}.`;
    return { sentence: failure, line: group.line, onsetMs: group.fromMs };
  }
  const request = failures?.basis?.count === 'estimate' ? 'sampled failed request' : 'failed request';
  const noun = history === undefined ? request : 'abnormal exit';
  const share = of === 1 ? `The ${noun}` : `${formatShare({ count: near, of })} ${noun}s`;
  const whose = history === undefined ? '' : ` of ${nameIn(history.subject || history.service)}`;
  const sentence = text`${share}${whose} ${near === 1 ? 'is' : 'are'} within ${LINK_MS / 1000} s of one ${NOUNS[group.level]} of ${nameIn(group.service)}, logged ${timesText(group)}${variantsOf(group)}: ${quoteLine(group.line, quotes)}.`;
  return { sentence, line: group.line, onsetMs: group.fromMs };
}

const NOUNS = { error: 'error', exception: 'exception', warn: 'warning', failure: 'message of failure' } as const;

export function largestError(
  { digest: { largest: group }, incident, measurements }: Interpretation,
  quotes: Quotes,
): QuotedError | undefined {
  if (group === undefined) return undefined;
  const source = group.isOnSomeNodes && group.nodes.length === 1 ? incident.names.names[group.line.node] : undefined;
  const when = `${timesText(group)} ${describeTimes({ ...group, isOngoing: false }, incident)}`;
  // A crash has no time of its own, and continues the last record before it.
  const bound = group.level === 'exception' && group.count === 1 ? when.replace(' at ', ' at or after ') : when;
  // A request counts by its status, also if its line is a warning.
  const grouped = measurements.groups.reduce((sum, { level, total }) => sum + (level === 'warn' ? total : 0), 0);
  const apart =
    group.level === 'warn' && measurements.warnings - grouped > group.total
      ? 'Apart from requests and changes of state, the'
      : 'The';
  const sentence = text`${apart} largest ${NOUNS[group.level]} is in ${nameIn(source ?? group.service)}, ${bound}${variantsOf(group)}: ${quoteLine(group.line, quotes)}.`;
  return { sentence, line: group.line, onsetMs: group.trend === 'new' ? group.fromMs : undefined };
}

/** One exception may have several messages, and the quotation has only the first. */
function variantsOf({ hasException, templates, variants }: ErrorGroup): string {
  if (variants > 1) return `, in ${formatThousands(variants)} variants`;
  const messages = new Set([...templates].map(({ text: own }) => own)).size;
  return hasException && messages > 1 ? `, in ${messages} messages with one exception` : '';
}

/** Fewer records of a sample give no estimate. */
const SAMPLED_MIN = 5;

function timesText({ count, total }: ErrorGroup): string {
  if (total > count && count < SAMPLED_MIN) return `${count === 1 ? 'once' : `${count} times`} in the sample`;
  return total === 1 ? 'once' : `${total > count ? 'about ' : ''}${formatThousands(total)} times`;
}

const VERBS: Readonly<Record<StateChangeKind, string>> = {
  starting: 'began to start',
  started: 'started',
  restarted: 'was restarted',
  stopped: 'was told to stop',
  exited: 'exited',
  killed: 'was killed',
  waiting: 'could not start',
  up: 'was marked up',
  down: 'was marked down',
  elected: 'became the leader',
  'stepped down': 'stepped down',
  fenced: 'was fenced',
  joined: 'joined',
  left: 'left',
  'schema changed': 'changed',
};

interface Fact {
  readonly line: CitedLine;
  readonly clause: string;
  readonly sequel?: string;
  readonly isDisruptive: boolean;
}

const FACTS_MAX = 2;
const RELATED_MS = 86_400_000;

/** If nothing changed just before the onset, the worst change of state stands alone. Neither is called a cause. */
export function describeStateChanges(
  { digest: { rows }, incident, measurements: { table } }: Interpretation,
  onsetMs: number | undefined,
  quotes: Quotes,
): string[] {
  const nameOf = ({ node }: CitedLine): string => nameIn(incident.names.names[node] ?? '');
  const factOf = (change: LoggedChange, { isDisruptive, changes }: StateHistory): Fact => {
    const { kind, subject, detail, line, service } = change;
    // A host's journal has the lines of many programs.
    const name = table.serviceNameOf(line.node) === service ? nameOf(line) : nameIn(service);
    const own =
      kind === 'schema changed' ? `the schema of ${name}` : kind === 'joined' || kind === 'left' ? 'a member' : name;
    const suffix = detail === '' ? '' : kind === 'exited' ? ` with code ${detail}` : ` (${nameIn(detail)})`;
    const exits = isFailedExit(change) ? changes.filter((each) => each.kind === kind && each.detail === detail) : [];
    const lastMs = exits.at(-1)?.line.timeMs ?? line.timeMs;
    return {
      line,
      isDisruptive,
      clause: `${nameIn(subject) || own} ${kind === 'exited' && !detail ? 'failed' : VERBS[kind]}${suffix}`,
      sequel:
        lastMs > line.timeMs
          ? ` The last of ${formatThousands(exits.length)} such exits is at ${formatShortTime(lastMs, incident)} UTC.`
          : '',
    };
  };
  // Logs often begin with the start of their processes.
  const isBefore = ({ line, kind }: Pick<LoggedChange, 'line'> & { readonly kind?: string }): boolean =>
    isJustBefore(line.timeMs, onsetMs ?? Number.NaN) &&
    !(kind?.startsWith('start') && line.timeMs - (incident.fromMs ?? 0) < ONE_INCIDENT_MS);
  const facts = rows.flatMap((row): Fact[] => {
    if (row.kind === 'state') {
      const { changes, worst } = row.history;
      const last = changes.findLast((each) => each.kind === worst.kind && isBefore(each)) ?? changes.findLast(isBefore);
      return last === undefined ? [] : [factOf(last, row.history)];
    }
    if (row.kind !== 'change' || !isBefore(row.change)) return [];
    const { trend, service, version, line } = row.change;
    if (version !== undefined)
      return [{ line, isDisruptive: true, clause: `${nameIn(service)} started version ${nameIn(version)}` }];
    // The start of the new version already says that a replica was replaced.
    const isDeployment = rows.some(
      (each) => each.kind === 'change' && each.change.service === service && each.change.version !== undefined,
    );
    if (row.change.isReplacement === true && isDeployment) return [];
    const clause = trend === 'ended' ? `the log of ${nameOf(line)} ended` : `${nameOf(line)} fell silent`;
    return trend === 'ended' || trend === 'silent' ? [{ line, isDisruptive: false, clause }] : [];
  });
  const nearest = facts
    .sort((a, b) => Number(b.isDisruptive) - Number(a.isDisruptive) || b.line.timeMs - a.line.timeMs)
    .slice(0, FACTS_MAX);
  const distanceOf = ({ worst }: StateHistory): number => Math.abs(worst.line.timeMs - (onsetMs ?? 0));
  const disruptions = rows.flatMap((row) =>
    row.kind === 'state' && row.history.isDisruptive && !row.history.worst.kind.startsWith('start')
      ? [row.history]
      : [],
  );
  const [worst] = disruptions
    .filter((each) => onsetMs === undefined || distanceOf(each) < RELATED_MS)
    .filter(({ trend }, _, [first]) => trend === first?.trend)
    .sort((a, b) => distanceOf(a) - distanceOf(b));
  const chosen =
    nearest.some(({ isDisruptive }) => isDisruptive) || worst === undefined
      ? nearest
      : [...nearest.slice(0, 1), factOf(worst.worst, worst)];
  const [silence] = rows.flatMap((row) => (row.kind === 'change' && row.change.trend === 'silent' ? [row.change] : []));
  if (chosen.length === 0 && silence !== undefined)
    return [`${describePeriod(silence, incident)}, ${nameOf(silence.line)} logged nothing.`];
  return chosen
    .sort((a, b) => a.line.timeMs - b.line.timeMs)
    .map(
      ({ line, clause, sequel = '' }) =>
        `${describePeriod({ ...around(line.timeMs, 0), isOngoing: false }, incident)}, ${clause} (${quotes.placeOf(line)}).${sequel}`,
    );
}

/** Finds the error that a measurement links to the failed requests, or to the exits of a process. */

import type { ErrorGroup } from '../measure/errors.ts';
import { byLevelAndCount } from '../measure/errors.ts';
import type { SortedLines } from '../measure/sorted-lines.ts';
import { countBefore } from '../measure/sorted-lines.ts';
import type { StateHistory } from '../measure/state-histories.ts';
import { isFailedExit } from '../measure/state-histories.ts';
import { UNDATED_MS } from '../table/timeline/log-times.ts';
import type { RequestTotal } from './request-totals.ts';

export interface LinkedError {
  readonly group: ErrorGroup;
  /** Set if the failures are the exits of this process. */
  readonly history?: StateHistory;
  readonly of: number;
  /** The failures that have one of its records within `LINK_MS`. Undefined if their traces link it instead. */
  readonly near?: number;
}

export const LINK_MS = 2000;
const LINKED_SHARE_MIN = 0.5;

/** Without traces, most failures must be near the error, and most of its records near a failure. */
export function linkError(failures: RequestTotal, groups: readonly ErrorGroup[]): LinkedError | undefined {
  const { firstError } = failures.worst;
  const traced = groups.filter(
    ({ templates, nodes, fromMs, untilMs }) =>
      firstError !== undefined &&
      nodes.includes(firstError.line.node) &&
      fromMs <= firstError.line.timeMs &&
      firstError.line.timeMs <= untilMs &&
      [...templates].some(({ message }) => message === firstError.message),
  );
  if (traced.length > 0) return { group: traced.reduce((a, b) => (b.count > a.count ? b : a)), of: failures.count };
  return linkByTime(
    failures.hits,
    failures.service,
    groups.filter(({ level }) => level !== 'failure'),
    failures.count / failures.hits.count,
  );
}

/** A supervisor only repeats that the process failed. */
export function linkExits(history: StateHistory, groups: readonly ErrorGroup[]): LinkedError | undefined {
  const { changes, service, subject } = history;
  const times = changes
    .filter(isFailedExit)
    .map(({ line }) => line.timeMs)
    .filter((ms) => ms !== UNDATED_MS);
  const candidates = groups.filter(
    (group) =>
      (subject === '' ? group.service === service : group.service !== service) &&
      [...group.templates].every(
        ({ change, message }) => (change === undefined && !message?.types.has('process_started')) || group.hasException,
      ),
  );
  const linked = linkByTime(
    { count: times.length, timeAt: (at) => times[at] as number },
    subject || service,
    candidates,
  );
  // The last words of a process only announce its end if it has a far larger error.
  const isOutweighed = ({ group }: LinkedError): boolean =>
    groups.some(
      ({ level, service: own, count }) => level === 'error' && own === group.service && count > 4 * group.count,
    );
  return linked && !isOutweighed(linked) ? { ...linked, history } : undefined;
}

function linkByTime(
  failures: Omit<SortedLines, 'lineAt'>,
  service: string,
  groups: readonly ErrorGroup[],
  weight = 1,
): LinkedError | undefined {
  const isOwn = (group: ErrorGroup): number => Number(group.service === service);
  const [best] = groups
    .filter((group) => countNear(group, failures) >= LINKED_SHARE_MIN * group.count)
    .map((group) => ({ group, near: countNear(failures, group), of: failures.count }))
    .filter(({ near, of }) => near >= LINKED_SHARE_MIN * of)
    // The error of another service may only coincide, unless it is about as frequent as the failures.
    .filter(({ group, near }) => isOwn(group) || Math.abs(Math.log2(group.total / (near * weight))) <= 2)
    .sort(
      (a, b) =>
        Number(a.group.level === 'failure') - Number(b.group.level === 'failure') ||
        isOwn(b.group) - isOwn(a.group) ||
        b.near - a.near ||
        byLevelAndCount(a.group, b.group),
    );
  return best;
}

/** Counts the lines that have one of the others within `LINK_MS`. It searches for each line of the shorter list. */
function countNear(lines: Omit<SortedLines, 'lineAt'>, others: Omit<SortedLines, 'lineAt'>): number {
  let [near, counted] = [0, 0];
  if (lines.count <= others.count) {
    for (let at = 0; at < lines.count; at++)
      near += Number(
        countBefore(others, lines.timeAt(at) + LINK_MS + 1) > countBefore(others, lines.timeAt(at) - LINK_MS),
      );
    return near;
  }
  for (let at = 0; at < others.count; at++) {
    const until = countBefore(lines, others.timeAt(at) + LINK_MS + 1);
    near += until - Math.max(counted, countBefore(lines, others.timeAt(at) - LINK_MS));
    counted = until;
  }
  return near;
}

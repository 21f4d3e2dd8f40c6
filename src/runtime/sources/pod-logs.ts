/**
 * The logs that the kubelets still have, as `kubectl logs --prefix --timestamps` prints them. The API has no end time and
 * cuts the newest lines, so a log above its share is read again from a later start.
 */

import { plural } from '../../kernel/format.ts';
import { TRUNCATED_LOG, type Window } from '../../kernel/telemetry.ts';
import type { Connection } from './connection.ts';
import { asStoreError, clockOf, earlyEndOf, isoOf, type Job, StoreError, someOf } from './store.ts';

interface ContainerState {
  readonly running?: { readonly startedAt?: string };
  readonly terminated?: { readonly startedAt?: string | null; readonly finishedAt?: string | null };
}

interface ContainerStatus {
  readonly name: string;
  readonly ready?: boolean;
  readonly restartCount?: number;
  readonly state?: ContainerState;
  readonly lastState?: ContainerState;
}

export interface Pod {
  readonly metadata: { readonly name: string };
  readonly spec: { readonly nodeName?: string };
  readonly status?: Partial<Record<'containerStatuses' | 'initContainerStatuses', readonly ContainerStatus[]>>;
}

/** One run of a container. */
interface Run {
  readonly pod: string;
  readonly container: string;
  readonly previous: boolean;
  readonly startMs: number;
  readonly isRunning: boolean;
  readonly isTroubled: boolean;
}

interface Log {
  readonly run: Run;
  readonly lines: readonly string[];
  /** The limit ended it before the end of the period. */
  readonly isCut: boolean;
  readonly beginsLate?: boolean;
}

const RUNS_MAX = 300;
/** The share of the budget for the first reading of all logs. */
const FIRST_SHARE = 0.3;
const QUIET_MS = 60_000;

const timeOf = (line = ''): number => Date.parse(line.slice(0, line.indexOf(' ')));

export async function fetchPodLogs(http: Connection, podsPath: string, pods: readonly Pod[], job: Job): Promise<void> {
  const { period } = job;
  const all = pods.flatMap((pod) => runsOf(pod, period)).sort((a, b) => Number(b.isTroubled) - Number(a.isTroubled));
  const runs = all.slice(0, RUNS_MAX);
  const problems = new Map<Run, string>(all.slice(RUNS_MAX).map((run) => [run, `above the limit of ${RUNS_MAX}`]));
  const read = async (run: Run, fromMs: number | undefined, limitBytes: number): Promise<Log> => {
    const { pod, container, previous } = run;
    const sinceTime = fromMs === undefined ? undefined : isoOf(fromMs).replace(/\.\d+/, '');
    const query = { container, previous, sinceTime, timestamps: true, limitBytes };
    const text = await http.request(`${podsPath}/${encodeURIComponent(pod)}/log`, { query, read: (body) => body });
    const isFull = Buffer.byteLength(text) >= limitBytes;
    const lines = text
      .split('\n')
      .slice(0, isFull && fromMs !== undefined ? -1 : undefined)
      .filter(Boolean);
    // The kubelet reports a log that it has lost with the status 200.
    const error = isFull ? undefined : lines.slice(-1).find((line) => Number.isNaN(timeOf(line)));
    if (error !== undefined) throw new StoreError(`the kubelet says ${http.quote(error)}`, 'Use a log store.');
    const kept = lines.filter((line) => !(timeOf(line) >= period.untilMs));
    return { run, lines: kept, isCut: isFull && kept.length === lines.length };
  };
  const orSkipped = (run: Run, log: Promise<Log>, earlier: Log[] = []): Promise<Log[]> =>
    log.then(
      (each) => [each],
      (error: unknown) => {
        const { status, message } = asStoreError(error);
        problems.set(run, status === 403 ? 'HTTP 403' : message);
        return earlier;
      },
    );

  const firstBytes = Math.max(1, Math.floor((FIRST_SHARE * http.bytesLeft) / runs.length));
  const first = (await Promise.all(runs.map((run) => orSkipped(run, read(run, period.fromMs, firstBytes))))).flat();
  const secondBytes = Math.max(1, Math.floor((0.95 * http.bytesLeft) / first.filter(({ isCut }) => isCut).length));
  const complete = async (log: Log): Promise<Log> => {
    const { run, lines, isCut } = log;
    const firstMs = timeOf(lines[0]);
    const fromMs = isCut ? period.untilMs - (0.7 * secondBytes * (timeOf(lines.at(-1)) - firstMs)) / firstBytes : 0;
    if (fromMs > firstMs)
      return { ...(await read(run, Math.min(fromMs, period.untilMs - 1000), secondBytes)), beginsLate: true };
    // The API serves only the newest file. A container is rarely quiet for its whole first minute.
    const mayBeRotated = firstMs > Math.max(period.fromMs, run.startMs) + QUIET_MS;
    if (mayBeRotated && timeOf((await read(run, undefined, 64)).lines[0]) >= firstMs) {
      problems.set(run, 'their start, which the kubelet has probably rotated away');
      return { ...(isCut ? await read(run, period.fromMs, secondBytes) : log), beginsLate: true };
    }
    return isCut ? read(run, period.fromMs, secondBytes) : log;
  };
  const logs = (await Promise.all(first.map((log) => orSkipped(log.run, complete(log), [log])))).flat();

  // The API server hides that the connection to a kubelet has broken. Within the period, the report shows such an end.
  for (const { run, lines, isCut } of logs)
    if (run.isRunning && !isCut && (earlyEndOf(period, lines.map(timeOf)) ?? period.sinceMs) < period.sinceMs)
      problems.set(run, 'a steady log ends before the period');
  const isPartial = ({ isCut, beginsLate }: Log): boolean => isCut || beginsLate === true;
  const nameOf = ({ pod, container }: Run): string => `${pod}/${container}`;
  const partial = new Set(logs.filter(isPartial).map(({ run }) => nameOf(run)));
  for (const [isTruncated, own] of Map.groupBy(logs, ({ run }) => partial.has(nameOf(run)))) {
    const lines = own.flatMap(({ run, lines: all }) => all.map((line) => `[pod/${nameOf(run)}] ${line}`));
    await job.write((base) => `${base}${isTruncated ? TRUNCATED_LOG : '.log'}`, lines, [lines.length, 'line']);
  }
  const above = logs.filter((log) => isPartial(log) && !problems.has(log.run));
  const spans = above.map(({ run, lines }) =>
    lines.length === 0
      ? run.pod
      : `${run.pod} outside ${clockOf(timeOf(lines[0]))} to ${clockOf(timeOf(lines.at(-1)))}`,
  );
  if (above.length > 0) job.gap(`parts of ${plural(above.length, 'pod log')}, ${someOf(spans, 2)} (above the budget)`);
  for (const [reason, failed] of Map.groupBy(problems, ([, each]) => each)
    .entries()
    .take(3))
    job.gap(
      `${plural(failed.length, 'pod log')}, ${someOf(
        failed.map(([run]) => run.pod),
        2,
      )} (${reason})`,
    );
  if (pods.some(({ status }) => status?.containerStatuses?.some(({ restartCount = 0 }) => restartCount > 1)))
    job.note('It has the logs of only the last two runs of a container.');
}

/** A container that waits has only its previous run, which the API also returns as the current one. */
function runsOf({ metadata, status }: Pod, { fromMs, untilMs }: Window): Run[] {
  return [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])].flatMap(
    ({ name, ready, restartCount = 0, state, lastState }) =>
      [lastState, state].flatMap(({ running, terminated } = {}, at) => {
        const startMs = Date.parse((running ?? terminated)?.startedAt ?? '');
        const isOutside = startMs >= untilMs || Date.parse(terminated?.finishedAt ?? '') < fromMs;
        if ((running ?? terminated) === undefined || isOutside) return [];
        return [
          {
            pod: metadata.name,
            container: name,
            previous: at === 0,
            startMs,
            isRunning: running !== undefined,
            isTroubled: !ready || restartCount > 0,
          },
        ];
      }),
  );
}

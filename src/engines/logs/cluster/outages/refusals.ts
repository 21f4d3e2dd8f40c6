/** Finds the outages in which the servers kept running: failed requests, a run of errors, or an alarm that blocks writes. */

import type { Change } from '../../measure/change.ts';
import type { Measurements } from '../../measure/measure.ts';
import { countWhile } from '../../model/binary-search.ts';
import { type CitedLine, type EventDetails, lastRepeatMs } from '../../model/event.ts';
import { DETECTION_MS, EDGE_MS, ONE_INCIDENT_MS, OUTAGE_GAP_MS } from '../../model/thresholds.ts';
import { ANY, around, indexSpans, type Span, widened } from '../../model/time-index.ts';
import { hostOf, type IncidentEvent } from '../../table/timeline/incident.ts';
import type { Situation } from '../detectors/finding.ts';
import type { RankedBurst } from '../rank-bursts.ts';
import { type LoggedOutage, startOf } from './outage.ts';

interface Run extends Span {
  readonly basis: LoggedOutage['basis'];
  readonly line: CitedLine;
  /** Undefined if the run lasts to the end of the logs. */
  readonly end: CitedLine | undefined;
  readonly nodes: readonly number[];
  readonly requests?: Change;
}

/** Returns the failovers and the runs, of which those that overlap are joined. */
export function withRefusals(
  failovers: readonly LoggedOutage[],
  situation: Situation,
  measurements: Measurements,
): readonly LoggedOutage[] {
  const { bursts, events, faults, meter } = situation;
  // The errors of an unknown program may be those of a client or a job, which refuses nobody.
  const servers = new Set(events.map(({ node }) => hostOf(node, situation)));
  const refusals = bursts.filter(({ isRefusal, node }) => isRefusal && servers.has(hostOf(node, situation)));
  const runs = [
    ...measurements.changes
      .filter((change) => isOutage(change) && !spansBreak(change, measurements))
      .map(runOfRequests),
    ...refusals.filter((burst) => !isContradicted(burst, measurements)).map(runOfErrors),
    ...alarmRuns(situation),
  ].sort((a, b) => a.fromMs - b.fromMs);
  const downtimes = indexSpans(faults, ({ node }) => hostOf(node, situation), meter);
  const spans = failovers.map((outage) => ({ fromMs: startOf(outage), untilMs: outage.untilMs, outage }));
  const known = indexSpans(spans, () => ANY, meter);
  const outages = new Set(failovers);
  for (const run of joinRuns(runs)) {
    const { fromMs, untilMs, nodes } = run;
    const isSymptom = (fault: Span): boolean =>
      fault.fromMs <= fromMs + EDGE_MS && untilMs <= fault.untilMs + DETECTION_MS;
    const hosts = nodes.map((node) => hostOf(node, situation));
    const isLeader = (leader = -1): boolean => hosts.includes(hostOf(leader, situation));
    const failover = known.find(
      ANY,
      widened(run, EDGE_MS),
      (span) => span.fromMs > fromMs + EDGE_MS && isLeader(span.outage.leaderBefore),
    )?.outage;
    if (failover !== undefined && outages.delete(failover)) {
      const { end, untilMs: resumedMs, leaderBefore, leaderAfter, loss, system } = failover;
      const ending = leaderAfter === leaderBefore && untilMs > resumedMs ? {} : { end, untilMs: resumedMs };
      outages.add({
        ...outageOf(run, situation),
        ...ending,
        leaderBefore,
        leaderAfter,
        loss,
        system,
        scope: 'cluster',
      });
    } else if (
      !known.has(ANY, around(fromMs, EDGE_MS), (span) => isSymptom(span) || !isLeader(span.outage.leaderAfter))
    ) {
      const outage = outageOf(run, situation);
      // A member that is cut off or restarting refuses its clients, which then use the others.
      const isExcused = hosts.every((host) => downtimes.has(host, widened(run, DETECTION_MS), isSymptom));
      const isFollower = outage.scope === 'node' && outage.leaderBefore !== undefined;
      if ((!isExcused || run.requests !== undefined) && (run.basis === 'refusals' || !isFollower)) outages.add(outage);
    }
  }
  return [...outages].sort((a, b) => startOf(a) - startOf(b));
}

function runOfErrors(burst: RankedBurst): Run {
  const { fromMs, untilMs, nodes, last, isOngoing } = burst;
  return { basis: 'refusals', fromMs, untilMs, nodes, line: burst, end: isOngoing ? undefined : last };
}

function runOfRequests(requests: Change): Run {
  const { fromMs, untilMs, nodes, line, last, isOngoing } = requests;
  return { basis: 'refusals', fromMs, untilMs, nodes, line, end: isOngoing ? undefined : last, requests };
}

/** Most requests may also fail throughout, which is no change. One client that is rejected is no outage. */
function isOutage({ trend, isSignificant, count, of, basis, fromMs, untilMs }: Change): boolean {
  const isMajority = basis?.of !== 'minimum' && 2 * count > of && count >= FAILURES_MIN;
  return trend === 'failed' && untilMs - fromMs >= EDGE_MS && (isSignificant || isMajority);
}

const FAILURES_MIN = 5;
const BREAK_MIN_MS = 30 * ONE_INCIDENT_MS;

/** A period with a long gap between its failures, such as a night without traffic, shows no length of an outage. */
function spansBreak({ service, fromMs, untilMs }: Change, { table, requests }: Measurements): boolean {
  const { failed = [] } = requests.services.find((each) => table.services[each.service] === service)?.hits ?? {};
  return failed.some(
    (ms, at) => ms >= fromMs && (failed[at + 1] ?? ms) <= untilMs && (failed[at + 1] ?? ms) - ms > BREAK_MIN_MS,
  );
}

/** If a service logs its requests, they decide whether its errors made an outage. */
function isContradicted({ node, fromMs, untilMs, count }: RankedBurst, { table, requests }: Measurements): boolean {
  const { times, hits } = requests.services.find(({ service }) => service === table.serviceOfNode[node]) ?? {};
  const within = (sorted: Float64Array): number =>
    countWhile(sorted, (ms) => ms <= untilMs + EDGE_MS) - countWhile(sorted, (ms) => ms < fromMs - EDGE_MS);
  if (times === undefined || hits === undefined) return false;
  return 2 * within(times) > count && 2 * (within(hits.failed) + within(hits.rejected)) < count;
}

/** An alarm lasts until it is cleared. Without such a message, it lasts as long as it repeats. */
function alarmRuns({ events }: Situation): readonly Run[] {
  // A disk that is nearly full blocks writes only if its product says so.
  const blocks = ({ explanation, kind }: EventDetails): boolean =>
    explanation ? !explanation.isAmbiguous : kind !== 'disk';
  const alarms = events.filter(
    ({ type, details }) => type === 'alarm_cleared' || (type === 'alarm_raised' && blocks(details)),
  );
  return [...Map.groupBy(alarms, ({ about, details }) => `${about} ${details.kind}`).values()].flatMap((same) => {
    const isCleared = same.some(({ type }) => type === 'alarm_cleared');
    const series: IncidentEvent[][] = [];
    for (const event of same) {
      const last = series.at(-1)?.at(-1);
      const isOpen = last?.type === 'alarm_raised' && (isCleared || event.timeMs - lastRepeatMs(last) <= OUTAGE_GAP_MS);
      if (isOpen) series.at(-1)?.push(event);
      else if (event.type === 'alarm_raised') series.push([event]);
    }
    return series.flatMap((all): Run[] => {
      const [line, last] = [all[0], all.at(-1)] as [IncidentEvent, IncidentEvent];
      const nodes = [...new Set([line.about, ...all.map(({ node }) => node)])];
      const run = { fromMs: line.timeMs, untilMs: lastRepeatMs(last), nodes, line };
      const end = { ...last, line: last.lastLine ?? last.line };
      return run.untilMs - run.fromMs < EDGE_MS ? [] : [{ ...run, basis: 'alarm', end }];
    });
  });
}

/** Counted requests are the strongest evidence, and then errors. So they give the basis of the runs that they overlap. */
function joinRuns(runs: readonly Run[]): readonly Run[] {
  const strengthOf = ({ basis, requests }: Run): number =>
    (requests?.score ?? -1) + (basis === 'alarm' ? 0 : 1) + Number(requests !== undefined);
  const joined: Run[] = [];
  for (const run of runs) {
    const last = joined.at(-1);
    if (last === undefined || run.fromMs > last.untilMs + EDGE_MS) joined.push(run);
    else {
      const main = strengthOf(run) > strengthOf(last) ? run : last;
      const { untilMs, end } = run.untilMs > last.untilMs ? run : last;
      const nodes = [...new Set([...main.nodes, ...(run.basis === last.basis ? run.nodes : [])])];
      joined[joined.length - 1] =
        main.requests === undefined ? { ...main, fromMs: last.fromMs, untilMs, end, nodes } : main;
    }
  }
  return joined;
}

function outageOf({ basis, fromMs, untilMs, nodes, line, end, requests }: Run, situation: Situation): LoggedOutage {
  const { leaderships, writers, meter } = situation;
  meter(leaderships.length);
  const hosts = new Set(nodes.map((node) => hostOf(node, situation)));
  const isSameSystem = ({ system }: IncidentEvent): boolean =>
    writers.some(({ host, writer }) => hosts.has(host) && writer.systems.has(system));
  const leaders = leaderships
    .filter((each) => each.fromMs <= fromMs && fromMs <= each.untilMs && isSameSystem(each.event))
    .map(({ leader }) => leader);
  const own = leaders.find((leader) => hosts.has(hostOf(leader, situation)));
  const leader = own ?? leaders[0];
  const isEverywhere = writers.length > 1 && writers.every(({ host }) => hosts.has(host));
  const scope = own !== undefined || isEverywhere ? 'cluster' : 'node';
  const times = { estimatedMs: fromMs, latestMs: fromMs, untilMs };
  return {
    ...times,
    requests,
    basis,
    scope,
    line,
    end,
    nodes,
    node: own ?? nodes[0],
    leaderBefore: leader,
    leaderAfter: leader,
  };
}

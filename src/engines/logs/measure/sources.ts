import { DETECTION_MS, ONE_INCIDENT_MS } from '../model/thresholds.ts';
import type { RecordTable } from '../table/record-table.ts';
import { type Incident, spanOfLogs } from '../table/timeline/incident.ts';
import type { Change } from './change.ts';
import { compare, quantile } from './compare.ts';

/** Returns the version that the node had last logged by this time. */
export function versionAt({ writers }: Incident, node: number, timeMs: number): string | undefined {
  const { writer, firstMs = 0 } = writers[node] ?? {};
  return writer?.versions.findLast(({ afterMs }) => firstMs + afterMs <= timeMs)?.version;
}

const LIFETIME_SHARE_MIN = 0.1;

/** The cluster diagnosis knows more about the starts and ends of known products. */
export function findSourceChanges(table: RecordTable): readonly Change[] {
  const { writers } = table.incident;
  if (writers.length < 2) return [];
  // One source with a long history, or in another time zone, must not make all others late or early.
  const fromMs =
    quantile(
      writers.flatMap(({ firstMs }) => firstMs ?? []),
      0.24,
    ) ?? 0;
  const untilMs =
    quantile(
      writers.flatMap(({ lastMs }) => lastMs ?? []),
      0.75,
    ) ?? 0;
  const activities = table.activities.map(({ first, last, seconds, beginsWithError }, node) => ({
    node,
    first,
    last,
    seconds,
    beginsWithError,
  }));
  const unknown = activities.filter(({ node, first }) => first >= 0 && writers[node]?.writer.systems.size === 0);
  return [...Map.groupBy(unknown, ({ node }) => table.serviceNameOf(node))].flatMap(([service, own]) => {
    const span = spanOfLogs(own.flatMap(({ node }) => writers[node] ?? []));
    const changes = own.flatMap((activity): Change[] => {
      const { node } = activity;
      const { firstMs = 0, lastMs = 0 } = writers[node] ?? {};
      const active = { count: activity.seconds, of: Math.max(activity.seconds, Math.ceil((lastMs - firstMs) / 1000)) };
      const changeOf = (trend: Change['trend'], position: number, absentMs: number, isReplacement: boolean): Change => {
        const line = table.lineAt(position);
        const comparison = compare(active, { count: 0, of: absentMs > DETECTION_MS ? Math.floor(absentMs / 1000) : 0 });
        return {
          ...comparison,
          trend,
          service,
          nodes: [node],
          line,
          last: line,
          fromMs: line.timeMs,
          untilMs: line.timeMs,
          isOngoing: false,
          isReplacement,
        };
      };
      const start = changeOf('started', activity.first, firstMs - fromMs, (span.fromMs ?? firstMs) < firstMs);
      const end = changeOf('ended', activity.last, untilMs - lastMs, (span.untilMs ?? 0) > lastMs);
      const versions = newVersionsOf(node, own, table).map((version) => ({ ...start, ...version }));
      // A file of errors begins with the first error, and not with its process.
      const isListedStart =
        start.isSignificant &&
        !activity.beginsWithError &&
        versions.every((each) => each.fromMs - firstMs > ONE_INCIDENT_MS);
      // A source that logs only its startup, or one short job, has no routine that could end.
      const isListedEnd = end.isSignificant && lastMs - firstMs > LIFETIME_SHARE_MIN * (untilMs - fromMs);
      return [...(isListedStart ? [start] : []), ...versions, ...(isListedEnd ? [end] : [])];
    });
    return [...Map.groupBy(changes, ({ trend, version }) => `${trend} ${version}`).values()].flatMap(joinRollouts);
  });
}

function newVersionsOf(
  node: number,
  peers: readonly { readonly node: number }[],
  table: RecordTable,
): Pick<Change, 'version' | 'line' | 'fromMs' | 'untilMs'>[] {
  const { incident } = table;
  const { writer, firstMs = 0, sources = [] } = incident.writers[node] ?? {};
  return (writer?.versions ?? []).flatMap(({ version, afterMs, line }) => {
    const timeMs = firstMs + afterMs;
    const hadOther = (peer: (typeof peers)[number]): boolean =>
      (versionAt(incident, peer.node, timeMs - 1) ?? version) !== version;
    const isNew = sources.length === 1 && peers.some(hadOther);
    return isNew
      ? [{ version, line: { source: sources[0] as number, line, node, timeMs }, fromMs: timeMs, untilMs: timeMs }]
      : [];
  });
}

/** The pods of a deployment start and end one after another. */
function joinRollouts(changes: readonly Change[]): Change[] {
  const joined: Change[] = [];
  for (const change of changes.toSorted((a, b) => a.fromMs - b.fromMs)) {
    const last = joined.at(-1);
    if (last === undefined || change.fromMs - last.untilMs > ONE_INCIDENT_MS) joined.push(change);
    else {
      const isReplacement = last.isReplacement === true && change.isReplacement === true;
      joined[joined.length - 1] = {
        ...last,
        untilMs: change.untilMs,
        nodes: [...last.nodes, ...change.nodes],
        isReplacement,
      };
    }
  }
  return joined;
}

/** A source whose work comes in batches has many long gaps. */
const LEAD_MIN = 4;
const STARTUP_MS = 2 * ONE_INCIDENT_MS;

/** Finds the busy sources that logged nothing for a while, and then continued. A hang logs no error. */
export function findSilences(table: RecordTable): readonly Change[] {
  const { writers } = table.incident;
  return table.activities.flatMap(({ seconds, gapMs, nextGapMs, before, after }, node): Change[] => {
    const { writer, firstMs = 0, lastMs = 0 } = writers[node] ?? {};
    // The cluster diagnosis knows more about the pauses of known products.
    if (writer?.systems.size !== 0 || gapMs <= Math.max(DETECTION_MS, LEAD_MIN * nextGapMs)) return [];
    const [line, last] = [table.lineAt(before), table.lineAt(after)];
    const active = { count: seconds, of: Math.max(seconds, Math.ceil((lastMs - firstMs - gapMs) / 1000)) };
    const comparison = compare(active, { count: 0, of: Math.floor(gapMs / 1000) });
    // A source may wait for its first work after a startup, and a short log may mix time zones.
    const wasBusy = line.timeMs - firstMs >= STARTUP_MS && LEAD_MIN * active.of * 1000 > gapMs;
    if (!comparison.isSignificant || !wasBusy) return [];
    const span = { fromMs: line.timeMs, untilMs: last.timeMs, isOngoing: false };
    return [{ ...comparison, ...span, trend: 'silent', service: table.serviceNameOf(node), nodes: [node], line, last }];
  });
}

/** The parts of an answer about input that was not analyzed, and about how the rest was read. */

import { isUnmodeledProduct } from '../../src/catalog/products/catalog.ts';
import { mayBeMixed } from '../../src/engines/logs/cluster/certainty.ts';
import { EMPTY } from '../../src/engines/logs/decode/inspect-file.ts';
import { commonFolder } from '../../src/engines/logs/input/bundle-files.ts';
import type { UnreadFile } from '../../src/engines/logs/input/open-logs.ts';
import { ONE_INCIDENT_MS } from '../../src/engines/logs/model/thresholds.ts';
import type { LogSources } from '../../src/engines/logs/table/log-sources.ts';
import { emptyLogsOf } from '../../src/engines/logs/table/log-sources.ts';
import { describeExceeded } from '../../src/engines/logs/table/reading-limits.ts';
import { type Incident, spanOfLogs } from '../../src/engines/logs/table/timeline/incident.ts';
import { type Additions, type IgnoredInput, mergeAdditions, minor } from '../../src/kernel/answer.ts';
import { formatTimestamp } from '../../src/kernel/calendar.ts';
import { attempt } from '../../src/kernel/failure.ts';
import { formatList, plural } from '../../src/kernel/format.ts';
import type { IgnoredArgument } from '../../src/kernel/ignored-arguments.ts';
import type { FetchManifest } from '../../src/kernel/telemetry.ts';
import { arg, listText, text } from '../../src/kernel/text.ts';
import type { Analysis } from './analyze-sources.ts';
import { nameIn } from './change-report.ts';
import { notesOfReport } from './fetch-notes.ts';
import { ignoredQueryArguments } from './query/query-arguments.ts';
import { describeAmbiguousZones, describeFailedCells, describeInvalidText } from './reading-notes.ts';
import { suggestServiceColumn } from './roles-report.ts';
import type { LogRequest } from './schema.ts';
import { formatShortTime } from './times.ts';

const NAMED_MAX = 10;
const COUNTED_ABOVE = 3;

export function ignoredArguments(input: LogRequest): readonly IgnoredArgument[] {
  return [...ignoredNodes(input), ...ignoredQueryArguments(input)];
}

function ignoredNodes({ paths, nodes = [] }: LogRequest): readonly IgnoredArgument[] {
  if (paths === undefined)
    return [
      {
        path: 'nodes',
        reason: text`it applies only to ${arg('paths')}. Name an inline log with ${arg('logs[].node')}`,
      },
    ];
  const reason = `there ${paths.length === 1 ? 'is' : 'are'} only ${plural(paths.length, 'path')}`;
  return nodes.slice(paths.length).map((_, index) => ({ path: `nodes[${paths.length + index}]`, reason }));
}

export interface InputNotes extends Additions {
  /** The sentences about the files that may hold a log, and were not read. */
  readonly unread: string;
  readonly isMostlyUnread: boolean;
}

export function inputNotes(
  input: LogRequest,
  sources: LogSources,
  analysis: Analysis,
  fetches: readonly FetchManifest[],
): InputNotes {
  const { incident: situation } = analysis;
  const { unread, ...ofFiles } = fileNotes(sources);
  // A container that cannot start has an empty log.
  const empty =
    situation.fromMs === undefined && sources.signals === undefined
      ? []
      : [
          ...emptyLogsOf(sources),
          ...sources.logs.flatMap(({ writers }) =>
            writers.filter(({ name, lastLine }) => name !== '' && lastLine === 0).map(({ name }) => name),
          ),
        ];
  const isFetchedPeriod = fetches.some(
    ({ period }) => formatTimestamp(period.sinceMs) === input.since && formatTimestamp(period.untilMs) === input.until,
  );
  const notes = mergeAdditions(
    fetches.length === 0 ? undefined : notesOfReport(fetches),
    limitNotes(analysis, sources, input.scope !== undefined),
    {
      conditions: [
        empty.length === 0
          ? ''
          : `Nothing was ${situation.fromMs === undefined ? 'exported in' : 'logged by'} ${formatList(shortened(empty.map(nameIn)))}.`,
      ],
    },
    { conditions: [describeUndatedRequests(sources)] },
    ofFiles,
    nameNotes(sources, situation),
    systemNotes(input, sources),
    // The notes of a fetch state its period.
    isFetchedPeriod &&
      (analysis.measurements.records > 0 || situation.fromMs === undefined || analysis.partial !== undefined)
      ? undefined
      : periodNotes(input, situation, analysis.measurements.records, sources.signals !== undefined),
    clockNotes(situation, analysis.situation),
    overlapNotes(sources),
    { conditions: describeFailedCells(sources.logs), details: [describeInvalidText(sources.logs)].filter(Boolean) },
    zoneNotes(situation),
    { nextSteps: [suggestServiceColumn(sources)] },
  );
  return { ...notes, unread, isMostlyUnread: unread !== '' && isMostlyUnread(sources) };
}

function describeUndatedRequests({ logs }: LogSources): string {
  const names = logs
    .filter(({ requests, timestamped }) => requests > 0 && timestamped === 0)
    .map(({ name }) => name.replace(/^.*[\\/]/, ''));
  return names.length === 0
    ? ''
    : `No time was read for the requests in ${formatList(shortened(names))}, so they were not counted.`;
}

function isMostlyUnread({ logs, unread, files, signals }: LogSources): boolean {
  const names = new Set(unread.filter(({ mayHoldLog }) => mayHoldLog).map(({ name }) => name));
  const sizeOf = (name: string): number => {
    const size = attempt(() => files.read(name, ({ bytes }) => bytes));
    return size.ok ? size.value : 0;
  };
  const parts = [
    ...logs.map(({ parts: own, characters }) => ({
      isPartly: own.some(({ name }) => names.has(name)),
      size: characters,
    })),
    ...[...(signals?.readShares ?? [])].map(([name, share]) => ({
      isPartly: names.has(name),
      size: share * sizeOf(name),
    })),
  ];
  const sum = (some: readonly { readonly size: number }[]): number => some.reduce((all, { size }) => all + size, 0);
  return (
    sum([...names].map((name) => ({ size: sizeOf(name) }))) - sum(parts.filter(({ isPartly }) => isPartly)) > sum(parts)
  );
}

function limitNotes({ partial }: Analysis, { truncated, logs }: LogSources, isFetched: boolean): Additions {
  if (partial === undefined) return {};
  const limits = new Set([...truncated.values(), ...(partial.isInterrupted ? ['time limit'] : [])]);
  const remedy = limits.has('memory limit')
    ? isFetched
      ? 'fetch a shorter period'
      : 'pass fewer or shorter files'
    : text`raise ${arg('time_limit_ms')} or ${isFetched ? 'fetch a shorter period' : 'pass shorter files'}`;
  const exceeded = [...(logs[0]?.rows.table.exceeded ?? [])].map(describeExceeded);
  return {
    conditions: [
      limits.size === 0
        ? ''
        : text`The ${formatList([...limits])} allowed analyzing only a part of the logs: ${remedy}.`,
      exceeded.length === 0 ? '' : exceeded.map((limit) => `A limit was reached: ${limit}.`).join(' '),
    ],
  };
}

const UNREAD_MAX = 30;

function fileNotes({ logs, unread }: LogSources): Additions & { readonly unread: string } {
  const folder = commonFolder([...logs, ...unread].map(({ name }) => name));
  const relative = (name: string): string => (folder.length > 1 ? name.slice(folder.length) : name);
  // The answer names an empty log as a source without lines.
  const all = unread.filter(({ reason }) => reason !== EMPTY);
  const hasManyCopies = all.filter(({ original }) => original !== undefined).length > COUNTED_ABOVE;
  const reasonOf = ({ reason, original }: UnreadFile): string =>
    original === undefined ? reason : hasManyCopies ? 'copies' : `a copy of ${relative(original)}`;
  const groupsOf = (mayHoldLog: boolean): (readonly [reason: string, names: string[]])[] =>
    [
      ...Map.groupBy(
        all.filter((file) => file.mayHoldLog === mayHoldLog),
        reasonOf,
      ),
    ].map(([reason, files]) => [reason, files.map(({ name }) => relative(name))]);
  const missed = groupsOf(true).map(([reason, names]) => `${shortened(names).join(', ')} (${reason})`);
  return {
    unread: shortened(missed)
      .map((files) => `Not analyzed: ${files}.`)
      .join(' '),
    // A bundle has hundreds of files that cannot hide a failure, so they are only counted.
    ignored: groupsOf(false).map(([reason, names]) => ({
      what: `${namesOrCount(names)} ${names.length === 1 ? 'was' : 'were'} skipped`,
      harmlessBecause: reason,
    })),
    details: [
      ...all.slice(0, UNREAD_MAX).map(({ name, reason }) => `Not analyzed: ${name} (${reason}).`),
      ...(all.length > UNREAD_MAX ? [`Not analyzed: ${all.length - UNREAD_MAX} more files.`] : []),
    ].map(minor),
    nextSteps: unread.map(({ nextStep }) => nextStep),
  };
}

function overlapNotes({ logs }: LogSources): Additions {
  const duplicates = logs.reduce((sum, log) => sum + log.duplicates, 0);
  return duplicates === 0
    ? {}
    : {
        details: [
          `The exports overlap, so ${plural(duplicates, 'repeated line')} ${duplicates === 1 ? 'is' : 'are'} not counted.`,
        ],
      };
}

function namesOrCount(names: readonly string[]): string {
  return names.length > COUNTED_ABOVE ? plural(names.length, 'file') : formatList(names);
}

/** Reports unused node names. A log whose lines identify their own nodes ignores the caller-supplied name. */
function nameNotes({ nodeNames }: LogSources, { writers }: Incident): Additions {
  const isUsed = (name: string): boolean => writers.some((writer) => `${writer.name} `.startsWith(`${name} `));
  const unused = [...new Set(nodeNames.filter((name) => name !== undefined))].filter((name) => !isUsed(name));
  if (unused.length === 0) return {};
  const what = `The node name ${formatList(shortened(unused))} had no effect`;
  return { ignored: [{ what, harmlessBecause: 'that log names its own nodes, or was not analyzed' }] };
}

function systemNotes({ system }: LogRequest, { logs, otherSystem }: LogSources): Additions {
  if (system === undefined) return {};
  if (isUnmodeledProduct(system, 'log'))
    return {
      conditions: ['The given system has no log format of its own, so the formats of all known systems were tried.'],
    };
  if (otherSystem === undefined || logs.some(({ recognized }) => recognized > 0)) return {};
  return {
    conditions: [
      text`Some lines match messages of ${otherSystem}, which the given system excludes. Omit ${arg('system')} to include them.`,
    ],
  };
}

function periodNotes(
  { since, until }: LogRequest,
  incident: Incident,
  records: number,
  hasSignals: boolean,
): Additions {
  const { period, fromMs, untilMs } = incident;
  if (period === undefined) return {};
  const given = listText([
    ...(since === undefined ? [] : [arg('since')]),
    ...(until === undefined ? [] : [arg('until')]),
  ]);
  const unused = (harmlessBecause: string): IgnoredInput[] => [{ what: text`${given} had no effect`, harmlessBecause }];
  if (hasSignals && fromMs === undefined) return { conditions: ['Changes outside the selected period are left out.'] };
  if (fromMs === undefined || untilMs === undefined)
    return { ignored: unused(incident.logs.length === 0 ? 'no log was read' : 'the logs have no timestamps') };
  if (period.isDaily === true) {
    const daily = `from ${since} until ${until} UTC`;
    return {
      conditions: [
        records === 0 ? `There is no record ${daily} on any day.` : `Only records ${daily} of each day were analyzed.`,
      ],
    };
  }
  if (period.fromMs <= fromMs && period.untilMs >= untilMs)
    return { ignored: unused('the logs lie within that period') };
  const bounds = [
    ...(since === undefined ? [] : [`from ${formatShortTime(period.fromMs, incident)}`]),
    ...(until === undefined ? [] : [`until ${formatShortTime(period.untilMs, incident)}`]),
  ].join(' ');
  return {
    conditions: [records === 0 ? `There is no record ${bounds} UTC.` : `Only records ${bounds} UTC were analyzed.`],
  };
}

const ZONE_MAX_MS = 14 * 3_600_000;

/** A missing zone matters if the log then misses the period of the logs that state theirs, by no more than a zone. */
function zoneNotes({ writers, logs }: Incident): Additions {
  const open = writers.filter(
    ({ writer: { clock }, offset }) =>
      !clock.hasZone && clock.zoneMs === 0 && offset.pairs + (offset.traces ?? 0) === 0,
  );
  const { fromMs, untilMs } = spanOfLogs(writers.filter(({ writer: { clock } }) => clock.hasZone));
  const apart = open.filter(({ firstMs, lastMs, writer: { clock } }) => {
    const gapMs = Math.max((firstMs ?? Number.NaN) - (untilMs ?? Number.NaN), (fromMs ?? 0) - (lastMs ?? 0));
    return !clock.hasAmbiguousZone && gapMs > ONE_INCIDENT_MS && gapMs < ZONE_MAX_MS;
  });
  const names = formatList(shortened(apart.map(({ name }) => name)));
  const adopted = logs.flatMap(({ adoptedZoneMs }) => adoptedZoneMs ?? []);
  return {
    conditions: [
      describeAmbiguousZones(open.filter(({ writer: { clock } }) => clock.hasAmbiguousZone).map(({ name }) => name)),
      adopted.length === 0
        ? ''
        : `Times without a zone are read as ${formatZone(adopted[0] as number)}, as other lines state.`,
      // Logs without a zone that agree with each other have one zone.
      apart.length === 0 || apart.length < open.filter(({ firstMs }) => firstMs !== undefined).length
        ? ''
        : text`The times of ${names} have no zone, and as UTC they miss the period of the other logs. If they are local, give their offset, such as ${arg('roles', { zone: '+01:00' })}.`,
    ],
  };
}

function clockNotes({ writers, logs }: Incident, cluster: Incident): Additions {
  const noteFor = (clause: string, applies: (writer: Incident['writers'][number]) => boolean): string[] => {
    const matching = writers.filter(applies).map(({ name }) => name);
    if (matching.length === 0) return [];
    return [matching.length === writers.length ? `${clause}.` : `${clause}: ${shortened(matching).join(', ')}.`];
  };
  const zones = writers.flatMap(({ name, offset: { zoneMs } }) =>
    zoneMs === 0 ? [] : [`${name} (${formatZone(zoneMs)})`],
  );
  // The order of the lines matters only to the diagnosis of a cluster.
  const mixed = cluster.writers
    .filter((each) => mayBeMixed(each) && [...each.writer.systems.keys()].some((id) => id !== 'host'))
    .map(({ name }) => name);
  const details = [
    ...noteFor(
      'Times without a time zone are read as UTC',
      ({ writer: { clock }, offset }) => clock.firstMs !== undefined && !clock.hasZone && offset.zoneMs === 0,
    ),
    ...(zones.length === 0
      ? []
      : [
          `Simultaneous events or shared traces show that these nodes logged in another time zone: ${zones.join(', ')}.`,
        ]),
    ...noteFor(
      writers.some(({ writer: { clock } }) => clock.hasYear)
        ? 'Times without a year are from the same year as the other logs'
        : 'The logs do not include the year',
      ({ writer: { clock } }) => clock.firstMs !== undefined && !clock.hasYear,
    ),
    ...noteFor(
      'Clocks are assumed correct because there are no shared events',
      ({ offset, firstMs }) =>
        writers.length > 1 && offset.pairs === 0 && offset.traces === undefined && firstMs !== undefined,
    ),
    ...noteFor('The lines were not in time order, and were sorted', ({ sources }) =>
      sources.some((source) => logs[source]?.isSorted),
    ),
  ];
  return {
    conditions: [
      mixed.length === 0
        ? ''
        : `Time jumps backward in ${formatList(shortened(mixed))}, as if logs of several nodes were concatenated: pass one log per node.`,
    ],
    details: details.map(minor),
  };
}

/** Formats a UTC offset as `+05:30`. */
function formatZone(zoneMs: number): string {
  const minutes = Math.abs(zoneMs) / 60_000;
  const pad = (value: number): string => String(Math.floor(value)).padStart(2, '0');
  return `${zoneMs < 0 ? '-' : '+'}${pad(minutes / 60)}:${pad(minutes % 60)}`;
}

export function shortened(items: readonly string[]): readonly string[] {
  return items.length <= NAMED_MAX ? items : [...items.slice(0, NAMED_MAX), `${items.length - NAMED_MAX} more`];
}

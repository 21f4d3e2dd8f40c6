/**
 * Reads `ceph status`: the monitor quorum and the states of the placement groups (PGs). The output
 * does not map PGs to OSDs, so one unobserved node stands for all OSDs, and no loss of an OSD is called safe.
 */

import type { ReplicaGroup } from '../../../engines/audit/cluster.ts';
import { type Damage, damageAt, LISTED_NODES, missingRows } from '../../../engines/audit/status/account.ts';
import { type Line, matchingLines, readLines, type Source } from '../../../engines/audit/status/source.ts';
import { excerpt, type Findings, type StatusFormat } from '../../../engines/audit/status/status-format.ts';
import { plural } from '../../../kernel/format.ts';
import type { Member } from '../replication.ts';
import { majorityGroup, plainMember, STOPS, stopped } from '../voting.ts';

interface Monitors {
  readonly count: number;
  readonly inQuorum: readonly string[];
  readonly outOfQuorum: readonly string[];
  readonly line: Line;
}

interface PgState {
  readonly count: number;
  /** E.g. `active+undersized`. */
  readonly name: string;
}

const MONITORS = /^\s*mon:\s+(\d+) daemons?, quorum ([\w.,-]*[\w-])(?:.*out of quorum: (.*))?/m;
/** Releases before Luminous print one line per map. The election epoch may follow on the same line. */
const MONMAP = /^\s*monmap e\d+: (\d+) mons at \{(.*)\}/m;
const ELECTION = /\belection epoch \d+, quorum [\d,]+ ([\w.,-]+)/;
const OSDS = /^\s*(?:osd|osdmap e\d+):\s+(\d+) osds: (\d+) up\b(?:.*?(\d+) in\b)?/;
const PG_TOTAL = /^\s*(?:pools:\s+\d+ pools?,|pgmap v\d+:) (\d+) pgs(?:: ([^;]*))?/;
const PG_STATE = /^\s*(?:pgs:\s+)?(\d+)\s+([a-z_+]+)\s*$/;
const HEALTH = /^\s*health:?\s+HEALTH_(?:WARN|ERR)/;
const WRITES_BLOCKED = /\d full osd\(s\)|\d pool\(s\) full\b|\bpausewr\b/;
/** Failures above the PGs, and of the manager that reports their states. */
const NOT_MODELED = /HEALTH_ERR|objects unfound|no active mgr|filesystems? (?:is|are) (?:degraded|offline)/;
const OTHER_LINE =
  /^\s*(?:(?:cluster|id|health|services|mgr|mds|rgw|task status|data|volumes|objects|usage|pgs|io|client|recovery):|ceph (?:status|-s)|cluster [\da-f-]{36}|health HEALTH_OK|(?:mds|fs)map e|flags \w|election epoch|client io|\d+ \w+ used,|\d+\/\d+ objects (?:degraded|misplaced)|(?:Reduced data availability|Degraded data redundancy):)/;

export const status: StatusFormat = {
  product: 'ceph-mon',
  commands: 'ceph status',
  signature: new RegExp(`${MONITORS.source}|${MONMAP.source}`, 'm'),
  listsGroups: true,
  read: (sources, findings) => {
    const captures = readMonitors(sources);
    const [monitors] = captures;
    if (monitors === undefined) return undefined;
    if (captures.length > 1) findings.gaps.push('The input has several outputs of ceph status. Pass one.');
    const unused: Damage[] = [];
    addMonitors(monitors, findings, unused);
    findings.nodes.push({ name: 'osd.*', role: 'OSDs', state: 'unknown', isPlaceholder: true });
    const isBlocked = matchingLines(sources, WRITES_BLOCKED).length > 0;
    if (isBlocked) findings.groups.push(groupNamed('full or paused pools', 0, [stopped(['stops_writes'])]));
    if (matchingLines(sources, /\bpauserd\b/).length > 0)
      findings.groups.push(groupNamed('paused pools', 0, [stopped(['stops_reads'])]));
    const [failure] = matchingLines(sources, NOT_MODELED);
    if (failure !== undefined)
      findings.gaps.push(`Ceph reports "${excerpt(failure.text.trim())}". See ceph health detail.`);
    addPlacementGroups(sources, findings, unused);
    findings.headlines.push(...quoteHealthChecks(sources));
    readLines(sources, OTHER_LINE, () => true);
    for (const { line } of captures) readOtherSections(line);
    findings.scopes.push({ covered: 'the monitor quorum' });
    findings.caveats.push('Losses and restarts cover only the monitors. For OSDs, run ceph osd ok-to-stop.');
    // The output names no OSD.
    return { unused, unproven: [LISTED_NODES] };
  },
};

/** The indented lines below the monitors describe other services, I/O and progress. The counts show a missing PG state. */
function readOtherSections({ source: { lines, isRead }, index: start, text }: Line): void {
  const headingIndent = Math.max(1, text.search(/\S/) - 2);
  for (let index = start + 1; index < lines.length; index++) {
    const indent = (lines[index] as string).search(/\S/);
    if (indent >= headingIndent) isRead[index] = 1;
    else if (indent !== -1) return;
  }
}

/** The lines between `health:` and `services:` name problems, such as slow requests, that the PG states do not show. */
function quoteHealthChecks(sources: readonly Source[]): string[] {
  const checks = matchingLines(sources, HEALTH).flatMap(({ source, index, text: first }) => {
    const end = source.lines.findIndex((text, at) => at > index && /^\s*(?:services:|monmap )/.test(text));
    if (end === -1) return [];
    source.isRead.fill(1, index, end);
    return [...first.replace(HEALTH, '').split(';'), ...source.lines.slice(index + 1, end)]
      .map((text) => excerpt(text.trim()))
      .filter((text) => text !== '');
  });
  const more = checks.length > QUOTED_CHECKS_MAX ? ` and ${checks.length - QUOTED_CHECKS_MAX} more` : '';
  return checks.length === 0 ? [] : [`Ceph warns: "${checks.slice(0, QUOTED_CHECKS_MAX).join('; ')}"${more}.`];
}

const QUOTED_CHECKS_MAX = 3;

function readMonitors(sources: readonly Source[]): Monitors[] {
  const namesIn = (list = ''): string[] => list.split(/[,\s]+/).filter((name) => name !== '');
  return [
    ...readLines(sources, MONITORS, ([, count, quorum, out], line) => ({
      count: Number(count),
      inQuorum: namesIn(quorum),
      outOfQuorum: namesIn(out),
      line,
    })),
    ...readLines(sources, MONMAP, ([, count, addresses = ''], line) => {
      const { source, index, text } = line;
      const inQuorum = namesIn(ELECTION.exec(`${text} ${source.lines[index + 1]}`)?.[1]);
      const all = namesIn(addresses).map((entry) => entry.replace(/=.*/, ''));
      const outOfQuorum = all.filter((name) => !inQuorum.includes(name));
      // ceph status answers only with a quorum, so a list without one is cut off.
      return inQuorum.length > outOfQuorum.length ? { count: Number(count), inQuorum, outOfQuorum, line } : undefined;
    }),
  ];
}

function addMonitors({ count, inQuorum, outOfQuorum }: Monitors, findings: Findings, unused: Damage[]): void {
  const members = [...inQuorum, ...outOfQuorum].map((id, position): Member => {
    const name = `mon.${excerpt(id)}`;
    const state = position < inQuorum.length ? 'up' : 'down';
    const index = findings.nodes.push({ name, role: 'monitor', state, aliases: [id] }) - 1;
    return { ...plainMember(index, name), state };
  });
  if (members.length !== count) unused.push(missingRows(`The output names ${members.length} of ${count} monitors`));
  findings.groups.push(majorityGroup('', 'monitor quorum', members));
}

function addPlacementGroups(sources: readonly Source[], findings: Findings, unused: Damage[]): void {
  const stateOf = ([, count, name = '']: RegExpExecArray): PgState => ({ count: Number(count), name });
  const [, total, inline = ''] = readLines(sources, PG_TOTAL, (match) => match)[0] ?? [];
  const states = [...readLines(sources, PG_STATE, stateOf), ...[...inline.matchAll(/(\d+) ([a-z_+]+)/g)].map(stateOf)];
  const cut = states.find(({ name }) => isCutState(name));
  unused.push(...damageAt(cut && `the PG state ${excerpt(cut.name)}`));
  const known = states.filter(({ name }) => name !== 'unknown' && !isCutState(name));
  const unknown = states.find(({ name }) => name === 'unknown');
  if (unknown !== undefined)
    findings.gaps.push(`The manager has no report on ${plural(unknown.count, 'PG')} (state unknown).`);
  if (states.reduce((sum, { count }) => sum + count, 0) !== Number(total))
    unused.push(missingRows('The output does not give the state of every PG'));
  findings.groups.push(...known.map(groupOfState));
  const [osds] = readLines(sources, OSDS, ([, all, up, active = all]) => ({
    all: Number(all),
    up: Number(up),
    in: Number(active),
  }));
  if (osds === undefined) return;
  const isUndersized =
    known.length === 0
      ? matchingLines(sources, /\d pgs? undersized/).length > 0
      : known.some(({ name }) => name.includes('undersized') && !/backfill|recover/.test(name));
  if (osds.up === 0) findings.groups.push(groupNamed('storage', 0, [stopped(STOPS)]));
  if (osds.all === 0) findings.headlines.push('The cluster has no OSDs, so no PG can become active.');
  else if (osds.up < osds.all)
    findings.headlines.push(`OSDs down: ${osds.all - osds.up} of ${osds.all}. See ceph osd tree.`);
  else if (osds.in < osds.all)
    findings.headlines.push(`OSDs out, and so given no data: ${osds.all - osds.in} of ${osds.all}. See ceph osd tree.`);
  else if (isUndersized) findings.headlines.push(`PGs are undersized with ${plural(osds.up, 'OSD')} up and none down.`);
}

/** The flags that decide whether a PG serves I/O or lacks a copy. */
const DECISIVE_FLAGS = ['active', 'stale', 'laggy', 'wait', 'undersized', 'degraded'];

function isCutState(name: string): boolean {
  const last = name.slice(name.lastIndexOf('+') + 1);
  return DECISIVE_FLAGS.some((flag) => flag !== last && flag.startsWith(last));
}

/** Only an active PG serves I/O, unless it waits for a read lease (laggy, wait). A stale PG keeps the last state that its OSDs reported before they went down. */
function groupOfState({ count, name }: PgState): ReplicaGroup {
  const flags = name.split('+');
  const isServing = flags.includes('active') && !['stale', 'laggy', 'wait'].some((flag) => flags.includes(flag));
  const isDegraded = flags.includes('undersized') || flags.includes('degraded');
  return groupNamed(plural(count, `${excerpt(name)} PG`), Number(isDegraded), isServing ? [] : [stopped(STOPS)]);
}

function groupNamed(kind: string, missingReplicas: number, conditions: ReplicaGroup['conditions']): ReplicaGroup {
  return { name: '', kind, missingReplicas, conditions };
}

/** Reads `patronictl list` as a table, TSV or JSON. The settings come from `patronictl show-config`. */

import type { NodeState } from '../../../engines/audit/cluster.ts';
import { damageAt, LISTED_NODES, malformedLines } from '../../../engines/audit/status/account.ts';
import { readLines } from '../../../engines/audit/status/source.ts';
import {
  excerpt,
  type Findings,
  hostOf,
  latestByKey,
  type ProductSettings,
  type StatusFormat,
} from '../../../engines/audit/status/status-format.ts';
import { type Row, readTables, type Table } from '../../../engines/audit/status/tables.ts';
import type { SettingValue } from '../../../engines/protocols/settings.ts';
import { plural } from '../../../kernel/format.ts';
import type { Member } from '../replication.ts';
import { plainMember, STOPS, stopped } from '../voting.ts';
import { replication, STANDBY_SYNCHRONOUS_MODE } from './replication.ts';

interface PatroniMember {
  readonly cluster: string;
  readonly name: string;
  readonly host: string;
  readonly role: string;
  readonly state: string;
  readonly timeline: number;
  /** NaN if Patroni does not know it, or if the table has no such column. */
  readonly lagMb: number;
  /** The lag of replayed WAL, which can exceed that of received WAL. */
  readonly replayLagMb: number;
  readonly hasLagColumn: boolean;
  /** True if the table has the LSN columns of 4.1, so that a standby that replicates would be "streaming". */
  readonly showsStreaming: boolean;
  tags: string;
}

const HEADER = /\bMember\b.*\bRole\b.*\bState\b/;
/** A tag without a value, or a failover tag with part of one. */
const CUT_TAGS = /^[\w-]+$|\b(?:nofailover|failover_priority)\W*$|\bnofailover\W+(?!true|false)\w/i;
const BYTES_PER_MB = 1_048_576;

export const status: StatusFormat = {
  product: 'patroni',
  commands: 'patronictl list',
  signature: /^[\s|]*(?:Cluster[\s|]+)?(?:Group[\s|]+)?Member[\s|]+Host[\s|]+Role[\s|]/m,
  read: (sources, findings, readSettings) => {
    const tables = readTables(sources, HEADER, ({ member = '', state }) => member !== '' && state !== undefined);
    if (tables.length === 0) return undefined;
    const isPaused = readLines(sources, /^\s*(?:Maintenance mode: on|pause: true)/, () => true).length > 0;
    const keyOf = ({ cluster, name }: PatroniMember): string => `${name}${cluster === '' ? '' : ` of ${cluster}`}`;
    const members = latestByKey(tables.flatMap(membersOf), keyOf, ({ role, state }) => [role, state], findings);
    const cutTags = [...members.values()].find(({ tags }) => CUT_TAGS.test(tags.trim()));
    const unused = [
      ...tables.flatMap(({ damage }) => damage),
      ...damageAt(tables.flatMap(({ rows, lines }) => lines.filter((_, at) => lacksReplayLag(rows[at] ?? {})))[0]),
      ...damageAt(cutTags && `the tags of ${cutTags.name}`),
      ...malformedLines(sources, /^\s*(?:M(?:a(?:in?)?)?$|Maint(?!enance mode: off)|pause:(?! false))/),
    ];
    const settings = readSettings();
    for (const cluster of Map.groupBy(members.values(), (member) => member.cluster).values())
      addCluster(cluster, { isPaused, isIntact: unused.length === 0 }, settings, findings);
    if (isPaused) findings.headlines.push('Patroni is paused (maintenance mode), so it does not fail over.');
    const standbys = [...members.values()]
      .filter((member) => !isLeading(member) && !member.showsStreaming)
      .map(({ state }) => state);
    if (standbys.includes('running') && !standbys.includes('streaming'))
      findings.provisos.push(
        'The answer assumes a release before Patroni 3.0.4, which shows a replicating standby as "running". In later releases, such a standby does not replicate.',
      );
    if (!findings.groups.some(({ kind }) => kind === 'etcd cluster'))
      findings.caveats.push('The DCS is not covered, and is assumed to keep its quorum.');
    // The list omits members whose Patroni has stopped, so not even a closed table proves that it is complete.
    return { unused, unproven: [LISTED_NODES] };
  },
};

function membersOf({ rows, title }: Table): PatroniMember[] {
  const members: PatroniMember[] = [];
  for (const row of rows) {
    const { member = '', host = '', role = '', state = '', tags = '' } = row;
    const previous = members.at(-1);
    // Tags continue on the following lines.
    if (member === '' && previous !== undefined) previous.tags += ` ${tags}`;
    if (member === '') continue;
    const cluster = [row.cluster ?? /cluster: ([^\s+]+)/i.exec(title)?.[1] ?? '', row.group ?? ''].join(' ').trim();
    const name = excerpt(member.replace(/^\+ /, ''));
    const timeline = Number(row.tl || Number.NaN);
    members.push({
      cluster: excerpt(cluster),
      name,
      host,
      role: role.toLowerCase(),
      state,
      timeline,
      lagMb: lagOf(row),
      replayLagMb: Number(row.replay_lag ?? row.lag_2),
      hasLagColumn: lagCells(row).length > 0,
      showsStreaming: 'receive_lsn' in row,
      tags,
    });
  }
  return members;
}

/** A table that is clipped exactly at a bar looks whole, but 4.1 prints the two lags together. */
function lacksReplayLag(row: Row): boolean {
  return 'receive_lsn' in row && !('replay_lag' in row || 'lag_2' in row);
}

function lagCells(row: Row): string[] {
  return Object.entries(row).flatMap(([column, cell = '']) => (/(?:^|_)lag(?:_|$)/.test(column) ? [cell] : []));
}

/** Patroni 4.1 shows the lag of received and of replayed WAL. A promoted standby replays all that it has received. */
function lagOf(row: Row): number {
  const lags = lagCells(row)
    .filter((cell) => /^[\d.]+$/.test(cell))
    .map(Number);
  // Old releases leave the cell empty if the standby is ahead of the leader's last published position.
  if (row.lag_in_mb === '' && row.role === '') return 0;
  return lags.length === 0 ? Number.NaN : Math.min(...lags);
}

function isLeading({ role }: PatroniMember): boolean {
  return /leader|master|primary/.test(role);
}

function isStandbyLeader({ role }: PatroniMember): boolean {
  return /^standby.leader$/.test(role);
}

function addCluster(
  all: readonly PatroniMember[],
  { isPaused, isIntact }: { readonly isPaused: boolean; readonly isIntact: boolean },
  settings: ProductSettings,
  findings: Findings,
): void {
  const { values } = settings;
  const leader = all.find(isLeading);
  const isStandbyCluster = leader !== undefined && isStandbyLeader(leader);
  // Cascading replication is never synchronous, although older releases show such roles in a standby cluster.
  const mode = isStandbyCluster ? 'off' : synchronousModeOf(all, settings, findings);
  if (all.filter(isLeading).length > 1)
    findings.gaps.push(
      'Several members are leaders. If this is one capture of one cluster, check pg_is_in_recovery() on each for a split brain.',
    );
  const lagMbMax = Number(values.maximum_lag_on_failover) / BYTES_PER_MB;
  // Such a standby can be promoted, but serves stale reads until it has replayed its WAL.
  const unreplayed = all.filter((member) => member.replayLagMb > lagMbMax && stateOf(member, all, lagMbMax) === 'up');
  const members = all.map((member): Member => {
    const { name, role, tags, host } = member;
    const state = stateOf(member, all, lagMbMax);
    const isLeader = member === leader;
    const index =
      findings.nodes.push({
        name,
        role: role || 'replica',
        state: unreplayed.includes(member) ? 'behind' : state,
        isLeader,
        restartsLast: isLeader,
        address: hostOf(host),
      }) - 1;
    const canSwitchOver = !/nofailover\W+true|failover_priority\W+0\b/i.test(tags);
    return {
      ...plainMember(index, name),
      state,
      isLeader,
      isStandbyLeader: isLeader && isStandbyCluster,
      canLead: canSwitchOver && !isPaused,
      canSwitchOver,
      isSynchronous: /^(?:sync|quorum) standby$/.test(role),
    };
  });
  const isLeaderless =
    isIntact &&
    findings.gaps.length === 0 &&
    members.every(({ isLeader, state }) => isLeader !== true || state === 'down');
  if (isLeaderless) reportLeaderless(members, isStandbyCluster, findings);
  if (isStandbyCluster)
    findings.headlines.push(STANDBY_CLUSTER, ...(values.synchronous_mode === 'off' ? [] : [STANDBY_SYNCHRONOUS_MODE]));
  // Incomplete or contradictory input may compare a standby with the leader of another cluster.
  if (leader !== undefined && !isLeaderless && isIntact && findings.gaps.length === 0)
    findings.headlines.push(...explainStandbys(all, leader, lagMbMax));
  if (!isLeaderless && mode !== 'off' && !members.some(({ isSynchronous }) => isSynchronous === true) && all.length > 1)
    findings.headlines.push(
      'synchronous_mode is on, but no standby is synchronous, so none is promoted automatically.',
    );
  const lagsMb = all.map(({ lagMb }) => lagMb).filter((lagMb) => lagMb > lagMbMax);
  if (isLeaderless && lagsMb.length > 0 && members.every(({ state }) => state !== 'up'))
    findings.headlines.push(
      `A standby that lags by more than maximum_lag_on_failover (${String(values.maximum_lag_on_failover)} bytes) is not promoted automatically, and the smallest such lag is ${lagsMb.reduce((a, b) => Math.min(a, b))} MB. Restart the former leader if its disk survives. Patronictl failover loses the missing WAL.`,
    );
  if (members.some(({ state }) => state === 'behind'))
    findings.warnings.push(
      'A standby that is behind is not counted for failover: its lag is unknown or above maximum_lag_on_failover, or it is not following the leader.',
    );
  for (const group of replication.rules(members, { ...values, synchronous_mode: mode, dcs: 'external' }).groups) {
    const conditions = [...group.conditions, ...(isLeaderless ? [stopped(STOPS)] : [])];
    const missingReplicas = group.missingReplicas + unreplayed.length;
    findings.groups.push({ ...group, name: all[0]?.cluster ?? '', missingReplicas, conditions });
  }
}

function reportLeaderless(members: readonly Member[], isStandbyCluster: boolean, findings: Findings): void {
  findings.warnings.push('No running member holds the leader key.');
  const canRead = members.some(({ state }) => state !== 'down');
  findings.provisos.push(
    `There is no ${isStandbyCluster ? 'standby leader' : 'primary'}${canRead ? '. Only clients that connect to a running standby can still read' : ', and PostgreSQL runs on no listed member'}.`,
  );
}

/** Reconciles synchronous_mode with the roles, and reports what is assumed or contradictory. */
function synchronousModeOf(
  all: readonly PatroniMember[],
  { values, given }: ProductSettings,
  findings: Findings,
): SettingValue {
  const shownMode = all.some(({ role }) => role === 'quorum standby')
    ? 'quorum'
    : all.some(({ role }) => role === 'sync standby')
      ? 'on'
      : undefined;
  const mode = shownMode ?? values.synchronous_mode;
  if (given.has('synchronous_mode') && mode !== values.synchronous_mode)
    findings.gaps.push(
      `synchronous_mode is ${String(values.synchronous_mode)}, but the roles show mode ${shownMode}. Pass the settings that are in effect.`,
    );
  if (!given.has('synchronous_mode') && shownMode === undefined)
    findings.assumptions.push('synchronous_mode is assumed off. Add patronictl show-config to confirm.');
  if (!given.has('synchronous_mode') && !given.has('synchronous_mode_strict') && shownMode !== undefined)
    findings.caveats.push('synchronous_mode_strict is assumed off. Add patronictl show-config to confirm.');
  return mode ?? 'off';
}

/** Patroni shows a standby as "running" even if it has stopped replicating. */
function explainStandbys(all: readonly PatroniMember[], leader: PatroniMember, lagMbMax: number): string[] {
  const standbys = all.filter((member) => !isLeading(member));
  const [stuck, ...others] = standbys.filter(({ timeline }) => Math.abs(timeline - leader.timeline) > 0);
  if (stuck !== undefined)
    return [
      `${stuck.name} is on timeline ${stuck.timeline} and the leader on ${leader.timeline}${others.length === 0 ? '' : `. Timelines also differ for ${plural(others.length, 'other standby')}`}.`,
    ];
  const lagging = standbys.find(({ lagMb }) => lagMb > lagMbMax);
  return lagging === undefined ? [] : [`${lagging.name} lags by ${lagging.lagMb} MB.`];
}

function stateOf(member: PatroniMember, all: readonly PatroniMember[], lagMbMax: number): NodeState {
  const { state, timeline, lagMb } = member;
  if (/stop|crash|fail/.test(state)) return 'down';
  if (/starting|creating|initializing|bootstrap/.test(state)) return isLeading(member) ? 'down' : 'behind';
  if (!['running', 'streaming', 'in archive recovery'].includes(state)) return 'unknown';
  if (isLeading(member)) return 'up';
  // Releases that report "streaming" use "running" for a standby that does not replicate.
  const expectsStreaming =
    (member.showsStreaming && all.some(isLeading)) ||
    all.some((other) => other.state === 'streaming' && !isLeading(other));
  const isDetached = state === 'in archive recovery' || (state !== 'streaming' && expectsStreaming);
  const isOnOtherTimeline = Math.abs(timeline - (all.find(isLeading)?.timeline ?? timeline)) > 0;
  if (isDetached || isOnOtherTimeline) return 'behind';
  if (!member.hasLagColumn) return 'unknown';
  return lagMb <= lagMbMax ? 'up' : 'behind';
}

const STANDBY_CLUSTER =
  'This is a standby cluster: it accepts no client writes, so "writes" means replication from its source, which is not covered.';

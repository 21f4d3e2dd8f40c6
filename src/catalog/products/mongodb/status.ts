/** Reads `rs.status()` and `rs.conf()`, from either shell or as extended JSON. Each replica set is one group. */

import type { NodeState } from '../../../engines/audit/cluster.ts';
import { type Damage, damageAt, missingRows, truncatedDocument } from '../../../engines/audit/status/account.ts';
import { type JsonValue, listAt, textAt, valueAt } from '../../../engines/audit/status/relaxed-json.ts';
import { readDocuments } from '../../../engines/audit/status/source.ts';
import {
  excerpt,
  type Findings,
  hostOf,
  latestByKey,
  type ProductSettings,
  type StatusFormat,
} from '../../../engines/audit/status/status-format.ts';
import type { SettingValues } from '../../../engines/protocols/settings.ts';
import { parseTimestamp } from '../../../kernel/calendar.ts';
import type { Member } from '../replication.ts';
import { dataHolders, majorityOf, plainMember, STOPS, stopped, voters } from '../voting.ts';
import { replication } from './replication.ts';

/** One member in one document. */
interface Entry {
  readonly set: string | undefined;
  readonly name: string;
  readonly isStatus: boolean;
  readonly fields: JsonValue;
  readonly document: JsonValue;
}

/** An idle primary writes every 10 s, so healthy secondaries can appear that far behind. */
const LAG_SECONDS_MAX = 30;

export const status: StatusFormat = {
  product: 'mongodb',
  commands: 'rs.status() and rs.conf()',
  signature: /^\s*["']?(?:stateStr|myState|arbiterOnly|majorityVoteCount)["']?\s*:/m,
  read: (sources, findings, settings) => {
    const unused: Damage[] = [];
    const entries = readDocuments(sources, (document, source) => {
      const fields = valueAt(document.value, 'config') ?? document.value;
      const found = entriesOf(fields);
      if (found.length === 0) return [];
      const hasBadMember = document.isComplete && found.length < listAt(fields, 'members').length;
      unused.push(...truncatedDocument(document, source));
      if (hasBadMember) unused.push(...damageAt({ source, index: document.firstLine }));
      return found;
    });
    if (entries.length === 0) return undefined;
    const configured = settings(releaseShown(entries));
    const setOf = ({ set, name }: Entry): string =>
      set ?? entries.find((other) => other.name === name && other.set !== undefined)?.set ?? '';
    const sets = Map.groupBy(entries, setOf);
    for (const [set, members] of sets) addReplicaSet(excerpt(set), members, configured, findings, unused);
    findings.assumptions.push(
      `A secondary is behind if it lags by more than ${LAG_SECONDS_MAX} s, and reads go to the primary.`,
    );
    const isProven = [...sets.values()].every((members) => members.some(({ isStatus }) => !isStatus));
    return { unused, unproven: isProven ? [] : [{ confirmWith: 'rs.conf()' }] };
  },
};

/** MongoDB 5.0 renamed a field that rs.conf() shows for every member. */
function releaseShown(entries: readonly Entry[]): string | undefined {
  const shows = (name: string): boolean => entries.some(({ fields }) => valueAt(fields, name) !== undefined);
  return shows('secondaryDelaySecs') ? '5.0' : shows('slaveDelay') ? '4.4' : undefined;
}

function entriesOf(document: JsonValue): Entry[] {
  return listAt(document, 'members').flatMap((fields) => {
    const isStatus = textAt(fields, 'stateStr') !== undefined;
    const name = textAt(fields, isStatus ? 'name' : 'host');
    const isMember = name !== undefined && textAt(fields, '_id') !== undefined;
    return isMember
      ? [{ set: textAt(document, isStatus ? 'set' : '_id'), name: excerpt(name), isStatus, fields, document }]
      : [];
  });
}

function addReplicaSet(
  set: string,
  entries: readonly Entry[],
  { values: settings, given, release }: ProductSettings,
  findings: Findings,
  unused: Damage[],
): void {
  const latest = (isStatus: boolean, keys: readonly string[]): Map<string, Entry> =>
    latestByKey(
      entries.filter((entry) => entry.isStatus === isStatus),
      ({ name }) => name,
      ({ fields }) => keys.map((key) => textAt(fields, key)),
      findings,
    );
  const statuses = latest(true, ['stateStr']);
  const configs = latest(false, ['votes', 'priority', 'arbiterOnly']);
  const names = [...new Set([...configs.keys(), ...statuses.keys()])];
  const newestMs = Math.max(...[...statuses.values()].map(({ fields }) => optimeMs(fields) || 0));
  const members = names.map((name) =>
    addNode(name, statuses.get(name)?.fields, configs.get(name)?.fields, newestMs, findings),
  );
  const [{ document } = { document: '' }] = statuses.values();
  const voting = voters(members).length;
  const counts = { votingMembersCount: voting, majorityVoteCount: majorityOf(voting) };
  const isMiscounted = Object.entries(counts).some(([key, count]) => Number(textAt(document, key) ?? count) !== count);
  if (isMiscounted || (configs.size > 0 && configs.size < names.length))
    unused.push({
      what: 'The votes of the members are not known or do not add up',
      remedy: 'pass rs.status() and rs.conf() from the same time',
    });
  else if (configs.size === 0)
    findings.caveats.push('Every member is assumed to vote and to be electable. Add rs.conf() to confirm.');
  unused.push(...damagedMembers(statuses, newestMs));
  if (statuses.size === 0) findings.warnings.push('The members have no state. Add rs.status().');
  if (dataHolders(voters(members)).length === 0) {
    findings.gaps.push('No voting member with data was read. Capture the whole output.');
    return;
  }
  if (members.filter(({ isLeader }) => isLeader === true).length > 1)
    findings.gaps.push(
      'Several members are PRIMARY. One may be about to step down. Otherwise compare rs.conf() on each.',
    );
  const isLeaderless =
    members.every(({ isLeader, state }) => isLeader !== true && state !== 'unknown') &&
    findings.gaps.length + unused.length === 0;
  if (isLeaderless) findings.warnings.push('No member is PRIMARY.');
  const { groups, remarks = [], formula, openSettings = [] } = replication.rules(members, settings);
  const open = openSettings.filter(({ name, isSetByRelease }) => !given.has(name) && !(isSetByRelease && release));
  findings.assumedSettings.push(
    ...open.filter(({ name }) => findings.assumedSettings.every((each) => each.name !== name)),
  );
  findings.headlines.push(...headlinesOf(members, isLeaderless, settings));
  findings.warnings.push(...remarks);
  findings.assumptions.push(`In ${set || 'the replica set'}, ${formula}.`);
  for (const group of groups)
    findings.groups.push({
      ...group,
      name: set,
      conditions: [...group.conditions, ...(isLeaderless ? [stopped(STOPS)] : [])],
    });
}

/** A secondary without its optime would count as in sync, and a sync source must be a member. */
function damagedMembers(statuses: ReadonlyMap<string, Entry>, newestMs: number): Damage[] {
  return [...statuses.values()].flatMap(({ name, fields }) => {
    const source = excerpt(textAt(fields, 'syncSourceHost') ?? textAt(fields, 'syncingTo') ?? '');
    if (source !== '' && !statuses.has(source))
      return [missingRows(`The output lacks ${source}, which is the sync source of ${name}`)];
    const lacksOptime = newestMs > 0 && textAt(fields, 'stateStr') === 'SECONDARY' && Number.isNaN(optimeMs(fields));
    return damageAt(lacksOptime ? `the optimeDate of ${name}` : undefined);
  });
}

function headlinesOf(members: readonly Member[], isLeaderless: boolean, { w }: SettingValues): string[] {
  if (isLeaderless)
    return ['There is no primary. Only clients whose read preference allows a secondary can still read.'];
  if (w !== 'default') return [];
  const voting = voters(members);
  const holders = dataHolders(voting);
  if (holders.length < voting.length && holders.length <= majorityOf(voting.length))
    return [
      'The answer is for w: 1, the default with this arbiter except in a sharded cluster. Writes with w: "majority" block while any data member is down.',
    ];
  const inSync = holders.filter(({ state }) => state === 'up');
  const running = voting.filter(({ state }) => state === 'up' || state === 'behind');
  return inSync.length < majorityOf(voting.length) && running.length >= majorityOf(voting.length)
    ? ['The answer is for w: "majority". The primary still accepts writes with w: 1.']
    : ['The answer is for w: "majority".'];
}

function addNode(
  name: string,
  seen: JsonValue | undefined,
  config: JsonValue | undefined,
  newestMs: number,
  { nodes }: Findings,
): Member {
  const stateName = textAt(seen, 'stateStr') ?? '';
  const isArbiter = stateName === 'ARBITER' || textAt(config, 'arbiterOnly') === 'true';
  const isLeader = stateName === 'PRIMARY';
  const isDelayed = Number(textAt(config, 'secondaryDelaySecs') ?? textAt(config, 'slaveDelay')) > 0;
  const isLagging = isDelayed || newestMs - optimeMs(seen) > LAG_SECONDS_MAX * 1000;
  const state =
    seen === undefined ? 'unknown' : textAt(seen, 'health') === '0' ? 'down' : stateOf(stateName, isLagging);
  const role = isLeader ? 'primary' : isArbiter ? 'arbiter' : 'secondary';
  const index = nodes.push({ name, role, state, isLeader, address: hostOf(name) }) - 1;
  const priority = Number(textAt(config, 'priority') ?? 1);
  return {
    ...plainMember(index, name),
    state,
    isLeader,
    holdsData: !isArbiter,
    votes: Number(Number(textAt(config, 'votes') ?? 1) > 0),
    canLead: priority > 0,
    priority,
  };
}

function stateOf(stateName: string, isLagging: boolean): NodeState {
  if (stateName === 'PRIMARY' || stateName === 'ARBITER') return 'up';
  if (stateName === 'SECONDARY') return isLagging ? 'behind' : 'up';
  return ['RECOVERING', 'ROLLBACK', 'STARTUP2'].includes(stateName) ? 'behind' : 'down';
}

/** NaN if the member has no optime. */
function optimeMs(fields: JsonValue | undefined): number {
  const text = textAt(fields, 'optimeDate') ?? '';
  return /^\d+$/.test(text) ? Number(text) : (parseTimestamp(text) ?? Number.NaN);
}

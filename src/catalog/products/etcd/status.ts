/** Reads `etcdctl member list`, `endpoint status` and `endpoint health`, as plain lines, tables or JSON. */

import type { NodeState, ReplicaGroup } from '../../../engines/audit/cluster.ts';
import { type Damage, malformedLines } from '../../../engines/audit/status/account.ts';
import { matchingLines, readLines } from '../../../engines/audit/status/source.ts';
import {
  excerpt,
  type Findings,
  hostOf,
  latestByKey,
  type StatusFormat,
} from '../../../engines/audit/status/status-format.ts';
import { plural } from '../../../kernel/format.ts';
import type { Member } from '../replication.ts';
import { atLeast, majorityGroup, majorityOf, plainMember, STOPS, stopped, voters } from '../voting.ts';
import { ENDPOINT, type EndpointStatus, type EtcdMember, MEMBER, readMembers, readStatuses } from './status-rows.ts';

interface Observations {
  readonly statuses: ReadonlyMap<string, EndpointStatus>;
  /** Whether an endpoint or member id answered. */
  readonly health: ReadonlyMap<string, boolean>;
  readonly errors: readonly string[];
}

/** A follower that is further behind needs a snapshot (`--snapshot-catchup-entries`). */
const LAG_ENTRIES_MAX = 5_000;
/** A member rejects proposals while more committed entries wait to be applied (`maxGapBetweenApplyAndCommitIndex`). */
const APPLY_GAP_MAX = 5_000;
/** The default quota of 2 GiB, as etcdctl rounds it. */
const DEFAULT_QUOTA_BYTES = 2.1e9;
/** `endpoint health` calls a running member unhealthy while an alarm is active. */
const HEALTH_ALARM = /Active Alarm\(s\): ([A-Z]+)/;
const NO_LEADER = 'etcdserver: no leader';
const HEALTH =
  /Failed to get the status of endpoint (\S+)|^\s*(?:member ([0-9a-f]+)|(\S+:\d+)) is (healthy|unhealthy|unreachable)|^\s*\|\s*(\S+:\d+)\s*\|\s*(true|false)\s*\|/;
const PROPOSAL =
  /:\d+ is (?:healthy: successfully committed|unhealthy: failed to commit) proposal|^\s*member [0-9a-f]{10,16} is (?:un)?(?:healthy|reachable)/;
/** A table wraps its ERRORS cell onto further rows, and `etcdctl alarm list` prints one alarm per line. */
const ERROR_LINE = /^\s*\|(?:\s*\|){6}|\balarm:[A-Z]+/;
const ROW_START = /^[\s|]*(?:[0-9a-f]{14,16}|(?:https?:\/\/)?[\w.-]+:\d+)\s*[,|]|^\s*\|\s*https?:/;
const KNOWN_ERROR = /alarm:(?:NOSPACE|CORRUPT)|etcdserver: no leader/;
const HEADER = /^\s*\|\s*(?:ID\s*\|\s*STATUS|ENDPOINT\s*\|\s*(?:ID|HEALTH))\s*\|/;

export const status: StatusFormat = {
  product: 'etcd',
  commands: 'etcdctl member list and endpoint status',
  signature: new RegExp(`${MEMBER.source}|${ENDPOINT.source}`, 'm'),
  read: (sources, findings) => {
    const unused: Damage[] = [];
    const listed = latestByKey(
      readMembers(sources, unused),
      ({ id }) => id,
      ({ isLearner }) => isLearner,
      findings,
    );
    const statuses = latestByKey(
      readStatuses(sources, unused),
      ({ id }) => id,
      ({ isLeader, term }) => [isLeader, term],
      findings,
    );
    if (listed.size + statuses.size === 0 && matchingLines(sources, PROPOSAL).length === 0) return undefined;
    const alarms = matchingLines(sources, HEALTH_ALARM).map(({ text }) => `alarm:${HEALTH_ALARM.exec(text)?.[1]}`);
    const health = new Map(
      readLines(
        sources,
        HEALTH,
        ([, failed, id, endpoint, word, cell, isHealthy], { text }) =>
          [
            withoutScheme(failed ?? id ?? endpoint ?? cell ?? ''),
            word === 'healthy' || isHealthy === 'true' || HEALTH_ALARM.test(text),
          ] as const,
      ),
    );
    readLines(sources, HEADER, () => true);
    unused.push(...malformedLines(sources, ROW_START));
    const errors = [...statuses.values()].map((each) => each.errors);
    errors.push(...alarms, ...readLines(sources, ERROR_LINE, (_, { text }) => text));
    addCluster([...listed.values()], { statuses, health, errors }, findings);
    // etcdctl prints this line even with a quorum, so it is no evidence of an outage.
    readLines(sources, /^\s*Error:\s+unhealthy cluster/, () => true);
    reportHiddenAlarm([...statuses.values()], errors, findings);
    const failing = [...statuses.values()].find((each) => each.errors !== '');
    if (failing !== undefined && !KNOWN_ERROR.test(errors.join(' ')))
      findings.gaps.push(
        `${excerpt(failing.endpoint)} reports "${excerpt(failing.errors)}". Resolve that and capture again.`,
      );
    if (listed.size === 0) return { unused, unproven: [{ confirmWith: 'etcdctl member list' }] };
    // A plain row can lose its errors unnoticed, and two plain lists can lack the same members.
    const isProven = statuses.size > 0 && [...statuses.values()].every(({ isEnclosed }) => isEnclosed);
    return { unused, unproven: isProven ? [] : [{ confirmWith: 'etcdctl endpoint status --cluster -w table' }] };
  },
};

function withoutScheme(url: string): string {
  return url.replace(/^\w+:\/\//, '');
}

function addCluster(listed: readonly EtcdMember[], observations: Observations, findings: Findings): void {
  const statuses = [...observations.statuses.values()];
  const all = [...listed, ...unlistedMembers(listed, observations)];
  const leaders = statuses.filter(({ isLeader }) => isLeader);
  const leader = leaders.length === 1 ? leaders[0] : undefined;
  const members = all.map((member) => addNode(member, observations, leader, findings));
  const hasUnknown = members.some(({ state }) => state === 'unknown');
  findings.headlines.push(...explainErrors(observations));
  // Terms and indices of different clusters are not comparable, so no quorum is computed.
  if (leaders.length > 1) {
    findings.gaps.push(
      'Several members report that they lead. In one capture, this usually means separate clusters that each accept writes (split brain). Compare etcdctl member list on each.',
    );
    return;
  }
  if (listed.length > 0 && all.length > listed.length)
    findings.gaps.push('An endpoint is not in the member list. Pass complete output of one cluster.');
  // A healthy endpoint has committed a proposal, so a majority is up even if these endpoints do not form one.
  const hidesMajority =
    [...observations.health.values()].includes(true) &&
    2 * members.filter(({ state }) => state !== 'down').length <= all.length;
  if (
    listed.length === 0 &&
    (all.length === 1 || hidesMajority || (leaders.length === 0 && all.length === statuses.length))
  ) {
    findings.gaps.push(
      'The endpoints may be only some of the members. Add etcdctl member list, and run endpoint status with --cluster.',
    );
    return;
  }
  if (listed.length === 0) findings.assumptions.push('The listed endpoints are all members of the cluster.');
  if (all.some(({ id }, at) => members[at]?.state === 'unknown' && !observations.statuses.has(id)))
    findings.warnings.push('Some members have no status. Add etcdctl endpoint status --cluster.');
  const unstarted = listed.filter(({ isStarted, isLearner }) => !isStarted && !isLearner).length;
  if (unstarted > 0)
    findings.headlines.push(
      `The quorum includes ${plural(unstarted, 'unstarted member')}. Member remove also needs a quorum, so start an added member before any other change.`,
    );
  if (
    leaders.length > 0 &&
    voters(members).filter(({ state }) => state !== 'down').length < majorityOf(voters(members).length)
  ) {
    findings.gaps.push(
      'A member leads although most did not answer. They may be unreachable only for this client. Check their client URLs and capture again.',
    );
    return;
  }
  const alarm = /alarm:(NOSPACE|CORRUPT)/.exec(observations.errors.join(' '))?.[1];
  const isLeaderless =
    statuses.length > 0 &&
    leaders.length === 0 &&
    !hasUnknown &&
    statuses.length >= members.filter(({ state }) => state !== 'down').length;
  if (alarm !== undefined)
    findings.warnings.push(`The ${alarm} alarm is active, so etcd rejects writes until it is resolved and disarmed.`);
  if (isLeaderless) findings.warnings.push('No member is the leader.');
  const group = withApplyLag(
    members,
    all.map(({ id }) => observations.statuses.get(id)),
    findings,
  );
  const stops =
    isLeaderless || alarm === 'CORRUPT' ? [stopped(STOPS)] : alarm === undefined ? [] : [stopped(['stops_writes'])];
  findings.groups.push({ ...group, conditions: [...group.conditions, ...stops] });
  findings.assumptions.push(
    `An etcd member is behind if it lacks more than ${LAG_ENTRIES_MAX} entries, has not applied as many, or is in an older term.`,
  );
}

/** A member with an apply lag still votes and stores entries, but serves no client. */
function withApplyLag(
  members: readonly Member[],
  statuses: readonly (EndpointStatus | undefined)[],
  { headlines }: Findings,
): ReplicaGroup {
  const group = majorityGroup('', 'etcd cluster', members);
  const stalled = members.filter(({ state }, at) => state === 'up' && hasApplyLag(statuses[at]));
  const [first] = stalled;
  if (first === undefined) return group;
  const { applied, index } = statuses[members.indexOf(first)] as EndpointStatus;
  headlines.push(`${first.name} has applied ${applied} of ${index} entries, so it rejects writes until it catches up.`);
  const serving = voters(members).filter((member) => !stalled.includes(member));
  return {
    ...group,
    missingReplicas: group.missingReplicas + stalled.length,
    conditions: [...group.conditions, atLeast(STOPS, 1, serving)],
  };
}

function hasApplyLag(own: EndpointStatus | undefined): boolean {
  return own !== undefined && own.index - own.applied > APPLY_GAP_MAX;
}

function reportHiddenAlarm(statuses: readonly EndpointStatus[], errors: readonly string[], { gaps }: Findings): void {
  const large = statuses.find(({ uncheckedBytes = 0 }) => uncheckedBytes >= DEFAULT_QUOTA_BYTES);
  if (large === undefined || errors.some((text) => text.includes('alarm:'))) return;
  gaps.push(
    `The database of ${excerpt(withoutScheme(large.endpoint))} is near or above the default quota of 2 GiB, and this output shows no alarms. Add etcdctl alarm list.`,
  );
}

function explainErrors({ errors, health }: Observations): string[] {
  const text = errors.join(' ');
  const isNoneHealthy = health.size > 1 && ![...health.values()].includes(true) && errors.length === 0;
  return [
    ...(isNoneHealthy
      ? [
          'No endpoint answered as healthy. Running members without a quorum, and a client with wrong TLS flags, look the same as stopped ones.',
        ]
      : []),
    ...(text.includes('alarm:NOSPACE')
      ? ['The database has reached its quota (NOSPACE): compact it, defragment each member and disarm the alarm.']
      : []),
    ...(text.includes(NO_LEADER)
      ? ['A member reports "no leader": the quorum is lost, or that member is partitioned from it.']
      : []),
  ];
}

/** Members that only the endpoint commands show. Without a member list, an endpoint that failed is a voter. */
function unlistedMembers(listed: readonly EtcdMember[], { statuses, health }: Observations): EtcdMember[] {
  const answered = [...statuses.values()];
  const failed = [...health.keys()].filter(
    (key) => listed.length === 0 && !answered.some(({ id, endpoint }) => key === id || key === withoutScheme(endpoint)),
  );
  return [
    ...answered.filter(({ id }) => !listed.some((member) => member.id === id)),
    ...failed.map((endpoint) => ({ id: endpoint, endpoint, isLearner: false })),
  ].map(({ id, endpoint, isLearner }) => ({
    id,
    name: withoutScheme(endpoint),
    urls: [endpoint],
    isLearner,
    isStarted: true,
  }));
}

function stateOf(
  { id, urls, isStarted }: EtcdMember,
  { statuses, health }: Observations,
  leader: EndpointStatus | undefined,
): NodeState {
  const own = statuses.get(id);
  // A member that knows no leader may not acknowledge the writes of the member that claims to lead.
  if (leader !== undefined && own?.errors.includes(NO_LEADER) === true) return 'unknown';
  if (own !== undefined)
    return leader !== undefined && (own.term < leader.term || leader.index - own.index > LAG_ENTRIES_MAX)
      ? 'behind'
      : 'up';
  const answers = [id, ...urls.map(withoutScheme)].map((key) => health.get(key));
  if (answers.includes(true)) return 'up';
  return !isStarted || answers.includes(false) ? 'down' : 'unknown';
}

function addNode(
  member: EtcdMember,
  observations: Observations,
  leader: EndpointStatus | undefined,
  { nodes }: Findings,
): Member {
  const { id, urls } = member;
  const own = observations.statuses.get(id);
  const isLearner = member.isLearner || own?.isLearner === true;
  const state = stateOf(member, observations, leader);
  const shown = state === 'up' && hasApplyLag(own) ? 'behind' : state;
  const name = excerpt(member.name || id);
  const isLeader = leader?.id === id;
  const role = isLeader ? 'leader' : isLearner ? 'learner' : 'voter';
  const aliases = [id, ...urls.flatMap((url) => [withoutScheme(url), hostOf(url) ?? ''])];
  const index = nodes.push({ name, role, state: shown, isLeader, aliases, address: hostOf(urls[0] ?? '') }) - 1;
  return { ...plainMember(index, name), state, isLeader, votes: Number(!isLearner) };
}

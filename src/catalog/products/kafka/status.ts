/**
 * Reads `kafka-topics --describe`, with racks from `kafka-broker-api-versions` or `kafka-cluster list-endpoints`, and
 * controllers from `kafka-metadata-quorum describe`.
 */

import type { NodeState } from '../../../engines/audit/cluster.ts';
import { type Damage, malformedLines, missingRows } from '../../../engines/audit/status/account.ts';
import { readLines, type Source } from '../../../engines/audit/status/source.ts';
import {
  excerpt,
  type Findings,
  type ProductSettings,
  type StatusFormat,
  unseenQuorumAdvice,
} from '../../../engines/audit/status/status-format.ts';
import { readTables } from '../../../engines/audit/status/tables.ts';
import { present } from '../../../kernel/answer.ts';
import { formatList, plural } from '../../../kernel/format.ts';
import { OPEN_ACKS } from '../likely-values.ts';
import { isBefore } from '../releases.ts';
import { plainMember } from '../voting.ts';
import {
  controllerGroup,
  inSyncNeeds,
  likelyAcks,
  partitionConditions,
  STRICT_MIN_ISR_SINCE,
  UNCLEAN_ELECTION,
} from './replication.ts';
import { OFFSETS_TOPIC, reportCoverage } from './topic-coverage.ts';
import { type PartitionsByTopic, readTopics, type Topic } from './topic-listing.ts';

interface Broker {
  readonly id: number;
  readonly address: string;
  readonly rack: string | undefined;
}

const BROKER = /^\s*(\S+):\d+ \(id: (\d+) rack: ([^\s)]+)[\s)]/;
const API_VERSION = /^\s*(?:\w+\(\d+\): (?:\d|UNSUPPORTED)|\)\s*$)/;
const VOTERS = /^\s*(?:CurrentVoters:\s*\[(.*)\]|controller\.quorum\.voters\s*=(.+))/;
const QUORUM_FIELD = /^\s*(ClusterId|LeaderId|LeaderEpoch|HighWatermark|MaxFollowerLag\w*|CurrentObservers):\s*(\S*)/;
/** A healthy controller fetches twice a second. */
const FETCH_AGE_MS_MAX = 10_000;
const CONTROLLER_LAG_MAX = 1_000;

export const status: StatusFormat = {
  product: 'kafka',
  commands: 'kafka-topics --describe',
  signature: /^\s*Topic:\s*\S+\s+(?:TopicId:\s*\S+\s+)?Partition(?:Count)?:|^\s*partition \d+, leader /m,
  listsGroups: true,
  read: (sources, findings, settings) => {
    const unused: Damage[] = [];
    const listing = readTopics(sources, findings, unused);
    const { topics, partitions } = listing;
    const { controllers, isListed, gaps } = readControllers(sources, unused);
    if (partitions.size + topics.size === 0 && [...controllers.values()].every((state) => state === 'unknown'))
      return undefined;
    findings.gaps.push(...gaps);
    unused.push(...malformedLines(sources, /^\s*(?:Topic:|partition \d+, )/));
    const coverage = reportCoverage(sources, listing, findings);
    const account = {
      unused: [...unused, ...coverage.unused],
      unproven: [
        ...coverage.unproven,
        ...(isListed ? [] : [{ confirmWith: 'kafka-metadata-quorum describe (--status and --replication)' }]),
      ],
    };
    findings.headlines.push(...explainOffline(partitions));
    const indexOf = addNodes(partitions, readBrokers(sources), controllers, findings);
    const configured = settings();
    const capped = addPartitions(partitions, topics, indexOf, configured, findings);
    // Only releases that cap the setting print the Elr column. Without it, writes may be failing now.
    const isCapKnown =
      capped.size === 0 ||
      isBefore(configured.release, STRICT_MIN_ISR_SINCE) !== undefined ||
      sources.some(({ lines }) => lines.some((line) => /\sElr: (?!N\/A)/.test(line)));
    (isCapKnown ? findings.headlines : findings.gaps).push(
      ...aboutTopics(
        capped,
        isBefore(configured.release, STRICT_MIN_ISR_SINCE) === true ? REJECTED_WRITES : CAPPED_MIN_ISR,
      ),
    );
    findings.gaps.push(...unseenGroups(configured, partitions, controllers.size > 0));
    if (controllers.size === 0) {
      findings.caveats.push(
        `Controllers and ZooKeeper are not covered: if they share these nodes, ${unseenQuorumAdvice(indexOf.size)}, or add kafka-metadata-quorum describe --replication.`,
      );
      return account;
    }
    const members = [...controllers].map(([id, state]) => ({
      ...plainMember(indexOf.get(id) ?? 0, String(id)),
      state: state === 'down' ? ('behind' as const) : state,
    }));
    findings.groups.push({ ...controllerGroup(members), controls: 'leader elections and metadata changes' });
    return account;
  },
};

/** Settings can describe a group that the output omits, and that survives no failure. */
function unseenGroups({ values }: ProductSettings, partitions: PartitionsByTopic, hasControllers: boolean): string[] {
  const voters = Number(values['controller.quorum.voters']);
  const hasOneCopy = values['offsets.topic.replication.factor'] === 1 && partitions.size > 0;
  return present([
    !hasControllers && voters > 0 && voters < 3
      ? `controller.quorum.voters lists ${plural(voters, 'voter')}, so one failure stops the controller quorum. Add kafka-metadata-quorum describe --replication.`
      : undefined,
    hasOneCopy && !partitions.has(OFFSETS_TOPIC)
      ? `offsets.topic.replication.factor is 1, so one failure can stop consumer groups. Add the partitions of ${OFFSETS_TOPIC}.`
      : undefined,
  ]);
}

function explainOffline(partitions: PartitionsByTopic): string[] {
  const offline = [...partitions.values()].flatMap((all) => all.filter(({ leader }) => leader === undefined));
  const [first] = offline;
  if (first === undefined) return [];
  const { topic, number, lastInSync = [] } = first;
  const name = `${excerpt(topic)}-${number}`;
  const cause =
    lastInSync.length === 0
      ? `Partition ${name} has no leader and no ISR.`
      : `A partition without a leader resumes when its last in-sync replica returns (for ${name}, broker ${formatList(lastInSync.map(String), 'or')}).`;
  return partitions.get(OFFSETS_TOPIC)?.some(({ leader }) => leader === undefined) === true
    ? [
        cause,
        `Consumer groups whose partition of ${OFFSETS_TOPIC} has no leader have no coordinator, whatever topics they read.`,
      ]
    : [cause];
}

function readBrokers(sources: readonly Source[]): readonly Broker[] {
  const brokers = readLines(sources, BROKER, ([, address = '', id, rack]) => ({
    id: Number(id),
    address,
    rack: rack === 'null' ? undefined : rack,
  }));
  if (brokers.length > 0) readLines(sources, API_VERSION, () => true);
  const endpoints = readTables(sources, /^\s*ID\s+HOST\s+PORT\b/, ({ id = '', port = '' }) =>
    /^\d+ \d+$/.test(`${id} ${port}`),
  )
    .flatMap(({ rows }) => rows)
    .filter((row) => row.endpoint_type !== 'controller' && row.state !== 'fenced')
    .map(({ id, host = '', rack }) => ({
      id: Number(id),
      address: host,
      rack: rack === 'null' || rack === '' ? undefined : rack,
    }));
  return [...brokers, ...endpoints];
}

interface Quorum {
  /** The voters by id. A list of voters without the replication table says nothing about their state. */
  readonly controllers: ReadonlyMap<number, NodeState>;
  /** True if the input has a list of the voters, and the table has a row for each. */
  readonly isListed: boolean;
  readonly gaps: readonly string[];
}

function readControllers(sources: readonly Source[], unused: Damage[]): Quorum {
  const listed = readLines(sources, VOTERS, ([, current, configured]) => {
    const ids =
      configured?.matchAll(/(\d+)@/g) ??
      (current ?? '').matchAll(current?.includes('"id"') === true ? /"id":\s*(\d+)/g : /(\d+)/g);
    return [...ids].map(([, id]) => [Number(id), 'unknown'] as const);
  });
  const fields = new Map(readLines(sources, QUORUM_FIELD, ([, name, value]) => [name, Number(value)] as const));
  const tables = readTables(sources, /^\s*NodeId\s.*\sStatus\s*$/, ({ nodeid = '', lag = '0', status: role = '' }) =>
    /^\d+ -?\d+ (?:Leader|Follower|Observer)$/.test(`${nodeid} ${lag} ${role}`),
  );
  const rows = tables.flatMap((table) => table.rows);
  unused.push(...tables.flatMap(({ damage }) => damage));
  const newestMs = Math.max(...rows.map((row) => Number(row.lastfetchtimestamp) || 0));
  const observed = rows
    .filter((row) => row.status !== 'Observer')
    .map(({ nodeid, lag, lastfetchtimestamp: fetched = '' }): [number, NodeState] => {
      const isSilent = /^-?\d+$/.test(fetched)
        ? newestMs - Number(fetched) > FETCH_AGE_MS_MAX
        : Number.parseInt(fetched, 10) > FETCH_AGE_MS_MAX;
      return [Number(nodeid), isSilent ? 'down' : Number(lag) > CONTROLLER_LAG_MAX ? 'behind' : 'up'];
    });
  const controllers = new Map([...listed.flat(), ...observed]);
  const hasAllRows = [...controllers.values()].every((state) => state !== 'unknown');
  if (rows.length > 0 && !(hasAllRows && rows.some((row) => row.status === 'Leader')))
    unused.push(missingRows('The table of the controller quorum lacks its leader or a voter'));
  const isUnhealthy = Number(fields.get('LeaderId')) < 0 || Number(fields.get('MaxFollowerLag')) > CONTROLLER_LAG_MAX;
  const gaps =
    rows.length === 0 && isUnhealthy
      ? ['The controller quorum has a lagging follower or no leader. Add kafka-metadata-quorum describe --replication.']
      : [];
  return { controllers, isListed: listed.length > 0 && hasAllRows, gaps };
}

/** Returns the index of each node id. */
function addNodes(
  partitions: PartitionsByTopic,
  brokers: readonly Broker[],
  controllers: ReadonlyMap<number, NodeState>,
  { nodes, headlines }: Findings,
): ReadonlyMap<number, number> {
  const inSync = new Set<number>();
  const holders = new Set<number>();
  // A running broker would lead the partitions of which it is the last in-sync replica.
  const failed = new Set<number>();
  for (const ofTopic of partitions.values()) {
    for (const { replicas, isr, lastInSync } of ofTopic) {
      if (lastInSync !== undefined) for (const id of lastInSync) failed.add(id);
      if (replicas.length > isr.length) for (const id of replicas) holders.add(id);
      for (const id of isr) inSync.add(id);
    }
  }
  for (const id of inSync) holders.add(id);
  const ids = [...new Set([...holders, ...brokers.map(({ id }) => id), ...controllers.keys()])].sort((a, b) => a - b);
  const first = nodes.length;
  for (const id of ids) {
    const broker = brokers.find((each) => each.id === id);
    const isBroker = holders.has(id) || broker !== undefined;
    const isAbsent = (brokers.length > 0 && broker === undefined) || controllers.get(id) === 'down';
    const ofBroker = inSync.has(id)
      ? 'up'
      : !holders.has(id)
        ? 'unknown'
        : isAbsent || failed.has(id)
          ? 'down'
          : 'behind';
    nodes.push({
      name: String(id),
      role: [isBroker && 'broker', controllers.has(id) && 'controller'].filter((role) => role !== false).join(','),
      state: isBroker ? ofBroker : (controllers.get(id) ?? 'unknown'),
      address: broker?.address,
      zone: broker?.rack,
      aliases: [`broker-${id}`, `broker${id}`],
      podPattern: new RegExp(
        `^(?!.*(?:zookeeper|connect|mirror|exporter${isBroker && !controllers.has(id) ? '|controller' : ''})).*(?:kafka|broker|controller)(?:.*-)?${id}$`,
      ),
    });
  }
  const outOfSync = nodes.slice(first).filter(({ state, role }) => state === 'behind' && role !== 'controller');
  if (outOfSync.length > 0)
    headlines.push(
      `In no ISR, and so possibly down: broker ${excerpt(formatList(outOfSync.map(({ name }) => name)))}.`,
    );
  return new Map(ids.map((id, at) => [id, first + at]));
}

const REJECTED_WRITES =
  'min.insync.replicas exceeds the replication factor, so this release rejects every write with acks=all.';
const CAPPED_MIN_ISR =
  'min.insync.replicas exceeds the replication factor: brokers before Kafka 3.7 reject every write with acks=all, so raise the factor or lower the setting. Later ones cap it at the factor, as this answer does.';

/** Returns the topics whose min.insync.replicas exceeds their replication factor. */
function addPartitions(
  partitions: PartitionsByTopic,
  topics: ReadonlyMap<string, Topic>,
  indexOf: ReadonlyMap<number, number>,
  { values, given, release }: ProductSettings,
  findings: Findings,
): ReadonlySet<string> {
  const { acks } = values;
  const defaultMinIsr = Number(values['min.insync.replicas']);
  const affected = { capped: new Set<string>(), single: new Set<string>(), unreplicated: new Set<string>() };
  for (const [topic, ofTopic] of partitions) {
    // An unknown value proves only the outages that occur with any value.
    const minIsr = topics.get(topic)?.isDamaged === true ? 1 : (topics.get(topic)?.minIsr ?? defaultMinIsr);
    let factor = Number.POSITIVE_INFINITY;
    for (const { number, leader, replicas, isr } of ofTopic) {
      // Broker ids become node indices in place, which saves an array per partition.
      for (let at = 0; at < isr.length; at++) isr[at] = indexOf.get(isr[at] as number) ?? 0;
      const conditions = partitionConditions(isr, inSyncNeeds(acks, minIsr, replicas.length, release));
      if (acks !== 'all' && leader !== undefined)
        conditions.push({ effects: ['may_lose_writes'], nodes: [indexOf.get(leader) ?? 0], needed: 1 });
      const missingReplicas = replicas.length - isr.length;
      findings.groups.push({ name: `${topic}-${number}`, kind: 'partition', missingReplicas, conditions });
      factor = Math.min(factor, replicas.length);
    }
    if (minIsr > factor && (acks === 'all' || topic === OFFSETS_TOPIC)) affected.capped.add(topic);
    if (factor === 1) affected.unreplicated.add(topic);
    else if (minIsr === 1 && (topics.get(topic)?.minIsr !== undefined || given.has('min.insync.replicas')))
      affected.single.add(topic);
  }
  const all = [...topics.values()];
  const unclean = all.filter(({ isUnclean }) => isUnclean || values['unclean.leader.election.enable'] === true);
  findings.warnings.push(
    ...aboutTopics(affected.unreplicated, 'the replication factor is 1.'),
    ...aboutTopics(new Set(unclean.map(({ name }) => name)), UNCLEAN_ELECTION),
    ...aboutTopics(affected.single, 'min.insync.replicas is 1, so a record can be acknowledged while on one replica.'),
  );
  if (
    !given.has('min.insync.replicas') &&
    all.some(({ minIsr, hasConfigs, isDamaged }) => hasConfigs && isDamaged !== true && minIsr === undefined)
  )
    findings.provisos.push(
      'min.insync.replicas is assumed to be 1 where Configs lacks it. A higher broker default stops writes sooner.',
    );
  if (!given.has('acks') && partitions.size > 0) {
    findings.assumptions.push('Producers are assumed to use acks=all.');
    const [assumed, other] = likelyAcks(release);
    findings.assumedSettings.push(assumed && other ? { name: 'acks', assumed, other, isGuess: true } : OPEN_ACKS);
  }
  if (given.has('min.insync.replicas') && all.some(({ minIsr = defaultMinIsr }) => minIsr !== defaultMinIsr))
    findings.assumptions.push(
      `Topics whose Configs show min.insync.replicas keep that value instead of ${defaultMinIsr}.`,
    );
  return affected.capped;
}

function aboutTopics(topics: ReadonlySet<string>, clause: string): string[] {
  const [first] = topics;
  if (first === undefined) return [];
  return [`For ${excerpt(first)}${topics.size > 1 ? ` and ${plural(topics.size - 1, 'other topic')}` : ''}, ${clause}`];
}

/** Reads `redis-cli cluster nodes`, and nodes.conf, which has the same lines. */
import { type Account, type Damage, malformedLines, missingRows } from '../../../engines/audit/status/account.ts';
import { readLines } from '../../../engines/audit/status/source.ts';
import {
  excerpt,
  type Findings,
  hostOf,
  latestByKey,
  type StatusFormat,
} from '../../../engines/audit/status/status-format.ts';
import type { Member } from '../replication.ts';
import { majorityOf, plainMember, STOPS, stopped } from '../voting.ts';
import { readClusterCheck } from './cluster-check.ts';
import { addClusterInfo, type ClusterInfo, readClusterInfo, SLOTS } from './cluster-info.ts';
import { type RedisNode, slotRanges } from './redis-node.ts';
import { coverageRemark, redisGroups } from './replication.ts';

/** Node ids are hexadecimal, but reports often shorten them or replace them with labels such as M1. */
const NODE =
  /^\W{0,4}(\w[\w.-]{0,39})\s+(\S*:\d+\S*)\s+([a-z?,]+)\s+(-|\w[\w.-]*)\s+\d+\s+\d+\s+\d+\s+((?:dis)?connected)(.*)/;

const CLUSTER_DOWN =
  'With cluster-require-full-coverage, the default, healthy shards also answer CLUSTERDOWN until every slot has a master.';

const NO_MAJORITY =
  'This node cannot reach a majority of the masters, so no replica on its side is promoted automatically.';
const TOO_FEW_MASTERS =
  'Automatic failover needs at least 3 masters with slots. Replicas and masters without slots do not vote.';
const NOT_PROMOTED = "A failed master's replica has not taken over.";

export const status: StatusFormat = {
  product: 'redis-cluster',
  commands: 'redis-cli cluster nodes, --cluster check, or cluster info',
  signature: new RegExp(`${NODE.source}|Performing Cluster Check`, 'm'),
  read: (sources, findings, settings) => {
    const unused: Damage[] = [];
    const rows = readLines(sources, NODE, nodeOf);
    const seen = rows.filter(({ flags }) => !flags.includes('handshake'));
    if (seen.length === 0) seen.push(...readClusterCheck(sources, findings, unused));
    const info = readClusterInfo(sources, findings);
    if (seen.length === 0) return addClusterInfo(info, findings);
    unused.push(...malformedLines(sources, /^\s*[0-9a-f]{40}\b/));
    const byId = latestByKey(
      seen,
      ({ id }) => id,
      ({ master, state, ranges }) => [master, state, ranges],
      findings,
    );
    const listed = [...byId.values()].sort((a, b) => Number(a.name > b.name) - Number(a.name < b.name));
    const hasUnownedSlots = reportSlots(listed, findings);
    const account = accountOf(rows.length > 0 ? rows : listed, info, unused);
    // Masters that the output lacks also vote, so unowned slots leave the majority unknown.
    const all = hasUnownedSlots ? listed : withUnreachableMajority(listed);
    if ((info.get('cluster_state')?.value ?? 'ok') !== 'ok')
      findings.gaps.push(
        'CLUSTER INFO reports cluster_state:fail, so that node rejects requests. Compare CLUSTER NODES of several nodes.',
      );
    if (readLines(sources, /^\s*vars currentEpoch \d/, () => true).length > 0)
      findings.scopes.push({
        gap: 'nodes.conf is a saved layout, not the current state. Pass CLUSTER NODES.',
        covered: 'the saved layout',
      });
    const members = new Map(all.map((node) => [node, addNode(node, all, findings)]));
    const masters = all.filter(({ ranges }) => ranges.length > 0);
    const shards = masters.map((master) =>
      [master, ...all.filter((node) => node.master === master.id)].map((node) => members.get(node) as Member),
    );
    const { values } = settings();
    const [quorum, ...groups] = redisGroups(
      shards,
      ([first]) => {
        const { ranges = [] } = masters.find((master) => members.get(master) === first) ?? {};
        return `slots ${ranges[0]?.join('-')}${ranges.length > 1 ? ' and others' : ''}`;
      },
      values,
    );
    if (quorum === undefined || masters.length === 0) return account;
    // A failed master that still owns slots has not been replaced.
    const current = groups.map((group, at) =>
      masters[at]?.state === 'down' ? { ...group, conditions: [...group.conditions, stopped(STOPS)] } : group,
    );
    const keepsReads = values['cluster-allow-reads-when-down'] === true;
    const needsCoverage = values['cluster-require-full-coverage'] === true;
    const shared = needsCoverage ? { sharedOutage: 'slot coverage', keepsReads } : {};
    findings.groups.push(...(hasUnownedSlots ? [] : [quorum]), ...current.map((group) => ({ ...group, ...shared })));
    findings.headlines.push(...explainSuspect(all));
    if (!hasUnownedSlots) findings.headlines.push(...explainFailedMasters(all, needsCoverage && !keepsReads));
    if (!hasUnownedSlots && masters.length < 3 && all.length > masters.length) findings.headlines.push(TOO_FEW_MASTERS);
    if (all.some(({ master, state }) => master !== '-' && state === 'up'))
      findings.caveats.push('Replicas are assumed to be in sync. Confirm with master_link_status in INFO replication.');
    findings.assumptions.push(coverageRemark(values));
    return account;
  },
};

/** Covered slots prove only that every master is listed; the count in CLUSTER INFO also covers the replicas. */
function accountOf(nodes: readonly RedisNode[], info: ClusterInfo, damage: readonly Damage[]): Account {
  const ids = new Set(nodes.map(({ id }) => id));
  const known = Number(info.get('cluster_known_nodes')?.value);
  const lacksRows =
    nodes.some(({ master }) => master !== '-' && !ids.has(master)) ||
    !nodes.some(({ flags }) => flags.includes('myself'));
  const unused = [...damage];
  if (lacksRows) unused.push(missingRows('The output lacks the node marked "myself", or the master of a replica'));
  if (known > ids.size)
    unused.push(missingRows(`The output lists ${ids.size} of the ${known} nodes that CLUSTER INFO counts`));
  return { unused, unproven: known === ids.size ? [] : [{ confirmWith: 'redis-cli cluster info' }] };
}

function explainSuspect(nodes: readonly RedisNode[]): string[] {
  const suspect = nodes.find(({ state }) => state === 'unknown');
  return suspect === undefined
    ? []
    : [
        `${suspect.name} is suspected or disconnected, but no failure is confirmed. Compare the output of another node.`,
      ];
}

function lacksMajority(nodes: readonly RedisNode[], isLost: (node: RedisNode) => boolean): boolean {
  const masters = nodes.filter(({ ranges }) => ranges.length > 0);
  return masters.length > 0 && masters.filter((master) => !isLost(master)).length < majorityOf(masters.length);
}

/** Confirming a failure takes a majority of the masters. Without one, `fail?` is final, and the node stops serving. */
function withUnreachableMajority(nodes: RedisNode[]): RedisNode[] {
  const isFailing = ({ flags }: RedisNode): boolean => flags.includes('fail?') || flags.includes('fail');
  return lacksMajority(nodes, isFailing)
    ? nodes.map((node) => (isFailing(node) ? { ...node, state: 'down' } : node))
    : nodes;
}

function explainFailedMasters(nodes: readonly RedisNode[], stopsAllShards: boolean): string[] {
  const failed = nodes.filter(({ ranges, state }) => ranges.length > 0 && state === 'down');
  if (failed.length === 0) return [];
  if (lacksMajority(nodes, ({ state }) => state === 'down')) return [NO_MAJORITY];
  const hasReplica = nodes.some(({ master, state }) => state === 'up' && failed.some(({ id }) => id === master));
  return [...(hasReplica ? [NOT_PROMOTED] : []), ...(stopsAllShards ? [CLUSTER_DOWN] : [])];
}

function nodeOf([, id = '', address = '', flagText = '', master = '', link, slots = '']: RegExpExecArray): RedisNode {
  const flags = flagText.split(',');
  const isSuspected = flags.includes('fail?') || (link === 'disconnected' && !flags.includes('myself'));
  const [endpoint = '', hostname] = address.split(',');
  return {
    id,
    name: excerpt(endpoint.replace(/@.*/, '')),
    hostname: hostname === '' ? undefined : hostname,
    flags,
    master,
    state: flags.includes('fail') || flags.includes('noaddr') ? 'down' : isSuspected ? 'unknown' : 'up',
    ranges: slotRanges(slots),
  };
}

/** Returns true if some slots have no master. */
function reportSlots(nodes: readonly RedisNode[], { gaps }: Findings): boolean {
  const owners = new Uint8Array(SLOTS);
  let isShared = false;
  for (const [first, last] of nodes.flatMap(({ ranges }) => ranges)) {
    isShared ||= owners.subarray(first, last + 1).includes(1);
    owners.fill(1, first, last + 1);
  }
  const unowned = owners.filter((owner) => owner === 0).length;
  if (isShared) gaps.push('Some slots have two masters. Pass the output of one node of one cluster.');
  if (unowned > 0)
    gaps.push(
      `${unowned} of the ${SLOTS} slots have no master: the output is truncated, or their keys are unavailable (CLUSTER INFO tells which).`,
    );
  return unowned > 0;
}

function addNode(node: RedisNode, all: readonly RedisNode[], { nodes }: Findings): Member {
  const { id, hostname, flags, state, ranges } = node;
  // A node that restarted under a new id keeps its address, and a node without an address is ":0".
  const isUnique =
    !node.name.startsWith(':') && !all.some((other) => other !== node && other.name === node.name && state !== 'up');
  const name = isUnique ? node.name : id.slice(0, 8);
  const isLeader = ranges.length > 0;
  const role = isLeader ? 'master' : flags.includes('master') ? 'master without slots' : 'replica';
  const aliases = [id, ...(hostname === undefined ? [] : [hostname, hostname.split('.')[0] ?? ''])];
  const index =
    nodes.push({ name, role, state, isLeader, restartsLast: isLeader, address: hostOf(node.name), aliases }) - 1;
  return { ...plainMember(index, name), state, isLeader, canLead: !flags.includes('nofailover') };
}

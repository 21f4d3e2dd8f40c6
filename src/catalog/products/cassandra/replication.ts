/**
 * Cassandra and ScyllaDB. Each token range has `replication_factor` replicas in every data center, as with
 * NetworkTopologyStrategy.
 */

import type { Condition, Effect } from '../../../engines/audit/cluster.ts';
import { isMet } from '../../../engines/audit/conditions.ts';
import { choice, integer, type SettingValue, type SettingValues } from '../../../engines/protocols/settings.ts';
import { type Fact, fact } from '../../../kernel/fact.ts';
import { fail, renderReceived } from '../../../kernel/failure.ts';
import { formatList, plural } from '../../../kernel/format.ts';
import { byDefault, usually } from '../likely-values.ts';
import {
  acknowledgedCopies,
  describePlacement,
  membersBySite,
  placedCondition,
  REPLICAS_MAX,
  USUAL_FACTOR,
} from '../placement.ts';
import type { Member, ProductRules, Replication, SimulationModel } from '../replication.ts';
import { sameAs } from '../settings.ts';
import { atLeast, groupOf, majorityOf, running } from '../voting.ts';
import { assumeRacks } from './layout.ts';

const SOURCE = 'https://cassandra.apache.org/doc/5.0/cassandra/architecture/dynamo.html#tunable-consistency';

const LEVELS = [
  'LOCAL_ONE',
  'ONE',
  'TWO',
  'THREE',
  'QUORUM',
  'LOCAL_QUORUM',
  'EACH_QUORUM',
  'ALL',
  'SERIAL',
  'LOCAL_SERIAL',
  'ANY',
] as const;

export const replication: Replication = {
  settings: [
    choice('write', LEVELS)('is the consistency level of writes'),
    choice('read', LEVELS)('is the consistency level of reads'),
    integer('replication_factor', 0, [0, REPLICAS_MAX])('is the number of replicas per data center, or 0 if unknown'),
    {
      name: 'datacenters',
      kind: 'text',
      default: '',
      form: 'replication factors by data center, e.g. "dc1:3,dc2:2"',
      description: 'is the replication map of NetworkTopologyStrategy',
    },
    choice('class', ['NetworkTopologyStrategy', 'SimpleStrategy'])('is the replication strategy of the keyspace'),
    choice('sites', ['datacenters', 'racks'])('says what the sites or zones are'),
  ],
  suggestedValues: { write: ['ONE', 'QUORUM', 'ALL'], read: ['ONE', 'QUORUM', 'ALL'] },
  assumedDefaults: [
    {
      name: 'replication_factor',
      impliedBy: ['datacenters'],
      values: (nodes) => [usually(Math.min(USUAL_FACTOR, nodes)), byDefault(1)],
    },
  ],
  alternatives: [{ settings: { write: 'LOCAL_QUORUM', read: 'LOCAL_QUORUM' }, isAsLikely: true }],
  spellings: {
    consistency: (level) => ({ read: level, write: level }),
    consistency_level: (level) => ({ read: level, write: level }),
    read_consistency: sameAs('read'),
    write_consistency: sameAs('write'),
    read_consistency_level: sameAs('read'),
    write_consistency_level: sameAs('write'),
    cl: (level) => ({ read: level, write: level }),
    read_cl: sameAs('read'),
    write_cl: sameAs('write'),
    rf: sameAs('replication_factor'),
    'replication.replication_factor': sameAs('replication_factor'),
    'replication.class': sameAs('class'),
    strategy: sameAs('class'),
    replication_strategy: sameAs('class'),
  },
  normalizeSettings,
  layoutRules: [assumeRacks],
  recommended: { replication_factor: 3, write: 'QUORUM', read: 'QUORUM' },
  rules,
  consistency: ({ write, read }, replicas) => ({
    replication: 'leaderless',
    writeQuorum: requiredReplicas(write, replicas),
    readQuorum: requiredReplicas(read, replicas),
    // Read repair blocks, but reaches only the replicas that the read queried.
    readRepair: requiredReplicas(read, replicas) >= majorityOf(replicas) ? 'blocking' : 'background',
    repairsReadQuorum: true,
    versions: [write, read].every((level) => String(level).endsWith('SERIAL')) ? 'quorum' : 'wall_clock',
    // A hint on the coordinator is enough for ANY.
    sloppyQuorum: write === 'ANY',
  }),
  readBehavior,
  simulation,
  facts: [
    fact(
      SOURCE,
      'A request waits for the number of replicas that its consistency level names. LOCAL levels count only those in the data center of the coordinator.',
    ),
    fact(SOURCE, 'Timestamps decide which write wins, so clock skew can lose a later write.'),
  ],
};

function readBehavior({ write, read }: SettingValues): Fact | undefined {
  if (![write, read].some(isLocalLevel)) return undefined;
  return fact(
    SOURCE,
    'A LOCAL level waits only for replicas in one data center, so a read in another one can miss the write.',
  );
}

/** Hints do not count toward a consistency level, so the quorums are strict. */
function simulation({ write, read, replication_factor: factor }: SettingValues, nodes: number): SimulationModel {
  const replicas = Number(factor) || Math.min(3, nodes);
  return {
    protocol: 'dynamo',
    settings: {
      n_replicas: replicas,
      write_quorum: requiredReplicas(write, replicas),
      read_quorum: requiredReplicas(read, replicas),
      sloppy_quorum: write === 'ANY',
    },
    differs: `it has one data center with ${replicas} replicas per key, and keeps concurrent writes as siblings instead of only the latest. It understates availability, because its clients do not avoid failed nodes`,
  };
}

const COUNTS: Readonly<Record<string, number>> = { ANY: 1, ONE: 1, LOCAL_ONE: 1, TWO: 2, THREE: 3 };

const DATACENTER_FACTOR = /^(?:replication|replication_factor|rf)\.(?!class$|replication_factor$|factor$)(.+)/;

/** Collects the entries of a keyspace's replication map, such as `replication.dc1`, in `datacenters`. */
function normalizeSettings(settings: SettingValues): SettingValues {
  const entries = Object.entries(settings);
  const factors = entries.filter(([name]) => DATACENTER_FACTOR.test(name));
  if (factors.length === 0) return settings;
  return {
    ...Object.fromEntries(entries.filter((entry) => !factors.includes(entry))),
    datacenters: factors.map(([name, factor]) => `${name.replace(DATACENTER_FACTOR, '$1')}:${factor}`).join(','),
  };
}

export function responsesFor(level: SettingValue | undefined, replicas: number): number {
  return level === 'ALL' ? replicas : (COUNTS[String(level)] ?? majorityOf(replicas));
}

/** Returns the number of replicas that must respond in one data center. */
function requiredReplicas(level: SettingValue | undefined, replicas: number): number {
  const count = responsesFor(level, replicas);
  return count <= replicas ? count : failOnCount(level, replicas);
}

interface DataCenter {
  readonly members: readonly Member[];
  /** The keyspace's replication factor, which may exceed the number of nodes. */
  readonly factor: number;
}

function rules(members: readonly Member[], settings: SettingValues): ProductRules {
  const { write, read } = settings;
  rejectAnyForReads(read);
  const centers = dataCenters(members, settings);
  const clients = clientCenters(centers);
  const isZoneAware = settings.class !== 'SimpleStrategy';
  const conditions = [
    ...requestConditions(centers, clients, settings),
    levelCondition('loses_data', 'ONE', centers, isZoneAware),
    ...writeLossConditions(write, centers, isZoneAware),
  ];
  const replicas = replicasIn(centers);
  const isPartitioned = replicas < members.length;
  const isLocal = [read, write].some(isLocalLevel) && centers.length > 1;
  const isFactorAssumed = settings.replication_factor === 0 && settings.datacenters === '';
  const levels = `writes ${String(write)}, reads ${String(read)}`;
  const largest = Math.max(...centers.map(({ factor }) => factor));
  const crowded = centers.find((center) => center.factor > center.members.length);
  return {
    groups: [groupOf('any', 'token range', members, conditions)],
    formula: levels,
    isWorstCase: isPartitioned,
    layout: `${plural(replicas, 'replica')} per token range, ${levels}`,
    ...(isLocal && localScope(centers, clients, settings)),
    siteRemedy: siteRemedy(centers, settings),
    scope: [
      isFactorAssumed ? `replication_factor=${largest}` : '',
      centers.length > 1
        ? `each site is a data center with up to ${plural(largest, 'replica')} (for racks, add sites=racks to the settings)`
        : describePlacement({ kind: 'token range', members, replicas, isZoneAware }),
    ],
    remarks: [
      ...(crowded === undefined
        ? []
        : [
            `A replication factor of ${crowded.factor} exceeds the ${plural(crowded.members.length, 'node')}, and consistency levels count the missing replicas as down.`,
          ]),
      ...(isLocal
        ? [
            `LOCAL levels count replicas only in the client's data center${[read, write].every(isLocalLevel) ? ', so a read in another one can be stale' : ''}.`,
          ]
        : []),
    ],
    assumes: ['Logins, schema changes and topology changes are not covered.'],
  };
}

/** A data center can serve its own clients if it has a quorum of its replicas. */
function siteRemedy(centers: readonly DataCenter[], { read, write }: SettingValues): ProductRules['siteRemedy'] {
  if (centers.filter(({ members, factor }) => factor > 0 && members.length >= majorityOf(factor)).length < 2)
    return undefined;
  const local = (level: SettingValue | undefined): SettingValue =>
    level === 'SERIAL' ? 'LOCAL_SERIAL' : 'LOCAL_QUORUM';
  const loss = [read, write].includes('SERIAL')
    ? 'lightweight transactions in different ones can conflict'
    : 'a read in another one can be stale';
  const third = centers.length === 2 ? ' (a global quorum needs a third)' : '';
  return {
    settings: Object.fromEntries(
      Object.entries({ write, read })
        .filter(([, level]) => !isLocalLevel(level))
        .map(([name, level]) => [name, local(level)]),
    ),
    effect: `each data center then continues alone, but ${loss}, and destroying one can lose writes${third}`,
  };
}

/** The conditions under which the clients of every data center in `clients` can read and write. */
function requestConditions(
  centers: readonly DataCenter[],
  clients: readonly DataCenter[],
  { read, write, class: strategy }: SettingValues,
): Condition[] {
  const conditionsOf = (effect: Effect, level: SettingValue | undefined): Condition[] => {
    const separate = level === 'EACH_QUORUM' ? centers.filter(({ factor }) => factor > 0) : clients;
    const scopes = level === 'EACH_QUORUM' || isLocalLevel(level) ? separate.map((center) => [center]) : [centers];
    return scopes.map((scope) => levelCondition(effect, level, scope, strategy !== 'SimpleStrategy'));
  };
  return [
    ...conditionsOf('stops_reads', read),
    // With ANY, a hint on the coordinator is enough.
    ...(write === 'ANY' ? [atLeast(['stops_writes'], 1, membersOf(centers))] : conditionsOf('stops_writes', write)),
  ];
}

function levelCondition(
  effect: Effect,
  level: SettingValue | undefined,
  scope: readonly DataCenter[],
  isZoneAware: boolean,
): Condition {
  // A consistency level counts the configured replicas, even if there are fewer nodes.
  const needed = responsesFor(
    level,
    total(scope, ({ factor }) => factor),
  );
  const holders = scope.flatMap((center) => (center.factor === 0 ? [] : center.members));
  return placedCondition(
    { effects: [effect], needed },
    isZoneAware ? membersBySite(holders) : [holders],
    replicasIn(scope),
  );
}

function isLocalLevel(level: SettingValue | undefined): boolean {
  return String(level).startsWith('LOCAL_');
}

function membersOf(centers: readonly DataCenter[]): Member[] {
  return centers.flatMap(({ members }) => members).sort((a, b) => a.index - b.index);
}

/** Clients of any data center may write, and a LOCAL level waits for no other one. */
function writeLossConditions(
  level: SettingValue | undefined,
  centers: readonly DataCenter[],
  isZoneAware: boolean,
): Condition[] {
  const holding = centers.filter(({ factor }) => factor > 0);
  const scopes = isLocalLevel(level) ? holding.map((center) => [center]) : [holding];
  return scopes.map((scope) => {
    const acks =
      level === 'EACH_QUORUM'
        ? total(scope, ({ factor }) => majorityOf(factor))
        : responsesFor(
            level,
            total(scope, ({ factor }) => factor),
          );
    const holders = scope.flatMap(({ members }) => members);
    const replicas = replicasIn(scope);
    return placedCondition(
      acknowledgedCopies(acks, replicas),
      isZoneAware ? membersBySite(holders) : [holders],
      replicas,
    );
  });
}

function replicasIn(scope: readonly DataCenter[]): number {
  return total(scope, ({ members, factor }) => Math.min(members.length, factor));
}

function total(scope: readonly DataCenter[], countOf: (center: DataCenter) => number): number {
  return scope.reduce((sum, center) => sum + countOf(center), 0);
}

/** Every data center with replicas has clients, unless it is down: its clients must then use another one. */
function clientCenters(centers: readonly DataCenter[]): readonly DataCenter[] {
  const holding = centers.filter(({ factor }) => factor > 0);
  const usable = holding.filter(({ members }) => running(members).length > 0);
  return usable.length > 0 ? usable : holding.length > 0 ? holding : centers;
}

function localScope(
  centers: readonly DataCenter[],
  clients: readonly DataCenter[],
  settings: SettingValues,
): Partial<ProductRules> {
  const members = membersOf(centers);
  const siteGroups = clients.map((center) =>
    groupOf(center.members[0]?.site ?? '', 'token range', members, requestConditions(centers, [center], settings)),
  );
  const lost = Uint8Array.from(members, ({ state }) => Number(state === 'down'));
  const stopped = siteGroups.filter(({ conditions }) => conditions.some((condition) => !isMet(condition, lost)));
  return {
    siteGroups,
    extent: `for clients at ${formatList((stopped.length > 0 ? stopped : siteGroups).map(({ name }) => name))}`,
    siteLoss: [settings.read, settings.write].every(isLocalLevel)
      ? 'losing a data center stops only its own clients, until they switch to another one'
      : undefined,
  };
}

function dataCenters(members: readonly Member[], settings: SettingValues): DataCenter[] {
  const isOneCenter = settings.sites === 'racks' || settings.class === 'SimpleStrategy';
  const sites = isOneCenter ? [members] : membersBySite(members);
  if (settings.datacenters === '') {
    const given = Number(settings.replication_factor);
    return sites.map((each) => ({ members: each, factor: given || Math.min(USUAL_FACTOR, each.length) }));
  }
  const factors = datacenterFactors(settings);
  const isUnnamed = sites.length === 1 && factors.size === 1 && (isOneCenter || members[0]?.site === undefined);
  const factorOf = ([first]: readonly Member[]): number =>
    (isUnnamed ? [...factors.values()][0] : factors.get(first?.site ?? '')) ?? 0;
  const centers = sites.map((each) => ({ members: each, factor: factorOf(each) }));
  const isKnown = isUnnamed || [...factors.keys()].every((name) => members.some(({ site }) => site === name));
  // The placement spreads replicas evenly, so it cannot express different factors below the node counts.
  const partial = centers.filter((center) => center.factor > 0 && center.factor < center.members.length);
  const isEven = partial.every(({ factor }) =>
    centers.every((other) => other.factor <= factor && (other.factor === factor || !partial.includes(other))),
  );
  const isGlobal = [settings.read, settings.write].some((level) => !/^(?:LOCAL_|EACH_)/.test(String(level)));
  if (isKnown && (isEven || !isGlobal)) return centers;
  return fail('input/conflict', {
    message: isKnown
      ? 'different factors per data center are modeled only for LOCAL and EACH levels'
      : 'the replication map does not match the data centers. Cassandra places no replicas in a data center whose name differs',
    path: 'settings.datacenters',
    received: renderReceived(settings.datacenters),
    expected: 'a replication factor for each site, under its exact name',
    nextStep: 'Pass e.g. {"sites":{"dc1":3,"dc2":3},"settings":{"datacenters":"dc1:3,dc2:3"}}.',
  });
}

export function datacenterFactors({ datacenters }: SettingValues): ReadonlyMap<string, number> {
  const entries = datacenters === '' ? [] : String(datacenters).split(',');
  return new Map(
    entries.map((entry) => {
      const [, name, factor] = /^\s*([^:]*[^:\s])\s*:\s*(\d{1,2})\s*$/.exec(entry) ?? [];
      if (name !== undefined) return [name, Number(factor)];
      return fail('input/invalid', {
        message: 'the replication map has an invalid entry',
        path: 'settings.datacenters',
        received: renderReceived(entry),
        expected: 'a data center and its replication factor',
        nextStep: 'Pass e.g. {"settings":{"datacenters":"dc1:3,dc2:2"}}.',
      });
    }),
  );
}

function rejectAnyForReads(read: SettingValue | undefined): void {
  if (read !== 'ANY') return;
  fail('input/invalid', {
    message: 'ANY ConsistencyLevel is only supported for writes',
    path: 'settings.read',
    received: renderReceived(read),
    expected: 'another level, e.g. ONE',
    nextStep: 'Pass {"settings":{"read":"ONE"}}.',
  });
}

function failOnCount(level: SettingValue | undefined, replicas: number): never {
  return fail('input/conflict', {
    message: 'this consistency level needs more replicas than exist',
    path: 'settings',
    received: renderReceived(level),
    expected: `a level that ${replicas} replicas can meet`,
    nextStep: 'Pass e.g. {"settings":{"write":"QUORUM","read":"QUORUM"}}, or more nodes.',
  });
}

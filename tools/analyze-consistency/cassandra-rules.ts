/** Input rules that reduce Cassandra's consistency levels and replication map to N, R and W. */

import { datacenterFactors } from '../../src/catalog/products/cassandra/replication.ts';
import { findProduct, settingsOf } from '../../src/catalog/products/catalog.ts';
import type { ProductFacet } from '../../src/catalog/products/product.ts';
import { translateSettings } from '../../src/catalog/products/settings.ts';
import { quorumsIntersect } from '../../src/engines/consistency/guarantees/hazards.ts';
import { majorityOf } from '../../src/engines/consistency/guarantees/replication-config.ts';
import type { SettingValues } from '../../src/engines/protocols/settings.ts';
import { fail } from '../../src/kernel/failure.ts';
import type { Adjustment, InputRule } from '../../src/kernel/input-rules.ts';
import { findName } from '../../src/kernel/names.ts';
import { arg, text } from '../../src/kernel/text.ts';
import { formatSettings } from '../analyze-quorum/alternatives.ts';
import { DEFAULT_NODE_COUNT } from '../analyze-quorum/product-model.ts';
import { configFrom } from './configuration.ts';
import { withDoubt } from './doubts.ts';
import { type ConsistencyRequest, REPLICAS_MAX } from './schema.ts';

type Product = ProductFacet<'replication'>;
type Adjusted = Adjustment<ConsistencyRequest> | undefined;

function forCassandra(
  rule: (request: ConsistencyRequest, product: Product) => Adjusted,
): InputRule<ConsistencyRequest> {
  return (request) => {
    const product = findProduct(request.system ?? '', 'replication');
    return product?.id === 'cassandra' ? rule(request, product) : undefined;
  };
}

const SERIAL_LEVELS = ['SERIAL', 'LOCAL_SERIAL'];

/** Drivers send a serial level with plain writes too, so only serial reads suggest that the writes are conditional. */
export const useSerialConsistency = forCassandra(({ settings = {} }, product) => {
  const name = Object.keys(settings).find((each) => findName(each, ['serial_consistency', 'serial_consistency_level']));
  if (name === undefined) return undefined;
  const { [name]: given, ...others } = settings;
  const level = findName(String(given), SERIAL_LEVELS);
  const values = translateSettings(product, others);
  if (level === undefined || !SERIAL_LEVELS.includes(values.read ?? '')) return undefined;
  return {
    change: { settings: { ...values, write: level } },
    conditions: [
      `Assumed: every write is a lightweight transaction at ${level}. The write level then applies only to its commit.`,
    ],
  };
});

/** The table option `read_repair` is BLOCKING by default, and NONE gives up monotonic quorum reads. */
export const useReadRepairOption = forCassandra(({ settings = {}, read_repair: repair }) => {
  const { [findName('read_repair', Object.keys(settings)) ?? 'read_repair']: given, ...others } = settings;
  const option = findName(String(given), ['NONE', 'BLOCKING']);
  if (repair !== undefined || option === undefined) return undefined;
  return { change: { settings: others, ...(option === 'NONE' && { read_repair: 'none' as const }) } };
});

export const QUORUM_SIZE_RULES = [
  nameDefaultLevels,
  nameSingleDatacenter,
  expandDatacenterCount,
  useReplicationFactor,
  useReadRepair,
].map(forCassandra);

function nameDefaultLevels(request: ConsistencyRequest, product: Product): Adjusted {
  const given = translateSettings(product, request.settings ?? {});
  const omitted = Object.entries(settingsOf(product)).filter(
    ([name]) => (name === 'read' || name === 'write') && (given[name] ?? request[`${name}_quorum`]) === undefined,
  );
  return omitted.length === 0
    ? undefined
    : {
        change: {},
        conditions: [`Assumed: ${formatSettings(Object.fromEntries(omitted))}, the default of most drivers.`],
      };
}

function nameSingleDatacenter({ settings = {} }: ConsistencyRequest, product: Product): Adjusted {
  const { read, write, datacenters } = translateSettings(product, settings);
  const isPerDatacenter = [read, write].some((level) => /^(?:LOCAL|EACH)_QUORUM$/i.test(String(level)));
  return isPerDatacenter && datacenters === undefined
    ? {
        change: {},
        conditions: [
          text`Assumed: all replicas are in one data center. Otherwise pass ${arg('settings.datacenters')}.`,
        ],
      }
    : undefined;
}

function expandDatacenterCount({ settings = {}, replicas }: ConsistencyRequest, product: Product): Adjusted {
  const { replication_factor: given, datacenters = '', ...others } = translateSettings(product, settings);
  if (!/^[1-9]$/.test(datacenters)) return undefined;
  const count = Number(datacenters);
  const mapOf = (size: number | string): string =>
    Array.from({ length: count }, (_, index) => `dc${index + 1}:${size}`).join(',');
  // The default of `replicas` is the usual factor of one data center. Another multiple of the count may be the total.
  if (given === undefined && count > 1 && replicas !== DEFAULT_NODE_COUNT && replicas % count === 0) {
    fail('input/invalid', {
      message: 'replicas can mean the total, or the number in each data center',
      path: 'settings.datacenters',
      received: `datacenters ${count}, replicas ${replicas}`,
      expected: 'the replication factor of each data center',
      nextStep: text`Set ${arg('settings.datacenters', mapOf(replicas / count))} or ${arg('settings.datacenters', mapOf(replicas))}.`,
    });
  }
  const factor = given ?? replicas;
  return {
    change: { settings: { ...others, datacenters: mapOf(factor) } },
    conditions: [`Assumed: each data center has ${factor} replicas.`],
  };
}

/** N is the replication factor: that of one data center if both levels count per data center, or else the total. */
function useReplicationFactor(request: ConsistencyRequest, product: Product): Adjusted {
  const { settings = {}, replicas } = request;
  const values = settingsOf(product, settings);
  const factors = [...datacenterFactors(values).values()];
  const total = factors.reduce((a, b) => a + b, 0) || Number(values.replication_factor) || replicas;
  if (total > REPLICAS_MAX) return undefined;
  const { datacenters: _map, replication_factor: factor, ...others } = translateSettings(product, settings);
  // A factor that equals N is removed, so that it is not reported as a setting without effect.
  if (total === replicas && factors.length === 0)
    return factor === undefined ? undefined : { change: { settings: others } };
  const globalLevels = factors.length > 1 ? asGlobalLevels(values, Math.min(...factors)) : {};
  if (globalLevels !== undefined) {
    const counted = Object.entries(globalLevels).map(([name, level]) => `. ${values[name]} counts as ${level}`);
    return {
      change: { replicas: total, settings: { ...others, ...globalLevels } },
      facts: [`N is the replication factor, ${total}${counted.join('')}.`],
    };
  }
  const change = { replicas: factors[0] ?? replicas, settings: others };
  if (values.write === 'EACH_QUORUM')
    return {
      change,
      facts: ['N is the replication factor of one data center. EACH_QUORUM writes reach a quorum in each.'],
    };
  const isLocal = [values.read, values.write].every((level) => String(level).startsWith('LOCAL_'));
  return withDoubt(request, 'with local writes, a read in another data center can be stale at any LOCAL level', {
    change,
    remedy: 'For the guarantees within one data center, pass only its replication factor.',
    conditions: isLocal ? [describeLocalReads({ ...request, ...change })] : [],
  });
}

function describeLocalReads(request: ConsistencyRequest): string {
  const config = configFrom(request);
  return config.replication !== 'leaderless' || quorumsIntersect(config)
    ? `If all clients use the first data center, every read reaches a replica that has the last completed write.`
    : 'Even within the first data center, a read can miss the write, because R + W does not exceed its replication factor.';
}

/**
 * A level without a prefix may use replicas of any data center, so a LOCAL level intersects it only by its size.
 * Returns undefined if the levels must be compared within a data center.
 */
function asGlobalLevels(values: SettingValues, smallestFactor: number): SettingValues | undefined {
  const [name, ...others] = ['read', 'write'].filter((each) => /^(?:LOCAL|EACH)_/.test(String(values[each])));
  if (name === undefined) return {};
  const sizes: Readonly<Record<string, number>> = { LOCAL_ONE: 1, LOCAL_QUORUM: majorityOf(smallestFactor) };
  const level = ['ONE', 'TWO', 'THREE'][(sizes[String(values[name])] ?? 0) - 1];
  return level === undefined || others.length > 0 ? undefined : { [name]: level };
}

/** Cassandra's read repair blocks, but reaches only the replicas that the read queried. */
function useReadRepair({ replicas, read_quorum: reads, read_repair: repair }: ConsistencyRequest): Adjusted {
  if (reads === undefined || repair !== undefined) return undefined;
  return { change: { read_repair: 2 * reads > replicas ? 'blocking' : 'background' } };
}

/** Reduces Cassandra's consistency levels and replication map to N, R and W. */
import type { SettingValues } from '../../../engines/protocols/settings.ts';
import { fail } from '../../../kernel/failure.ts';
import { findName } from '../../../kernel/names.ts';
import { arg, text } from '../../../kernel/text.ts';
import type { ConsistencyChange, ConsistencyQuestion, ConsistencyRule } from '../consistency-rule.ts';
import { REPLICAS_MAX, USUAL_FACTOR } from '../placement.ts';
import { formatSettings } from '../settings.ts';
import { majorityOf } from '../voting.ts';
import { datacenterFactors, responsesFor } from './replication.ts';

type Question = ConsistencyQuestion;
type Change = ConsistencyChange | undefined;

export const consistencyRules: readonly ConsistencyRule[] = [
  useSerialConsistency,
  useReadRepairOption,
  nameDefaultLevels,
  nameSingleDatacenter,
  expandDatacenterCount,
  useReplicationFactor,
  useReadRepair,
];

const SERIAL_LEVELS = ['SERIAL', 'LOCAL_SERIAL'];

/** Drivers send a serial level with plain writes too, so only serial reads suggest that the writes are conditional. */
function useSerialConsistency({ stated, otherSettings }: Question): Change {
  const name = Object.keys(otherSettings).find((each) =>
    findName(each, ['serial_consistency', 'serial_consistency_level']),
  );
  const level = findName(String(otherSettings[name ?? '']), SERIAL_LEVELS);
  if (name === undefined || level === undefined || !SERIAL_LEVELS.includes(String(stated.read))) return undefined;
  return {
    consumed: [name],
    settings: { write: level },
    conditions: [
      `Assumed: every write is a lightweight transaction at ${level}. The write level then applies only to its commit.`,
    ],
  };
}

/** The table option `read_repair` is BLOCKING by default, and NONE gives up monotonic quorum reads. */
function useReadRepairOption({ otherSettings, read_repair: repair }: Question): Change {
  const name = findName('read_repair', Object.keys(otherSettings)) ?? '';
  const option = findName(String(otherSettings[name]), ['NONE', 'BLOCKING']);
  if (repair !== undefined || option === undefined) return undefined;
  return { consumed: [name], change: option === 'NONE' ? { read_repair: 'none' } : {} };
}

function nameDefaultLevels(question: Question): Change {
  const omitted = Object.entries(question.values).filter(
    ([name]) =>
      (name === 'read' || name === 'write') && (question.stated[name] ?? question[`${name}_quorum`]) === undefined,
  );
  if (omitted.length === 0) return undefined;
  return { conditions: [`Assumed: ${formatSettings(Object.fromEntries(omitted))}, the default of most drivers.`] };
}

function nameSingleDatacenter({ stated: { read, write, datacenters } }: Question): Change {
  const isPerDatacenter = [read, write].some((level) => /^(?:LOCAL|EACH)_QUORUM$/.test(String(level)));
  if (!isPerDatacenter || datacenters !== undefined) return undefined;
  return {
    conditions: [text`Assumed: all replicas are in one data center. Otherwise pass ${arg('settings.datacenters')}.`],
  };
}

function expandDatacenterCount({ stated: { replication_factor: given, datacenters }, replicas }: Question): Change {
  if (!/^[1-9]$/.test(String(datacenters))) return undefined;
  const count = Number(datacenters);
  const mapOf = (size: number | string): string =>
    Array.from({ length: count }, (_, index) => `dc${index + 1}:${size}`).join(',');
  // The default of `replicas` is the usual factor of one data center. Another multiple of the count may be the total.
  if (given === undefined && count > 1 && replicas !== USUAL_FACTOR && replicas % count === 0) {
    fail('input/invalid', {
      message: 'replicas can mean the total, or the number in each data center',
      path: 'settings.datacenters',
      received: `datacenters ${count}, replicas ${replicas}`,
      expected: 'the replication factor of each data center',
      nextStep: text`Set ${arg('settings.datacenters', mapOf(replicas / count))} or ${arg('settings.datacenters', mapOf(replicas))}.`,
    });
  }
  const factor = Number(given ?? replicas);
  return {
    consumed: ['replication_factor'],
    settings: { datacenters: mapOf(factor) },
    conditions: [`Assumed: each data center has ${factor} replicas.`],
  };
}

/** N is the replication factor: that of one data center if both levels count per data center, or else the total. */
function useReplicationFactor(question: Question): Change {
  const { values, replicas } = question;
  const factors = [...datacenterFactors(values).values()];
  const total = factors.reduce((a, b) => a + b, 0) || Number(values.replication_factor) || replicas;
  if (total > REPLICAS_MAX) return undefined;
  const consumed = ['datacenters', 'replication_factor'];
  if (total === replicas && factors.length === 0) return { consumed };
  const settings = factors.length > 1 ? asGlobalLevels(values, Math.min(...factors)) : {};
  if (settings !== undefined) {
    const counted = Object.entries(settings).map(([name, level]) => `. ${values[name]} counts as ${level}`);
    return {
      consumed,
      settings,
      change: { replicas: total },
      facts: [`N is the replication factor, ${total}${counted.join('')}.`],
    };
  }
  const [local = replicas] = factors;
  if (values.write === 'EACH_QUORUM')
    return {
      consumed,
      change: { replicas: local },
      facts: ['N is the replication factor of one data center. EACH_QUORUM writes reach a quorum in each.'],
    };
  const isLocal = [values.read, values.write].every((level) => String(level).startsWith('LOCAL_'));
  return {
    doubt: 'with local writes, a read in another data center can be stale at any LOCAL level',
    remedy: 'For the guarantees within one data center, pass only its replication factor.',
    conditions: isLocal ? [describeLocalReads(question, local)] : [],
  };
}

function describeLocalReads({ values, read_quorum: reads, write_quorum: writes }: Question, replicas: number): string {
  return (reads ?? responsesFor(values.read, replicas)) + (writes ?? responsesFor(values.write, replicas)) > replicas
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
function useReadRepair({ replicas, read_quorum: reads, read_repair: repair }: Question): Change {
  if (reads === undefined || repair !== undefined) return undefined;
  return { change: { read_repair: 2 * reads > replicas ? 'blocking' : 'background' } };
}

/**
 * Decides which settings outside a model can affect an answer: those in the product's `configuration`, and names that
 * resemble those or a modeled one. The cost is the number of given names times that of the known ones.
 */

import type { SettingValues } from '../../engines/protocols/settings.ts';
import { isMisspelling } from '../../kernel/closest-name.ts';
import { findName, nameKey } from '../../kernel/names.ts';
import { productById } from './catalog.ts';
import { type Configuration, OFF, ON, type Topic, UNSET } from './configuration.ts';
import { configuredMembers } from './member-lists.ts';
import { settingSections } from './setting-sections.ts';

export interface DecisiveSetting {
  readonly name: string;
  readonly topic?: Topic;
  /** The known setting that the name may stand for. */
  readonly resembles?: string;
}

const SPECIAL_MEMBERS = 'arbiter arbiters witness witnesses learner learners observer observers non_voters non_voting';

/** A count of special members, or a section that enables or counts them, as in `arbiter.enabled`. */
const SPECIAL_MEMBER_NAMES = SPECIAL_MEMBERS.split(' ').flatMap((member) =>
  ['', 'enabled', 'count', 'size', 'replicas', 'replica_count'].map((field) =>
    field === '' ? member : `*${member}.${field}`,
  ),
);

/** Data that is kept only in memory, or on a volume that goes with its container, does not outlast a clean shutdown. */
const VOLATILE = {
  'persistence *persistence.enabled *persistentVolume.enabled *dataStorage.enabled persistent':
    /^(?!(?:false|off|no|none|disabled|0)$)/i,
  'storage *storage.type *storage.medium volume volume.type disk': /^(?!(?:memory|ram)$)/i,
  '*emptyDir* *tmpfs ephemeral in_memory *inMemory.engineConfig* unlogged* *disable*persist* *persist*disabled no_persist*':
    OFF,
};
/** These values name such storage under any name. */
const VOLATILE_VALUE = /^(?:ephemeral|in.?memory|tmpfs|ramfs|ramdisk|emptyDir)$/i;

/** Callers also describe a deployment with names that are in no reference. */
const INFORMAL: Configuration['decisive'] = {
  availability: {
    'failover auto_failover automatic_failover quorum quorum_size replication_mode replication_factor': UNSET,
  },
  roles: {
    [SPECIAL_MEMBER_NAMES.join(' ')]: OFF,
    'votes weight': /^1$/,
    'voters weights': UNSET,
  },
  durability: { fsync: ON, ...VOLATILE },
  'automatic failover': { 'auto_failover automatic_failover': ON },
  timing: { 'election_timeout* session_timeout failover_timeout*': UNSET },
  reads: {
    'cache cached client*cach* read*cache sticky* pin_* causal* read_from* read_your_writes*': OFF,
    'lwt view materialized_view secondary_index': OFF,
  },
};

const INFORMAL_RULES = rulesOf(INFORMAL);
const VOLATILE_RULES = rulesOf({ durability: VOLATILE });

/** The settings with which a node can return from a clean restart without its data. */
export function volatileSettings(productId: string, settings: SettingValues): string[] {
  const sections = settingSections(productId);
  const nameOf = (known: string): string | undefined =>
    Object.keys(settings).find((name) => findName(name, [known], sections) !== undefined);
  const given = (known: string): string | undefined => settings[nameOf(known) ?? '']?.toString();
  const unsaved = productById(productId).configuration?.unsaved?.(given) ?? [];
  const volatile = Object.entries(settings).filter(
    ([name, value]) =>
      VOLATILE_VALUE.test(String(value)) ||
      VOLATILE_RULES.some(({ pattern, neutral }) => pattern.test(nameKey(name)) && !neutral.test(String(value))),
  );
  return [...unsaved.flatMap((known) => nameOf(known) ?? []), ...volatile.map(([name]) => name)];
}

export function outageTopics(includesWriteLoss: boolean): Topic[] {
  return includesWriteLoss ? ['availability', 'roles', 'durability'] : ['availability', 'roles'];
}

/** `modeled` lists the names that the caller's model reads. */
export function decisiveSettings(
  productId: string,
  unmodeled: SettingValues,
  topics: readonly Topic[],
  modeled: readonly string[] = modeledNames(productId, topics),
): DecisiveSetting[] {
  const { configuration } = productById(productId);
  if (configuration === undefined)
    return Object.keys(unmodeled)
      .filter((name) => topics.includes('timing') || !looksIncidental(name))
      .map((name) => ({ name }));
  const listed = rulesOf(configuration.decisive);
  const unrelated = configuration.unrelated?.split(/\s+/).map(compile) ?? [];
  const known = [
    ...modeled,
    ...listed.filter(({ name, topic }) => topics.includes(topic) && !name.endsWith('#')).map(({ name }) => name),
  ];
  const list = configuredMembers(productId, unmodeled);
  const sections = settingSections(productId);
  return Object.entries(unmodeled).flatMap(([name, value]): DecisiveSetting[] => {
    // An empty section still selects this kind of volume.
    if (value === '' && !/emptyDir$/i.test(name)) return [];
    if (list?.hasRoles && topics.includes('roles') && list.names.includes(name)) return [{ name, topic: 'roles' }];
    if (topics.includes('durability') && VOLATILE_VALUE.test(String(value))) return [{ name, topic: 'durability' }];
    const spelling = spellingOf(name, sections);
    const matches = (pattern: RegExp): boolean => spelling.suffixes.some((suffix) => pattern.test(suffix));
    if (unrelated.some(matches)) return [];
    const rules = [
      ...listed.filter(({ pattern }) => matches(pattern)),
      ...INFORMAL_RULES.filter(({ pattern }) => pattern.test(nameKey(name)) || pattern.test(spelling.words.join(''))),
    ];
    const rule = rules.find(({ topic }) => topics.includes(topic));
    if (rule !== undefined && !rule.neutral.test(String(value))) return [{ name, topic: rule.topic }];
    if (rules.length > 0) return [];
    const resembles = known.find((each) => isVariant(spelling, each));
    return resembles === undefined ? [] : [{ name, resembles }];
  });
}

function rulesOf(decisive: Configuration['decisive']) {
  return Object.entries(decisive).flatMap(([topic, settings]) =>
    Object.entries(settings).flatMap(([names, neutral]) =>
      names.split(' ').map((name) => ({ name, pattern: compile(name), topic: topic as Topic, neutral })),
    ),
  );
}

function compile(name: string): RegExp {
  return new RegExp(`^${nameKey(name).replaceAll('*', '.*').replaceAll('#', '\\d+')}$`);
}

export function modeledNames(productId: string, topics: readonly Topic[]): string[] {
  const { replication, elections } = productById(productId);
  const timeouts = topics.includes('timing') ? (elections?.settings ?? []).map(({ name }) => name) : [];
  if (replication === undefined) return timeouts;
  return [...replication.settings.map(({ name }) => name), ...Object.keys(replication.spellings ?? {}), ...timeouts];
}

interface Spelling {
  /** The words after the product's sections. */
  readonly words: readonly string[];
  /** The name without each possible prefix, as keys. */
  readonly suffixes: readonly string[];
}

/** The last word of a long name is too common to count alone, unless it is a whole path segment. */
function spellingOf(name: string, sections: readonly string[]): Spelling {
  const all = wordsOf(name);
  const words = all.slice(all.findIndex((word) => !sections.includes(word)));
  const suffixes = all.map((_, start) => all.slice(start).join(''));
  return { words, suffixes: words.length <= 2 || /\.[a-z]+$/i.test(name) ? suffixes : suffixes.slice(0, -1) };
}

function wordsOf(name: string): string[] {
  return (
    name
      .replaceAll(/(?<=[a-z])(?=[A-Z])/g, ' ')
      .toLowerCase()
      .match(/[a-z\d]+/g) ?? []
  );
}

/** Shorter names differ from unrelated ones by a single letter. */
const MISSPELLED_LENGTH_MIN = 7;

/** True for `known` with an unknown prefix, with a typo, or abbreviated as in `sync_mode` and `unclean_election`. */
function isVariant({ words, suffixes }: Spelling, known: string): boolean {
  const knownWords = wordsOf(known);
  const key = knownWords.join('');
  const isTypo = (suffix: string): boolean =>
    key.length >= MISSPELLED_LENGTH_MIN && suffix[0] === key[0] && isMisspelling(suffix, [key]);
  const isAbbreviation =
    words.length > 1 &&
    2 * words.length >= knownWords.length &&
    words.every((word) => knownWords.some((each) => each.startsWith(word)));
  return isAbbreviation || suffixes.some((suffix) => suffix === key || isTypo(suffix));
}

const TIMING = /timeout|interval|heartbeat|tick|seconds|(?:^|\W|_)(?:ttl|ms|loop_wait)$|(?:init|sync)limit/i;
const UNRELATED =
  /(?:^|[._-])(?:port|tls|ssl|sasl|dir|path|retention|compression|cache|batch|buffer|heap|retries|idempotence)(?:$|[._-])/i;
/** Client and tuning options that often accompany a question. */
const INCIDENTAL = `retryReads retryWrites replicaSet maxPoolSize minPoolSize j journal wal_level wal_keep_size
  max_wal_senders hot_standby_feedback max_connections use_pg_rewind use_slots loop_wait binlog_format gtid_mode
  client.id group.id auto.offset.reset auto.create.topics.enable max.in.flight.requests.per.connection num.partitions
  partitions bootstrap_expect cluster_name num_tokens initLimit syncLimit`.split(/\s+/);

/** For a product without a list. A timeout changes only how long a failover takes. */
function looksIncidental(name: string): boolean {
  return TIMING.test(name) || UNRELATED.test(name) || findName(name, INCIDENTAL) !== undefined;
}

/** Looks up products by informal name and returns the requested facet. */

import type { SettingValues } from '../../engines/protocols/settings.ts';
import { closestName, isMisspelling } from '../../kernel/closest-name.ts';
import type { Fact } from '../../kernel/fact.ts';
import { withRelease } from '../../kernel/fact.ts';
import { fail, renderReceived } from '../../kernel/failure.ts';
import { invariant } from '../../kernel/invariant.ts';
import { call, type Text, text } from '../../kernel/text.ts';
import { OTHER_ENGINE, qualifiersOf } from './name-qualifiers.ts';
import { isOlder } from './older-release.ts';
import type { Facet, Product, ProductFacet } from './product.ts';
import { productSlug } from './product-slug.ts';
import { ALL_PRODUCTS } from './products.ts';
import { releaseIn } from './releases.ts';
import { readProductSettings } from './settings.ts';
import type { TimeoutGuide } from './timeout-guide.ts';

const ALL: Readonly<Record<string, Product>> = ALL_PRODUCTS;

/** One tool call resolves its product dozens of times, so the name index is memoized. */
const namesByFacet = new Map<Facet, ReadonlyMap<string, string | undefined>>();

/** Returns all products that have this facet. */
export function productsWith<S extends Facet>(facet: S): readonly ProductFacet<S>[] {
  return Object.keys(ALL).flatMap((id) => facetOf(id, facet) ?? []);
}

export function productIds(facet: Facet): string[] {
  return productsWith(facet).map(({ id }) => id);
}

function facetOf<S extends Facet>(id: string, facet: S): ProductFacet<S> | undefined {
  const product = ALL[id];
  if (product === undefined) return undefined;
  const { [facet]: data, title, versions = [] } = product;
  return data === undefined ? undefined : ({ ...data, id, title, versions } as ProductFacet<S>);
}

/** Resolves a free-form name: `PostgreSQL 16`, `postgres` and `my postgres cluster` all resolve to postgresql. */
export function resolveProduct<S extends Facet>(input: string, facet: S): ProductFacet<S> {
  return findProduct(input, facet) ?? failOnName(input, facet);
}

/** Returns undefined for a variant such as `Redis Enterprise`. Variants keep the log format of their product. */
export function findProduct<S extends Facet>(input: string, facet: S): ProductFacet<S> | undefined {
  return facet === 'log' || unrecognizedWords(input, facet).length === 0 ? findBaseProduct(input, facet) : undefined;
}

/** Returns the product that the name mentions, even if the name denotes a variant that its facet does not describe. */
export function findBaseProduct<S extends Facet>(input: string, facet: S): ProductFacet<S> | undefined {
  const id = baseIdOf(input, facet);
  const product = id === undefined ? undefined : facetOf(id, facet);
  if (product === undefined || facet !== 'replication') return product;
  return { ...product, ...namedRelease(input, product as ProductFacet<'replication'>) };
}

/** The release in the name, and the rules of that release. */
function namedRelease(name: string, product: ProductFacet<'replication'>): Partial<ProductFacet<'replication'>> {
  const release = releaseIn(name, product);
  if (release === undefined) return {};
  const { rules, simulation, continuingForks = [] } = product;
  const fork = continuingForks.find((each) => name.toLowerCase().includes(each.toLowerCase()));
  return {
    release,
    ...(fork !== undefined && { fork }),
    rules: (members, settings) => rules(members, settings, release),
    ...(simulation && { simulation: (settings, nodes) => simulation(settings, nodes, release) }),
  };
}

function baseIdOf(input: string, facet: Facet): string | undefined {
  const names = namesFor(facet);
  const name = productSlug(input);
  if ((facet === 'replication' || facet === 'recovery') && OTHER_ENGINE.test(name)) return undefined;
  const plain = withoutVersions(name);
  return names.get(name) ?? names.get(plain) ?? firstNamedIn(plain, names, facet);
}

function withoutVersions(slug: string): string {
  return slug.replaceAll(/(?:^|-)v?\d+x?\b|-(?:k3s|rke2r)\d\b/g, '').replaceAll(/^-|-$/g, '');
}

/** An acronym such as EKS is one letter away from many aliases. */
const ACRONYM = /^[a-z]\w[a-z]$/i;

/** True if the input names a product without this facet, as opposed to a typo or a request for the list ("?"). */
export function isUnmodeledProduct(input: string, facet: Facet): boolean {
  if (findProduct(input, facet) !== undefined || !/[a-z]/i.test(input) || input === 'list') return false;
  const slug = productSlug(input);
  if (ACRONYM.test(input) || OTHER_ENGINE.test(slug) || baseIdOf(input, facet) !== undefined) return true;
  const names = namesFor(facet);
  const modeled = [...names].flatMap(([name, id]) => (id === undefined ? [] : [name]));
  return names.has(slug) || !isMisspelling(input, modeled);
}

/** The words that may denote a variant of the base product, such as `enterprise` in `Redis Enterprise`. */
export function unrecognizedWords(input: string, facet: Facet): string[] {
  const id = baseIdOf(input, facet);
  return id === undefined ? [] : wordsOutside(withoutVersions(productSlug(input)), id, facet);
}

function wordsOutside(text: string, id: string, facet: Facet, extra: readonly string[] = []): string[] {
  const implied = facet === 'replication' ? Object.keys(ALL[id]?.replication?.impliedByName ?? {}) : [];
  const phrases = [id, ...(ALL[id]?.alsoFor?.[facet] ?? []), ...qualifiersOf(productById(id), facet), ...extra].flatMap(
    namesOf,
  );
  const known = new Set(
    [...phrases, ...implied].filter((phrase) => mentions(text, phrase)).flatMap((phrase) => phrase.split('-')),
  );
  return text.split('-').filter((word) => !known.has(word));
}

export function productById(id: string): Product {
  const product = ALL[id];
  invariant(product !== undefined, `${id} is a product`);
  return product;
}

/** Words that describe a question about timeouts, or the network, and not a variant of the product. */
export const TOPIC_WORD =
  /^(?:leader|elections?|leaderelection|failover|failure|detector|gossip|api|partition|datacenters?|heartbeats?|timeouts?|groups?|java|across|multi|cross|regions?|zones?|az|dc|wan|lan|implementation|textbook|own)$/;

const ON_HOST = /-(?:on|in|across)-.*/;

/** Resolves a name to a component or release of a product. As for a product, an unknown word prevents the match. */
export function findTimeoutGuide(input: string): TimeoutGuide | undefined {
  const slug = productSlug(input);
  for (const name of new Set([slug, slug.replace(ON_HOST, '')]))
    for (const [id, { timeoutGuides = [] }] of Object.entries(ALL)) {
      const guide = timeoutGuides.find((each) => selectsGuide(name, id, each));
      if (guide !== undefined) return guide;
    }
  return undefined;
}

function selectsGuide(slug: string, id: string, guide: TimeoutGuide): boolean {
  const { names = [], words = [], before, accepts = [], unless = [] } = guide;
  const text = withoutVersions(slug);
  const hasAny = (phrases: readonly string[]): boolean => phrases.some((phrase) => mentions(text, phrase));
  const isWholeProduct = names.length + words.length === 0 && before === undefined;
  const isSelected =
    hasAny(names) ||
    (hasAny(namesOf(id)) && (isWholeProduct || hasAny(words) || (before !== undefined && isBefore(slug, before))));
  if (!isSelected || hasAny(unless)) return false;
  if (guide.isEmbeddable && baseIdOf(slug, 'elections') === undefined) return true;
  return wordsOutside(text, id, 'elections', [...names, ...words, ...accepts]).every((word) => TOPIC_WORD.test(word));
}

/** Ignores a count (`3 nodes`), the version of a host, and a version that is too short to compare (8.0 with 8.0.21). */
function isBefore(slug: string, release: string): boolean {
  const version = /-v?(\d+(?:-\d+)+|\d+(?=$|-x\b|-cluster))/.exec(slug.replace(ON_HOST, ''))?.[1];
  return version !== undefined && isOlder(version.split('-'), release);
}

function namesOf(id: string): readonly string[] {
  return [id, ...(ALL[id]?.aliases ?? [])];
}

function mentions(slug: string, phrase: string): boolean {
  return `-${slug}-`.includes(`-${phrase}-`);
}

/** States that the facet of another product stands in, as that of Sentinel does for `redis`; otherwise empty. */
export function substitutionNote(input: string, facet: Facet): string {
  const product = findBaseProduct(input, facet);
  if (product === undefined) return '';
  const isNamed = namesOf(product.id).some((name) => mentions(withoutVersions(productSlug(input)), name));
  return isNamed ? '' : `The model of ${product.title} is used for ${input}.`;
}

/**
 * Maps each name to the product that provides this facet for it. Names of products without the facet map to undefined,
 * so that `Redis Cluster` does not fall back to `Redis`.
 */
function namesFor(facet: Facet): ReadonlyMap<string, string | undefined> {
  const memoized = namesByFacet.get(facet);
  if (memoized !== undefined) return memoized;
  const ids = Object.keys(ALL);
  const providers = ids.filter((id) => ALL[id]?.[facet] !== undefined);
  const names = new Map<string, string | undefined>([
    ...ids.flatMap(namesOf).map((name) => [name, undefined] as const),
    ...providers.flatMap((id) =>
      [id, ...(ALL[id]?.alsoFor?.[facet] ?? [])].flatMap(namesOf).map((name) => [name, id] as const),
    ),
  ]);
  namesByFacet.set(facet, names);
  return names;
}

/** Names that match only the entire input, because within a longer name they describe a platform or protocol. */
const EXACT_MATCH_ONLY = [
  'kubernetes',
  'k8s',
  'kubeadm',
  'k3s',
  'rke2',
  'docker',
  'raft',
  'paxos',
  'any',
  'other',
  'general',
  'custom',
];

/** `Patroni with etcd` resolves to Patroni. */
function firstNamedIn(text: string, names: ReadonlyMap<string, string | undefined>, facet: Facet): string | undefined {
  const named = namedIn(text, names);
  if (facet === 'log') return named[0];
  if (/^(?:k3s|rke2|kubeadm)-/.test(text)) return 'etcd';
  // A manager applies only to its own database: `mgr` in `ceph-mgr` is not MySQL Group Replication.
  const manager = MANAGERS.find(
    (id) =>
      namesOf(id).some((name) => mentions(text, name)) &&
      !wordsOutside(text, id, facet).some((word) => names.has(word) && text.startsWith(word)),
  );
  return manager === undefined ? named[0] : names.get(manager);
}

/** A cluster manager decides the failover, so `PostgreSQL with Patroni` resolves to Patroni. */
const MANAGERS = Object.keys(ALL)
  .filter((id) => ALL[id]?.manages !== undefined)
  .sort();

export function managersOf(database: string): readonly string[] {
  return MANAGERS.filter((id) => ALL[id]?.manages === database);
}

/** Returns the matches in order of appearance. At the same position, the longer name comes first. */
function namedIn(text: string, names: ReadonlyMap<string, string | undefined>): readonly (string | undefined)[] {
  return [...names]
    .map(([name, id]) => ({ name, id, position: `-${text}-`.indexOf(`-${name}-`) }))
    .filter(({ name, position }) => position !== -1 && !EXACT_MATCH_ONLY.includes(name))
    .sort((a, b) => a.position - b.position || b.name.length - a.name.length)
    .map(({ id }) => id);
}

/** Returns every product with this facet that the text mentions: `Patroni with etcd` gives two. */
export function productsNamedIn<S extends Facet>(text: string, facet: S): readonly ProductFacet<S>[] {
  const ids = namedIn(productSlug(text), namesFor(facet));
  return productsWith(facet).filter(({ id }) => ids.includes(id));
}

const UNKNOWN: Readonly<Record<Facet, { readonly message: string; readonly fallback: Text }>> = {
  replication: {
    message: 'the replication behavior of this system is unknown',
    fallback: text`The answer depends on three facts from its manual: how many replicas each item has, which members vote, and how many replicas must acknowledge a write. If a majority of the replicas must, call ${call('analyze_quorum')} with replication_factor and the nodes that hold data in place of system; otherwise give the quorums of one item in reads and writes.`,
  },
  elections: {
    message: 'the election settings of this system are unknown',
    fallback: 'Call it again with system="raft".',
  },
  recovery: {
    message: 'there are no runbooks for this system',
    fallback: 'Call it again with system="generic", which applies to any replicated system.',
  },
  log: {
    message: 'the log format of this system is unknown',
    fallback: 'Omit system to detect it automatically.',
  },
};

function failOnName(input: string, facet: Facet): never {
  const { message, fallback } = UNKNOWN[facet];
  const ids = productIds(facet);
  const closest = closestName(productSlug(input), ids);
  return fail('input/invalid', {
    message,
    path: 'system',
    received: renderReceived(input),
    expected: `one of ${ids.join(', ')}`,
    nextStep: closest === undefined ? fallback : `Call it again with system="${closest}".`,
  });
}

/** Returns the named release, or else the one that the product's data describes, such as `etcd 3.6`. */
export function releaseOf({ title, versions, release, fork }: ProductFacet<Facet>): string {
  return [fork ?? title, ...(release === undefined ? versions.slice(-1) : [release])].join(' ');
}

/** The facts behind the replication rules of the named product; undefined if it has none. */
export function replicationPremises(name: string | undefined): Fact[] | undefined {
  const product = name === undefined ? undefined : findProduct(name, 'replication');
  return product && withRelease(product.facts, product.versions);
}

/** Parses settings by the product's own names, and fills in its defaults. */
export function settingsOf(product: ProductFacet<'replication'>, input: SettingValues = {}): SettingValues {
  return readProductSettings(product, input);
}

/** The controllers, brokers and consumers of Kafka are one family. */
export function familyOf(id: string | undefined): string | undefined {
  return id?.split('-')[0];
}

/** Products of a similar kind with linearizable reads, for a design that this one cannot meet. */
export function substitutesFor(id: string): string[] {
  const isSql = /^(?:postgresql|mysql)/.test(productById(id).manages ?? id);
  return (isSql ? ['cockroachdb', 'mongodb', 'etcd'] : ['etcd', 'mongodb']).filter((each) => each !== id);
}

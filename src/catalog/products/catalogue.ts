/**
 * Finds products by the names that people give them, for whoever needs one side of them.
 */

import { readSettings, type SettingValues, settingNamed, settingTexts } from '../../engines/protocols/settings.ts';
import { closestName } from '../../kernel/closest-name.ts';
import { fail, renderReceived } from '../../kernel/failure.ts';
import { plainName } from '../../kernel/plain-name.ts';
import type { Known, Side, System } from './system.ts';
import { SYSTEMS } from './systems.ts';

const ALL: Readonly<Record<string, System>> = SYSTEMS;

/** All products of which this side is known. */
export function systemsWith<S extends Side>(side: S): readonly Known<S>[] {
  return Object.entries(ALL).flatMap(([id, system]) => {
    const { [side]: facts, title, versions = [] } = system;
    return facts === undefined ? [] : [{ ...facts, id, title, versions } as Known<S>];
  });
}

/** `PostgreSQL 16`, `postgres` and `my postgres cluster` are all postgresql. */
export function systemNamed<S extends Side>(given: string, side: S): Known<S> {
  const known = systemsWith(side);
  const names = namesFor(side);
  const name = plainName(given);
  const plain = name.replaceAll(/-v?\d+\b/g, '');
  const id = names.get(name) ?? names.get(plain) ?? firstNamedIn(plain, names);
  return known.find((each) => each.id === id) ?? failOnName(given, side, known);
}

/**
 * Whom each name means in a question about this side. Products that lack it are there too, with nobody, lest `Redis
 * Cluster` be taken for the Redis that it begins with.
 */
function namesFor(side: Side): ReadonlyMap<string, string | undefined> {
  const namesOf = (id: string): readonly string[] => [id, ...(ALL[id]?.aliases ?? [])];
  const ids = Object.keys(ALL);
  const having = ids.filter((id) => ALL[id]?.[side] !== undefined);
  return new Map<string, string | undefined>([
    ...ids.flatMap(namesOf).map((name) => [name, undefined] as const),
    ...having.flatMap((id) =>
      [id, ...(ALL[id]?.alsoFor?.[side] ?? [])].flatMap(namesOf).map((name) => [name, id] as const),
    ),
  ]);
}

/** These say where or how something runs, unless they stand alone. */
const ONLY_ALONE = [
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

/** `Patroni with etcd` is about Patroni, and `MariaDB Galera Cluster` about Galera. */
function firstNamedIn(text: string, names: ReadonlyMap<string, string | undefined>): string | undefined {
  return namedIn(text, names)[0];
}

/** In order; of two names that begin at one place the longer comes first. */
function namedIn(text: string, names: ReadonlyMap<string, string | undefined>): readonly (string | undefined)[] {
  return [...names]
    .map(([name, id]) => ({ name, id, place: `-${text}-`.indexOf(`-${name}-`) }))
    .filter(({ name, place }) => place !== -1 && !ONLY_ALONE.includes(name))
    .sort((a, b) => a.place - b.place || b.name.length - a.name.length)
    .map(({ id }) => id);
}

/** All products that a text mentions, of which this side is known: `Patroni with etcd` gives two. */
export function systemsNamedIn<S extends Side>(text: string, side: S): readonly Known<S>[] {
  const ids = namedIn(plainName(text), namesFor(side));
  return systemsWith(side).filter(({ id }) => ids.includes(id));
}

const UNKNOWN: Readonly<Record<Side, { readonly message: string; readonly instead: string }>> = {
  replication: {
    message: 'how this system votes and acknowledges is unknown',
    instead: 'Leave system out and state what it does.',
  },
  elections: {
    message: 'the election settings of this system are unknown',
    instead: 'Call it again with system="raft".',
  },
  recovery: {
    message: 'there are no runbooks for this system',
    instead: 'Call it again with system="generic", which holds for any replicated system.',
  },
  log: {
    message: 'the log lines of this system are unknown',
    instead: 'Leave system out to have it detected.',
  },
};

function failOnName(given: string, side: Side, known: readonly { readonly id: string }[]): never {
  const { message, instead } = UNKNOWN[side];
  const ids = known.map(({ id }) => id);
  const closest = closestName(plainName(given), ids);
  return fail('input/invalid', {
    message,
    path: 'system',
    received: renderReceived(given),
    expected: `one of ${ids.join(', ')}`,
    nextStep: closest === undefined ? instead : `Call it again with system="${closest}".`,
  });
}

/** `etcd 3.6`: what its facts are of. */
export function releaseOf({ title, versions }: Known<Side>): string {
  return [title, ...versions.slice(-1)].join(' ');
}

/**
 * The most important thing that these settings bring with them on so many plain members; empty where there is none, or
 * no product is meant. Settings that are not the product's own are passed over.
 */
export function remarkOn(name: string | undefined, given: SettingValues | undefined, nodes: number): string {
  if (name === undefined) return '';
  const system = systemNamed(name, 'replication');
  const own = Object.entries(given ?? {}).filter(([each]) => settingNamed(system.settings, each) !== undefined);
  const members = Array.from({ length: nodes }, (_, index) => ({ index, votes: 1, holdsData: true, site: undefined }));
  return system.quorums(members, settingsOf(system, Object.fromEntries(own))).remarks?.[0] ?? '';
}

/** Settings by the system's own names, with its defaults for the others. */
export function settingsOf({ title, settings }: Known<'replication'>, given: SettingValues = {}): SettingValues {
  return readSettings(title, settings, settingTexts(given));
}

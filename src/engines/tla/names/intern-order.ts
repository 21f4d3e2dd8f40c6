/**
 * TLC orders strings and model values by when it interned them, not alphabetically: first the configuration's, then
 * every identifier of the modules in load order, then their string literals in analysis order.
 */
import { stringValue } from '../syntax/parse-operand.ts';
import type { Token } from '../syntax/tokens.ts';

interface Words {
  readonly extends: readonly string[];
  readonly instances: readonly string[];
  readonly names: readonly string[];
  readonly strings: readonly string[];
}

/** `texts` holds the tokens of all loaded modules. */
export function computeInternOrder(
  configuration: readonly Token[],
  root: string,
  texts: ReadonlyMap<string, readonly Token[]>,
): readonly string[] {
  const cache = new Map<string, Words>();
  const wordsOf = (name: string): Words => {
    const words = cache.get(name) ?? STANDARD_WORDS.get(name) ?? wordsIn(texts.get(name) ?? []);
    cache.set(name, words);
    return words;
  };
  const settings = configuration.flatMap((token, index) =>
    configuration[index + 1]?.text === '=' || (token.type !== 'identifier' && token.type !== 'string')
      ? []
      : [wordOf(token)],
  );
  const names = loadOrder(root, wordsOf).flatMap((name) => wordsOf(name).names);
  const strings = analysisOrder(root, wordsOf).flatMap((name) => wordsOf(name).strings);
  return [...new Set([...settings, ...names, ...strings])];
}

function wordOf({ type, text }: Token): string {
  return type === 'string' ? stringValue(text) : text;
}

function wordsIn(tokens: readonly Token[]): Words {
  const localModules = new Set(
    tokens.flatMap(({ text }, index) => (text === 'MODULE' ? [tokens[index + 1]?.text ?? ''] : [])),
  );
  const importsAfter = (keyword: string): string[] =>
    tokens
      .flatMap(({ text }, index) => (text === keyword ? moduleNamesFrom(tokens, index + 1) : []))
      .filter((name) => !localModules.has(name));
  return {
    extends: importsAfter('EXTENDS'),
    instances: importsAfter('INSTANCE'),
    names: tokens.flatMap((token) => (token.type === 'identifier' ? [token.text] : [])),
    strings: tokens.flatMap((token) => (token.type === 'string' ? [wordOf(token)] : [])),
  };
}

function moduleNamesFrom(tokens: readonly Token[], start: number): string[] {
  const names: string[] = [];
  for (let index = start; ; index += 2) {
    names.push(tokens[index]?.text ?? '');
    if (tokens[index + 1]?.text !== ',' || tokens[index + 2]?.type !== 'identifier') return names;
  }
}

/** TLC's load order: extended modules before instantiated modules, and direct imports before transitive imports. */
function loadOrder(root: string, wordsOf: (name: string) => Words): string[] {
  const loaded = new Set([root]);
  for (;;) {
    const next = firstMissing(root, 'extends', loaded, wordsOf) ?? firstMissing(root, 'instances', loaded, wordsOf);
    if (next === undefined) return [...loaded];
    loaded.add(next);
  }
}

function firstMissing(
  name: string,
  relation: 'extends' | 'instances',
  loaded: ReadonlySet<string>,
  wordsOf: (name: string) => Words,
  visited: Set<string> = new Set(),
): string | undefined {
  if (visited.has(name)) return undefined;
  visited.add(name);
  const words = wordsOf(name);
  const missing = words[relation].find((each) => !loaded.has(each));
  if (missing !== undefined) return missing;
  for (const each of [...words.extends, ...words.instances]) {
    const inner = loaded.has(each) ? firstMissing(each, relation, loaded, wordsOf, visited) : undefined;
    if (inner !== undefined) return inner;
  }
  return undefined;
}

/** TLC's analysis order: each module comes after its dependencies. */
function analysisOrder(
  name: string,
  wordsOf: (name: string) => Words,
  done: Set<string> = new Set(),
  open: Set<string> = new Set(),
): string[] {
  if (open.has(name)) return [];
  open.add(name);
  const { extends: extended, instances } = wordsOf(name);
  for (const each of [...extended, ...instances]) analysisOrder(each, wordsOf, done, open);
  done.add(name);
  return [...done];
}

/**
 * The identifiers in TLC's sources of the standard modules, in order. They matter because TLC sorts the string "a"
 * before "c" if it has interned the identifier `a` earlier, as in the definition of a + b. Each row holds a module, the
 * modules that it extends, the modules that it instantiates, and its identifiers.
 */
const WORDS: readonly (readonly [string, string, string, string])[] = [
  ['Naturals', '', '', 'Nat a b n'],
  ['Integers', 'Naturals', '', 'Int a'],
  ['Reals', 'Integers', '', 'Real a b m Infinity i r'],
  ['FiniteSets', '', 'Naturals Sequences', 'IsFiniteSet S seq Seq s n Len Cardinality CS T x'],
  ['Sequences', '', 'Naturals', 'Seq S n Nat Len s t i Append e Head Tail SubSeq m SelectSeq Test F'],
  [
    'TLC',
    '',
    'Naturals Sequences FiniteSets',
    'Print out val PrintT Assert v JavaTime n TLCGet i TLCSet d e x f g Permutations S w SortSeq s Op Perm p j a b',
  ],
  ['Bags', 'TLC', 'Naturals', 'B n S e B1 B2 d Sum f DSum elt x y Combine BagSet i Biggest Range r s RSB BB F'],
  ['TLCExt', '', 'TLC Integers', 'a b err exp s key defaultVal n Op val oldVal v CE str expression bool closure var i'],
  ['Randomization', '', 'Naturals FiniteSets', 'k S T n i'],
];

const split = (text: string): string[] => text.split(' ').filter((word) => word !== '');

const STANDARD_WORDS: ReadonlyMap<string, Words> = new Map(
  WORDS.map(([module, extended, instances, names]) => [
    module,
    { extends: split(extended), instances: split(instances), names: [module, ...split(names)], strings: [] },
  ]),
);

/**
 * TLC compares strings and model values by which it has met first, not by their letters: those of the configuration,
 * then every name in the texts of the modules as they are loaded, then the strings in them as they are analysed.
 */
import { stringValue } from '../syntax/parse-operand.ts';
import type { Token } from '../syntax/tokens.ts';

interface Words {
  readonly extends: readonly string[];
  readonly instances: readonly string[];
  readonly names: readonly string[];
  readonly strings: readonly string[];
}

/** `texts` has the tokens of all modules that were read. */
export function wordsInOrder(
  configuration: readonly Token[],
  root: string,
  texts: ReadonlyMap<string, readonly Token[]>,
): readonly string[] {
  const known = new Map<string, Words>();
  const wordsOf = (name: string): Words => {
    const words = known.get(name) ?? STANDARD_WORDS.get(name) ?? wordsIn(texts.get(name) ?? []);
    known.set(name, words);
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
  const own = new Set(tokens.flatMap(({ text }, index) => (text === 'MODULE' ? [tokens[index + 1]?.text ?? ''] : [])));
  const named = (keyword: string): string[] =>
    tokens
      .flatMap(({ text }, index) => (text === keyword ? moduleNamesFrom(tokens, index + 1) : []))
      .filter((name) => !own.has(name));
  return {
    extends: named('EXTENDS'),
    instances: named('INSTANCE'),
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

/** One module at a time: extended ones before instances, and those of a module before those that they need. */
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

/** A module comes behind all that it needs. */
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
 * The names in TLC's own texts of the standard modules, in their order. They matter because TLC puts the string "a"
 * before the string "c" if it has met the name `a` before either, as in the definition of a + b. Each row has a module,
 * what it extends, what it instantiates and its names.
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

/**
 * Modules that every specification can extend. `built-in.ts` has the operators that the evaluator implements itself;
 * the rest is defined in TLA+ here, so that it can be computed: no search through Seq(S) where a recursion will do.
 */
import { modulesWithBuiltIn } from './built-in.ts';
import { NUMBERS } from './library/numbers.ts';
import { RELATIONS_AND_GRAPHS } from './library/relations-and-graphs.ts';
import { SEQUENCES } from './library/sequences.ts';
import { SETS_AND_FUNCTIONS } from './library/sets-and-functions.ts';
import { TOOLS } from './library/tools.ts';

const { Bags = '', ...COMMUNITY_SETS } = SETS_AND_FUNCTIONS;
const { TLCExt = '', ...COMMUNITY_TOOLS } = TOOLS;

/** Modules that come with every checker, so nobody needs a text of his own. */
const STANDARD: Readonly<Record<string, string>> = {
  Naturals: '',
  Integers: 'EXTENDS Naturals',
  Reals: 'EXTENDS Integers',
  FiniteSets: '',
  Sequences: '',
  TLC: '',
  Randomization: '',
  TLAPS: '',
  BuiltInFolds: '',
  Bags,
  TLCExt,
};

const COMMUNITY: Readonly<Record<string, string>> = {
  ...COMMUNITY_SETS,
  ...SEQUENCES,
  ...RELATIONS_AND_GRAPHS,
  ...NUMBERS,
  ...COMMUNITY_TOOLS,
};

/** Modules with theorems, which are for provers, and what they extend. */
const THEOREMS: Readonly<Record<string, string>> = {
  FiniteSetTheorems: 'FiniteSets, Sequences, Integers',
  SequenceTheorems: 'Sequences, Integers, WellFoundedInduction, Functions',
  BagsTheorems: 'Bags, Integers',
  FunctionTheorems: 'Functions, FiniteSets',
  FoldsTheorems: 'Folds, FiniteSets',
  FiniteSetsExtTheorems: 'FiniteSetsExt',
  SequencesExtTheorems: 'SequencesExt, WellFoundedInduction',
  GraphTheorems: 'Graphs',
  QuorumTheorems: 'Quorum, Integers, FiniteSets',
};

export function isStandard(name: string): boolean {
  return STANDARD[name] !== undefined;
}

export function libraryText(name: string): string | undefined {
  const theorems = THEOREMS[name.replace(/_proofs$/, '')];
  const body = STANDARD[name] ?? COMMUNITY[name] ?? (theorems && `EXTENDS ${theorems}`);
  return body === undefined ? undefined : `---- MODULE ${name} ----\n${body}\n====`;
}

/** How many arguments the operator of a module takes that is defined in TLA+ here. */
export function arityIn(module: string, name: string): number | undefined {
  const parameters = new RegExp(`^${name.replace(/\W/g, '\\$&')}(?:\\((.*)\\))? ==`, 'm').exec(
    libraryText(module) ?? '',
  );
  if (parameters === null) return undefined;
  // Op(_, _) is one.
  const [, list = ''] = parameters;
  return list === '' ? 0 : list.replace(/\([^)]*\)/g, '').split(',').length;
}

/** Names of the modules that define an operator, to say what to extend: Max is in FiniteSetsExt. */
export function modulesDefining(name: string): readonly string[] {
  const start = new RegExp(`^${name.replace(/\W/g, '\\$&')}(?:\\(.*\\)|\\[.*\\])? ==`, 'm');
  const texts = Object.entries({ ...STANDARD, ...COMMUNITY });
  return [...modulesWithBuiltIn(name), ...texts.flatMap(([module, text]) => (start.test(text) ? [module] : []))];
}

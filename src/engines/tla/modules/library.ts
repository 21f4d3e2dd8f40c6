/**
 * The bundled standard and community modules. `built-in.ts` lists the natively implemented operators. The rest are
 * defined here in executable TLA+, using recursion instead of a search through Seq(S), for example.
 */
import { modulesWithBuiltIn } from './built-in.ts';
import { NUMBERS } from './library/numbers.ts';
import { RELATIONS_AND_GRAPHS } from './library/relations-and-graphs.ts';
import { SEQUENCES } from './library/sequences.ts';
import { SETS_AND_FUNCTIONS } from './library/sets-and-functions.ts';
import { TOOLS } from './library/tools.ts';

const { Bags = '', ...COMMUNITY_SETS } = SETS_AND_FUNCTIONS;
const { TLCExt = '', ...COMMUNITY_TOOLS } = TOOLS;

/** The standard modules, which cannot be replaced by user-supplied modules. */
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

/** Theorem modules, which only matter to provers, and the modules that they extend. */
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

/** The arity of an operator that a library module defines in TLA+. */
export function arityIn(module: string, name: string): number | undefined {
  const parameters = new RegExp(`^${name.replace(/\W/g, '\\$&')}(?:\\((.*)\\))? ==`, 'm').exec(
    libraryText(module) ?? '',
  );
  if (parameters === null) return undefined;
  // Op(_, _) counts as one parameter.
  const [, list = ''] = parameters;
  return list === '' ? 0 : list.replace(/\([^)]*\)/g, '').split(',').length;
}

/** The modules that define an operator, for EXTENDS hints: Max is in FiniteSetsExt. */
export function modulesDefining(name: string): readonly string[] {
  const start = new RegExp(`^${name.replace(/\W/g, '\\$&')}(?:\\(.*\\)|\\[.*\\])? ==`, 'm');
  const texts = Object.entries({ ...STANDARD, ...COMMUNITY });
  return [...modulesWithBuiltIn(name), ...texts.flatMap(([module, text]) => (start.test(text) ? [module] : []))];
}

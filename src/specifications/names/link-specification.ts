/**
 * From texts to a specification that can be evaluated: parses the root module and what it needs, links all names, and
 * puts in what the configuration says. Either there are problems, or everything that is returned was understood.
 */
import type { Configuration } from '../configuration/configuration.ts';
import { emptyConfiguration } from '../configuration/parse-configuration.ts';
import { ModuleSource, type TextOf } from '../modules/module-source.ts';
import { nameNode } from '../syntax/parse-expression.ts';
import { PROBLEMS_MAX, type Problem, ProblemError } from '../syntax/problem.ts';
import type { Source } from '../syntax/source.ts';
import type { Definition, Expression, Module } from '../syntax/syntax-tree.ts';
import { readTokens, type Token } from '../syntax/tokens.ts';
import { linkChecked, linkSettings } from './link-configuration.ts';
import { ModuleLinker } from './link-module.ts';
import { type Settling, settleDefinition, settleExpression } from './settle.ts';
import type { Checked, Specification } from './specification.ts';
import { wordsInOrder } from './words-in-order.ts';

export type LinkedSpecification =
  | { readonly specification: Specification; readonly problems: readonly [] }
  | { readonly specification: undefined; readonly problems: readonly Problem[] };

export interface SpecificationTexts {
  readonly root: Source;
  /** Modules that the root needs and that are not in the library. */
  readonly textOf: TextOf;
  /** Without one, the formula Spec is checked, or Init and Next. */
  readonly configuration?: Configuration;
}

export function linkSpecification(texts: SpecificationTexts): LinkedSpecification {
  const problems: Problem[] = [];
  try {
    const specification = link(texts, problems);
    if (specification !== undefined) return { specification, problems: [] };
  } catch (error) {
    if (!(error instanceof ProblemError)) throw error;
    problems.push(error.problem);
  }
  return { specification: undefined, problems: problems.slice(0, PROBLEMS_MAX) };
}

/** Undefined if there are problems. */
function link({ root, textOf, configuration }: SpecificationTexts, problems: Problem[]): Specification | undefined {
  const source = new ModuleSource(textOf, problems);
  const module = source.parse(root);
  if (module === undefined) return undefined;
  // Even if a part could not be read, unknown names in the others are worth telling at once.
  const linker = new ModuleLinker(source, problems);
  const { module: linked, linking } = linker.link(module);
  if (problems.length > 0) return undefined;
  const asked = configuration ?? usualConfiguration(module, root);
  const replacements = linkSettings(linking, linked, asked);
  const checked = linkChecked(linking, asked);
  if (problems.length > 0) return undefined;
  const settling: Settling = { replacements, originals: linker.instances.originals, visits: new Map(), stack: [] };
  const definitions = new Map<string, Definition>();
  for (const [name, entry] of linked.exports) if (entry.kind === 'definition') definitions.set(name, entry);
  for (const definition of definitions.values()) settleDefinition(settling, definition);
  for (const definition of definitionsIn(checked)) settleDefinition(settling, definition);
  for (const { body } of linked.assumptions)
    settleExpression(settling, body, (used) => settleDefinition(settling, used));
  return {
    name: module.name,
    variables: linked.declared.filter((each) => each.kind === 'variable'),
    assumptions: linked.assumptions,
    definitions,
    checked,
    notes: source.notes,
    warnings: [],
    appearance: wordsInOrder(configuration === undefined ? [] : tokensOf(configuration), root.name, source.tokens),
  };
}

/** Arguments have no text as a whole: there, only the values of constants say something. */
function tokensOf({ source, constants }: Configuration): readonly Token[] {
  if (source.text !== '') return readTokens(source, 0);
  return constants.flatMap(({ value }) => readTokens(value.at.source, 0));
}

function definitionsIn({ behavior, ...others }: Checked): Definition[] {
  const first = behavior === undefined ? [] : Object.values(behavior);
  return [...first, ...Object.values(others).flat()].filter((each) => typeof each === 'object');
}

function usualConfiguration({ units }: Module, source: Source): Configuration {
  const named = (name: string): Expression | undefined => {
    const definition = units.find((unit) => unit.kind === 'definition' && unit.name === name);
    return definition && nameNode(definition.at, name);
  };
  const specification = named('Spec');
  const [init, next] = specification === undefined ? [named('Init'), named('Next')] : [];
  return { ...emptyConfiguration(source), specification, init, next };
}

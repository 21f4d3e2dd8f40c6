/**
 * From texts to a specification that can be evaluated: parses the root module and what it needs, links all names, and
 * puts in what the configuration says. Either there are problems, or everything that is returned was understood.
 */
import type { Configuration } from '../configuration/configuration.ts';
import { emptyConfiguration } from '../configuration/parse-configuration.ts';
import { ModuleSource, type TextOf } from '../modules/module-source.ts';
import { PROBLEMS_MAX, type Problem, ProblemError } from '../syntax/problem.ts';
import type { Source } from '../syntax/source.ts';
import type { Definition } from '../syntax/syntax-tree.ts';
import { readTokens, type Token } from '../syntax/tokens.ts';
import { linkConfiguration, withDefaultBehavior } from './link-configuration.ts';
import { ModuleLinker } from './link-module.ts';
import { Overrides } from './overrides.ts';
import { type Settling, settleDefinition, settleExpression } from './settle.ts';
import type { Specification } from './specification.ts';
import { subscriptWarnings } from './subscript.ts';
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
  /** Whether the same default applies although there is a configuration, because it was made from arguments. */
  readonly usesDefaultBehavior?: boolean;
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
function link(texts: SpecificationTexts, problems: Problem[]): Specification | undefined {
  const { root, textOf, configuration, usesDefaultBehavior = configuration === undefined } = texts;
  const source = new ModuleSource(textOf, problems);
  const module = source.parse(root);
  if (module === undefined) return undefined;
  // Even if a part could not be read, unknown names in the others are worth telling at once.
  const linker = new ModuleLinker(source, problems);
  const { module: linked, linking } = linker.link(module, module.name);
  if (problems.length > 0) return undefined;
  const given = configuration ?? emptyConfiguration(root);
  const asked = usesDefaultBehavior ? withDefaultBehavior(linking, given) : given;
  const overrides = new Overrides(linker, linking, linked, asked);
  const { checked, formulas, warnings } = linkConfiguration(linking, asked, overrides);
  if (problems.length > 0) return undefined;
  const settling: Settling = { overrides, resolved: new Set(), visits: new Map(), stack: [] };
  for (const definition of formulas) settleDefinition(settling, definition);
  for (const { body } of linked.assumptions)
    settleExpression(settling, body, (used) => settleDefinition(settling, used));
  overrides.checkUses();
  if (problems.length > 0) return undefined;
  const definitions = new Map<string, Definition>();
  for (const [name, entry] of linked.exports) if (entry.kind === 'definition') definitions.set(name, entry);
  for (const definition of definitions.values()) settleDefinition(settling, definition);
  const variables = linked.declared.filter((each) => each.kind === 'variable');
  return {
    name: module.name,
    variables,
    assumptions: linked.assumptions,
    definitions,
    checked,
    notes: source.notes,
    warnings: [...source.warnings, ...warnings, ...overrides.warnings, ...subscriptWarnings(checked, variables)],
    appearance: wordsInOrder(configuration === undefined ? [] : tokensOf(configuration), root.name, source.tokens),
  };
}

/** Arguments have no text as a whole: there, only the values of constants say something. */
function tokensOf({ source, constants }: Configuration): readonly Token[] {
  if (source.text !== '') return readTokens(source, 0);
  return constants.flatMap(({ value }) => readTokens(value.at.source, 0));
}

/**
 * The front end: parses the root module and its imports, resolves all names and applies the configuration. Returns
 * either errors or a fully resolved specification.
 */
import type { Configuration } from '../configuration/configuration.ts';
import { emptyConfiguration } from '../configuration/parse-configuration.ts';
import { type ModuleLoader, ModuleRepository } from '../modules/module-repository.ts';
import { PROBLEMS_MAX, type Problem, ProblemError } from '../syntax/problem.ts';
import type { Source } from '../syntax/source.ts';
import type { Definition } from '../syntax/syntax-tree.ts';
import { readTokens, type Token } from '../syntax/tokens.ts';
import { type FinalizeContext, finalizeDefinition, finalizeExpression } from './finalize.ts';
import { computeInternOrder } from './intern-order.ts';
import { Overrides } from './overrides.ts';
import { resolveConfiguration, withDefaultBehavior } from './resolve-configuration.ts';
import { ModuleResolver } from './resolve-module.ts';
import type { Specification } from './specification.ts';
import { subscriptWarnings } from './subscript.ts';

export type ResolvedSpecification =
  | { readonly specification: Specification; readonly problems: readonly [] }
  | { readonly specification: undefined; readonly problems: readonly Problem[] };

export interface SpecificationSources {
  readonly root: Source;
  /** Loads imported modules that are not in the library. */
  readonly textOf: ModuleLoader;
  /** Defaults to the formula Spec, or else Init and Next. */
  readonly configuration?: Configuration;
  /** Whether the default behavior applies despite a configuration, because that was built from tool arguments. */
  readonly usesDefaultBehavior?: boolean;
  /** Whether a PlusCal translation in the file takes precedence over its algorithm. */
  readonly usesTranslation?: boolean;
  /** Whether constants may lack values, because nothing will be evaluated. */
  readonly allowsUnsetConstants?: boolean;
}

export function resolveSpecification(sources: SpecificationSources): ResolvedSpecification {
  const problems: Problem[] = [];
  try {
    const specification = resolve(sources, problems);
    if (specification !== undefined) return { specification, problems: [] };
  } catch (error) {
    if (!(error instanceof ProblemError)) throw error;
    problems.push(error.problem);
  }
  return { specification: undefined, problems: problems.slice(0, PROBLEMS_MAX) };
}

/** Undefined if there are problems. */
function resolve(sources: SpecificationSources, problems: Problem[]): Specification | undefined {
  const { root, textOf, configuration, usesDefaultBehavior = configuration === undefined } = sources;
  const source = new ModuleRepository(textOf, problems, sources.usesTranslation);
  const module = source.parse(root);
  if (module === undefined) return undefined;
  // Resolve names even after a syntax error, so that one run also reports undefined names in the other units.
  const resolver = new ModuleResolver(source, problems);
  const { module: resolved, context } = resolver.resolve(module, module.name);
  if (problems.length > 0) return undefined;
  const provided = configuration ?? emptyConfiguration(root);
  const effective = usesDefaultBehavior ? withDefaultBehavior(context, provided) : provided;
  const overrides = new Overrides(resolver, context, resolved, effective);
  if (sources.allowsUnsetConstants !== true) overrides.requireValues();
  const { checked, formulas, warnings } = resolveConfiguration(context, effective, overrides);
  if (problems.length > 0) return undefined;
  const finalizer: FinalizeContext = { overrides, resolved: new Set(), visits: new Map(), stack: [] };
  for (const definition of formulas) finalizeDefinition(finalizer, definition);
  for (const { body } of resolved.assumptions)
    finalizeExpression(finalizer, body, (used) => finalizeDefinition(finalizer, used));
  overrides.checkUses();
  if (problems.length > 0) return undefined;
  const definitions = new Map<string, Definition>();
  for (const [name, entry] of resolved.exports) if (entry.kind === 'definition') definitions.set(name, entry);
  for (const definition of definitions.values()) finalizeDefinition(finalizer, definition);
  const variables = resolved.declared.filter((each) => each.kind === 'variable');
  return {
    name: module.name,
    variables,
    assumptions: resolved.assumptions,
    definitions,
    settings: effective.constants,
    checked,
    notes: source.notes,
    warnings: [...source.warnings, ...warnings, ...overrides.warnings, ...subscriptWarnings(checked, variables)],
    internOrder: computeInternOrder(
      configuration === undefined ? [] : tokensOf(configuration),
      root.name,
      source.tokens,
    ),
  };
}

/** A configuration built from arguments has no source text, so only the constant values are tokenized. */
function tokensOf({ source, constants }: Configuration): readonly Token[] {
  if (source.text !== '') return readTokens(source, 0);
  return constants.flatMap(({ value }) => readTokens(value.at.source, 0));
}

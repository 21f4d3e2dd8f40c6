/**
 * Decides whether a checkpoint that predates `SEMANTICS` can be resumed. Its states came from an evaluator with bugs in
 * some constructs. The test is textual and errs toward a restart.
 */
import type { TextFiles } from '../../src/kernel/call-services.ts';
import { loadSpecification } from './load-specification.ts';
import type { SpecificationRequest } from './schema.ts';

/** Raise this when a correction changes the states or the verdict of any specification: checkpoints then restart. */
export const SEMANTICS = 3;

/** Version 2 could skip an assertion or an error in a large \E, which PlusCal also generates. */
const EXISTS = /\\E|\\exists|∃|\balgorithm\b/;
const BINDS_NAMES = /:|\|->|\bLET\b/;
const CORRECTED = /<-|!(?:\d|<<|>>)|\b(?:ENABLED|Random\w+|TLC[GS]et|PrintT?|macro|procedure)\b/;

export function usesCorrectedConstruct(input: SpecificationRequest, files: TextFiles, semantics: number): boolean {
  const { specification = '', modules = {}, config = '', constants = {} } = input;
  const { invariants = [], properties = [], constraints = [] } = input;
  const texts = [specification, ...Object.values(modules), ...invariants, ...properties, ...constraints];
  const configurations = [config, ...Object.entries(constants).map(([name, value]) => `${name} = ${value}`)];
  for (const path of pathsRead(input, files))
    (path === input.path || path.endsWith('.tla') ? texts : configurations).push(
      files.read(path, ({ chunks }) => [...chunks].join('')),
    );
  if (semantics === 2) return texts.some((text) => EXISTS.test(text));
  const defined = new Set(namesIn(texts, /\b(\w+)\s*==/g));
  const overridesDefinition = namesIn(configurations, /\b(\w+)\s*=/g).some((name) => defined.has(name));
  const bindsNames = Object.values(constants).some((value) => BINDS_NAMES.test(String(value)));
  return overridesDefinition || bindsNames || [...texts, ...configurations].some((text) => CORRECTED.test(text));
}

function pathsRead(input: SpecificationRequest, files: TextFiles): ReadonlySet<string> {
  const paths = new Set<string>();
  loadSpecification(input, {
    ...files,
    read: (path, use) => {
      const result = files.read(path, use);
      paths.add(path);
      return result;
    },
  });
  return paths;
}

function namesIn(texts: readonly string[], pattern: RegExp): readonly string[] {
  return texts.flatMap((text) => [...text.matchAll(pattern)].map(([, name = '']) => name));
}

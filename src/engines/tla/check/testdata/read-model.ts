/** Loads the specifications in this folder by module and configuration name. */
import { readFileSync } from 'node:fs';
import { stepBudget } from '../../../../kernel/budget.ts';
import { parseConfiguration } from '../../configuration/parse-configuration.ts';
import { resolveSpecification } from '../../names/resolve-specification.ts';
import type { Specification } from '../../names/specification.ts';
import { type CheckOutcome, SpecificationCheck } from '../check-specification.ts';
import type { SearchLimits } from '../search.ts';

const LIMITS: SearchLimits = { statesMax: 1_000_000, bytesMax: 2 ** 30 };

export function readModel(module: string, configuration: string): Specification {
  const text = (name: string): string => readFileSync(new URL(name, import.meta.url), 'utf8');
  const parsed = parseConfiguration({ name: configuration, text: text(`${configuration}.cfg`) }).configuration;
  if (parsed === undefined) throw new Error(`${configuration}.cfg cannot be parsed`);
  return specificationOf(text(`${module}.tla`), (name) => text(`${name}.tla`), parsed);
}

/** A module given as text, with Spec or Init and Next. */
export function specificationOf(
  text: string,
  textOf: (name: string) => string | undefined = () => undefined,
  configuration?: Parameters<typeof resolveSpecification>[0]['configuration'],
): Specification {
  const options = configuration === undefined ? {} : { configuration };
  const { specification, problems } = resolveSpecification({ root: { name: 'Test', text }, textOf, ...options });
  if (specification === undefined) throw new Error(problems.map(({ message }) => message).join('; '));
  return specification;
}

export function check(specification: Specification, limits = LIMITS): CheckOutcome {
  return new SpecificationCheck(specification, limits).run(stepBudget(10_000_000));
}

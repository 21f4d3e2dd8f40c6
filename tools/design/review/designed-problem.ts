/** Applies the product settings and the placement of a solution to its problem, because its claims are about those. */

import { statedSettings, withSettings } from '../../../src/deployment/deployment.ts';
import { configureProduct } from '../../../src/deployment/read-product.ts';
import { splitTimers, withTimers } from '../../../src/deployment/timers.ts';
import { requireModeled } from '../../../src/deployment/unmodeled-settings.ts';
import type { SettingValues } from '../../../src/engines/protocols/settings.ts';
import { fail, renderReceived } from '../../../src/kernel/failure.ts';
import type { ProposedSolution } from '../../../src/runtime/schemas/solution.ts';
import { sitesField } from '../../../src/runtime/schemas/system.ts';
import type { Problem } from '../problem.ts';
import { DESIGN_TOPICS } from '../read-problem.ts';

export interface DesignedProblem {
  readonly problem: Problem;
  /** The solution without the parts of its configuration that the problem now has. */
  readonly solution: ProposedSolution;
  /** True if the solution has a setting that the model lacks, and that can change the outcome. */
  readonly isUndecided: boolean;
}

export function designedProblem(problem: Problem, solution: ProposedSolution): DesignedProblem {
  const { product } = problem;
  const { settings, sites, ...others } = solution.configuration ?? {};
  if (product === undefined || (settings ?? sites) === undefined) return { problem, solution, isUndecided: false };
  const own = configureProduct(product, product.name, recordOf(settings)).product;
  const { timers, others: unread } = splitTimers(product.detector, own.otherSettings);
  const placed = sites === undefined ? problem.sites : sitesOf(sites);
  const isMoved = JSON.stringify(placed) !== JSON.stringify(problem.sites);
  return {
    problem: {
      ...problem,
      product: withTimers(withSettings(product, statedSettings(own, ['given'])), timers),
      sites: placed,
      members: isMoved ? undefined : problem.members,
    },
    solution: { ...solution, configuration: others },
    isUndecided: requireModeled(product, unread, DESIGN_TOPICS).undecided !== undefined,
  };
}

function recordOf(settings: unknown = {}): SettingValues {
  if (typeof settings === 'object') return settings as SettingValues;
  return failOn('settings', settings, '{"w":"majority"}');
}

function sitesOf(sites: unknown): Problem['sites'] {
  return sitesField.safeParse(sites).data ?? failOn('sites', sites, '{"paris":2,"rome":2,"oslo":1}');
}

function failOn(name: string, received: unknown, example: string): never {
  return fail('input/invalid', {
    message: `the ${name} of a product have the same form as in the problem`,
    path: `solution.configuration.${name}`,
    received: renderReceived(received),
    expected: 'an object',
    nextStep: `Write e.g. "${name}":${example}.`,
  });
}

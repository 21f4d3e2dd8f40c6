/** Finds the arguments that have no effect on a design, a review or a handoff. */

import type { DeployedProduct } from '../../src/deployment/deployment.ts';
import { describeIgnoredSettings } from '../../src/deployment/ignored-settings.ts';
import { type Additions, mergeAdditions } from '../../src/kernel/answer.ts';
import {
  type IgnoredArgument,
  type IsProvided,
  ignoredWhen,
  itemPaths,
  unusedArguments,
} from '../../src/kernel/ignored-arguments.ts';
import { arg, text } from '../../src/kernel/text.ts';
import { findClaimKind } from '../../src/runtime/schemas/claim.ts';
import type { HandoffRequest } from '../../src/runtime/schemas/handoff.ts';
import type { ProposedSolution } from '../../src/runtime/schemas/solution.ts';
import { type Problem, situationOf } from './problem.ts';
import { numberFieldOf } from './review/claims.ts';
import { consistencyOf } from './solution/requirements.ts';

/** These notes are part of the solution, so a review recomputes them like any other sentence. */
export function ignoredProblemNotes(problem: Problem, nodes: number): Additions {
  const isWeaker = problem.problem_type === 'consensus' && consistencyOf(problem) !== 'linearizable';
  const outcomeOf = (product: DeployedProduct): unknown => [
    situationOf({ ...problem, nodes, product }),
    product.consistency?.(product.values, nodes),
    product.simulation?.(product.values, nodes).protocol,
  ];
  const ignored = unusedArguments(problem, () => [
    ...ignoredWhen(isWeaker, ['consistency_requirement'], 'consensus is always linearizable'),
    ...ignoredWhen(problem.product === undefined, ['settings'], text`no ${arg('system')} is given`),
  ]);
  return mergeAdditions({ ignored }, describeIgnoredSettings(problem.product, outcomeOf, 'the design'));
}

const NOT_REVIEWED = ['diagram', 'cluster_svg', 'page_html', 'next_steps', 'reproduce', 'handoff', 'specification'].map(
  (name) => `solution.${name}`,
);

export function ignoredInReview(problem: Problem, solution: ProposedSolution): IgnoredArgument[] {
  const { claims = [] } = solution;
  const unusedNumbers = (['failures', 'latency_ms', 'share'] as const).flatMap((field) =>
    itemPaths(
      'solution.claims',
      claims,
      (claim) => claim[field] !== undefined && numberFieldOf(claim.kind) !== field,
      `.${field}`,
    ),
  );
  const isAboutOutage =
    (solution.summary ?? solution.configuration) !== undefined || claims.some(({ kind }) => kind === 'writable_now');
  const isAboutLatency =
    problem.max_write_latency_ms !== undefined || claims.some(({ kind }) => findClaimKind(kind) === 'commits_within');
  return [
    ...ignoredWhen(
      !isAboutLatency && solution.write_path === undefined,
      ['problem.client_sites', 'solution.configuration.leader_site'],
      'the solution makes no commits_within claim',
    ),
    ...ignoredWhen(true, unusedNumbers, 'that kind of claim does not use this number'),
    ...ignoredWhen(problem.product === undefined, ['problem.settings'], 'no system is given'),
    ...ignoredWhen(!isAboutOutage, ['problem.down'], 'the solution makes no writable_now claim'),
    ...ignoredWhen(true, NOT_REVIEWED, 'the review does not check these fields'),
  ];
}

export function ignoredInHandoff(
  { conversation, agents, to }: HandoffRequest,
  isProvided: IsProvided,
): IgnoredArgument[] {
  const parts = typeof conversation === 'string' ? [] : conversation;
  const unusedSources = ['run', 'reproduce'].flatMap((field) =>
    itemPaths(
      'conversation',
      parts,
      (part) => field in part && 'kind' in part && part.kind !== 'evidence',
      `.${field}`,
    ),
  );
  return [
    ...ignoredWhen(true, unusedSources, 'only a part of kind evidence has a source'),
    ...ignoredWhen(
      isProvided('to') && agents.length > 0 && !agents.includes(to),
      ['agents'],
      `${to} is a built-in recipient`,
    ),
  ];
}

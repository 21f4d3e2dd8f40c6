import * as z from 'zod';
import { present } from '../../src/kernel/answer.ts';
import { plural } from '../../src/kernel/format.ts';
import type { InputRule } from '../../src/kernel/input-rules.ts';
import { spellText } from '../../src/kernel/text.ts';
import { defineTool, type ResultBody, type RunReader } from '../../src/runtime/registry/define-tool.ts';
import {
  basisFields,
  responseFormatField,
  summaryField,
  trailingFields,
  verdictSchema,
} from '../../src/runtime/schemas/common-fields.ts';
import { problemSchema } from '../../src/runtime/schemas/problem.ts';
import { type ProposedSolution, proposedSolutionSchema } from '../../src/runtime/schemas/solution.ts';
import { deploymentField } from '../../src/runtime/schemas/system.ts';
import { copied } from '../../src/runtime/schemas/unlisted.ts';
import { ignoredInReview } from '../design/ignored.ts';
import type { Problem } from '../design/problem.ts';
import { PROBLEM_RULES } from '../design/read-problem.ts';
import type { Check } from '../design/review/check.ts';
import { type Review, reviewSolution } from '../design/review.ts';

const input = z.strictObject({
  problem: copied(problemSchema.describe('As for solve_problem.')),
  solution: proposedSolutionSchema.describe(
    'E.g. {"protocol":"Raft","claims":[{"kind":"survives_failures","failures":2}],"configuration":{"quorum_size":3}}; an unknown kind lists all.',
  ),
  response_format: responseFormatField,
});

const output = z.object({
  summary: summaryField,
  verdict: verdictSchema.describe(
    'holds: every statement was checked and is true; violated: a statement is false; unknown: a statement was not checked.',
  ),
  ...basisFields,
  violations: z
    .array(
      z.object({
        path: z.string().describe('Path of the claim in the solution.'),
        claim: z.string().describe('The claim.'),
        computed: z.string().describe('The correct value.'),
        evidence: z.string().describe('Why it is false.'),
      }),
    )
    .describe('Claims that are false.'),
  claims_checked: z.int().min(0).max(1_000_000).describe('Claims, settings and sentences that were recomputed.'),
  claims: z
    .array(
      z.object({
        claim: z.string().describe('The claim.'),
        verdict: verdictSchema.describe('unknown: it was not checked.'),
        computed: z.string().describe('The computed value, or why the claim was not checked.'),
      }),
    )
    .describe('The verdict on each structured claim.'),
  not_checked: z
    .array(
      z.object({
        path: z.string().describe('Path in the solution.'),
        text: z.string().describe('The sentence, name or value.'),
      }),
    )
    .describe('Statements that were not checked. Restate them in claims to have them checked.'),
  deployment: deploymentField,
  ...trailingFields,
});

type Input = z.output<typeof input>;

/** Applies a rule of `solve_problem` to the reviewed problem. */
function forProblem(rule: InputRule<Problem>): InputRule<Input> {
  return (given, budget) => {
    let problem: Problem = given.problem;
    return present([rule(problem, budget)].flat()).map(({ change, ...notes }) => {
      const stated = [...present(notes.conditions), ...present(notes.facts)].map((each) => spellText(each));
      problem = { ...problem, ...change, readingNotes: [...(problem.readingNotes ?? []), ...stated] };
      return { ...notes, change: { problem } };
    });
  };
}

export const reviewSolutionTool = defineTool({
  name: 'review_solution',
  title: 'Review a solution',
  description: 'Finds false claims and settings in a design.',
  useWhen: 'giving or accepting one',
  notFor: 'designing (solve_problem)',
  input,
  output,
  briefKeeps: ['violations', 'claims_checked', 'claims', 'not_checked'],
  examples: [
    {
      title: 'Four nodes survive one failure, not two',
      input: {
        problem: { problem_type: 'consensus', nodes: 4, failure_tolerance: 1 },
        solution: {
          protocol: 'Raft',
          claims: [{ kind: 'survives_failures', failures: 2 }, { kind: 'loses_nothing' }],
          configuration: { nodes: 4, quorum_size: 3 },
        },
      },
    },
    {
      title: 'Free text is not checked',
      input: {
        problem: { problem_type: 'consensus', nodes: 4, failure_tolerance: 1 },
        solution: { protocol: 'Raft', correctness_proof: 'Any two majorities of the 4 nodes intersect.' },
      },
    },
  ],
  inputRules: PROBLEM_RULES.map(forProblem),
  declinedFields: () => ({
    violations: [],
    claims_checked: 0,
    claims: [],
    not_checked: [],
    evidence: [],
    references: [],
  }),
  run: async ({ problem, solution }, { budget, progress, runs, isUndecided }) => {
    const review = describeReview(
      reviewSolution(problem, solution, { budget, progress }, await checkRuns(solution, runs)),
    );
    if (isUndecided !== true) return review;
    // The claims were checked against a substitute for the named product.
    return {
      ...review,
      claims: review.claims.map((claim) => ({ ...claim, verdict: 'unknown' as const })),
    };
  },
  ignored: ({ problem, solution }) => ignoredInReview(problem, solution),
  brief: ({ violations, claims_checked, claims, not_checked }) => ({
    violations: violations.slice(0, BRIEF_LIST_MAX),
    claims_checked,
    claims: claims.filter(({ verdict }) => verdict === 'unknown').slice(0, BRIEF_LIST_MAX),
    not_checked: not_checked.slice(0, BRIEF_LIST_MAX),
    references: [],
  }),
});

/** The summary reports the totals. */
const BRIEF_LIST_MAX = 5;

/** Whether the runs cited as evidence can be read. */
function checkRuns({ evidence = [] }: ProposedSolution, runs: RunReader): Promise<Check[]> {
  const cited = evidence.flatMap(({ run }, index) => (run === undefined ? [] : [{ run, index }]));
  return Promise.all(
    cited.map(async ({ run, index }) => {
      const isStored = await runs.describe(run).then(
        () => true,
        () => false,
      );
      const refutation = {
        computed: 'no such run is stored here, so its results cannot be checked',
        evidence: 'read_run; runs are kept for 7 days',
      };
      return { path: `evidence[${index}].run`, claim: `run ${run}`, refutation: isStored ? undefined : refutation };
    }),
  );
}

function describeReview(review: Review): ResultBody<typeof output> {
  const { violations, claims, unread, claimsChecked, designClaimsChecked: _, references, ...verdict } = review;
  return {
    ...verdict,
    violations: [...violations],
    claims_checked: claimsChecked,
    claims: claims.map(({ claim, verdict: status, computed }) => ({ claim, verdict: status, computed })),
    not_checked: [...unread],
    evidence: [
      {
        kind: 'computation',
        claim: `${violations.length} of ${plural(claimsChecked, 'claim')} are false`,
        method: 'each claim recomputed; violations gives the reason for each false one',
        result: violations.length === 0 ? 'no violation' : plural(violations.length, 'violation'),
      },
    ],

    references: [...references],
  };
}

import * as z from 'zod';
import { maskCredentials } from '../../src/kernel/credentials/mask.ts';
import { maskDeep } from '../../src/kernel/credentials/secret-mask.ts';
import { defined } from '../../src/kernel/defined.ts';
import { adjustedAnswer, applyInputRules } from '../../src/kernel/input-rules.ts';
import { summaryOf } from '../../src/kernel/render-answer.ts';
import { quote, spellText, text } from '../../src/kernel/text.ts';
import { defineTool } from '../../src/runtime/registry/define-tool.ts';
import {
  reproduceField,
  responseFormatField,
  summaryField,
  truncationFields,
} from '../../src/runtime/schemas/common-fields.ts';
import { handoffRequestSchema, handoffSchema } from '../../src/runtime/schemas/handoff.ts';
import type { DistributedProblem } from '../../src/runtime/schemas/problem.ts';
import { prepareHandoff as prepare } from '../design/handoff.ts';
import { ignoredInHandoff } from '../design/ignored.ts';
import { PROBLEM_RULES } from '../design/read-problem.ts';
import type { SolveContext } from '../design/solution/plan.ts';
import { type SolveResult, solve } from '../design/solve.ts';
import { startingSpecification } from '../design/starting-specification/starting-design.ts';
import { handoffMessage } from './message.ts';
import { route } from './route.ts';

const QUESTION_CHARACTERS_MAX = 280;

export const prepareHandoff = defineTool({
  name: 'prepare_handoff',
  title: 'Package a question for another agent',
  description: 'Packages a question with its context for forwarding.',
  useWhen: 'another agent or colleague should answer',
  notFor: 'questions that these tools answer',
  input: handoffRequestSchema.extend({ response_format: responseFormatField }),
  output: z.object({
    summary: summaryField,
    handoff: handoffSchema.describe('The handoff, for an agent that reads structured input.'),
    message: z
      .string()
      .describe('The handoff as Markdown, for a person or for an agent that does not know this format.'),
    reproduce: reproduceField,
    ...truncationFields,
  }),
  briefKeeps: ['handoff', 'message'],
  examples: [
    {
      title: 'Replication settings of one database',
      input: {
        to: '03-database-design',
        reason: 'This is about the settings of PostgreSQL.',
        conversation: [
          { kind: 'question', text: 'Which synchronous_standby_names fits two of four standbys?' },
          {
            kind: 'evidence',
            text: 'Majority quorums of 5 nodes survive 2 failures',
            reproduce: 'quorate call analyze_quorum node_count=5',
          },
        ],
      },
    },
    {
      title: 'Handoff to an agent that has already seen the question',
      input: {
        to: '03-database-design',
        reason: 'It is about a schema.',
        conversation: [{ kind: 'question', text: 'Which key?' }],
        visited: ['03-database-design'],
      },
      fails: 'handoff/loop',
    },
  ],
  run: ({ problem, ...given }, { budget, progress, providedArguments }) => {
    // A handoff goes to another agent, and repeats what the user has pasted.
    const request = maskDeep(given, maskCredentials);
    const { to, ...notes } = providedArguments?.includes('to') === true ? { to: request.to } : route(request);
    const solved = problem && { problem, ...designOf(problem, { budget, progress, isBrief: true }) };
    const specification = solved?.design && startingSpecification(solved.deployment, solved.design);
    const handoff = { ...prepare({ ...request, to }), ...defined({ specification }) };
    return {
      answer: {
        ...notes,
        outcome: text`For ${handoff.to}: ${quote(handoff.question.slice(0, QUESTION_CHARACTERS_MAX))}`,
      },
      handoff,
      message: handoffMessage(handoff, solved),
    };
  },
  ignored: ignoredInHandoff,
});

function designOf(
  problem: DistributedProblem,
  context: SolveContext,
): Pick<SolveResult, 'design' | 'deployment'> & { summary: string } {
  const read = applyInputRules(problem, PROBLEM_RULES, context.budget);
  if (read.decline !== undefined)
    return { design: undefined, summary: spellText(read.decline.outcome), deployment: problem };
  const { design, answer, deployment } = solve(read.input, context);
  return { design, summary: summaryOf({ answer: adjustedAnswer(answer, read) }), deployment };
}

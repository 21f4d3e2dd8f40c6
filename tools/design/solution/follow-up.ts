/**
 * The follow-up question that a solution hands off to another agent: database settings, or the queues that carry a
 * saga's steps. The format is that of `prepare_handoff`, with the design as input and run IDs as evidence.
 */
import type { Handoff } from '../../../src/runtime/schemas/handoff.ts';
import type { DistributedSolution } from '../../../src/runtime/schemas/solution.ts';
import { prepareHandoff } from '../handoff.ts';
import type { Problem } from '../problem.ts';

interface Question {
  readonly to: string;
  readonly reason: string;
  readonly text: string;
}

const DATABASE = { to: '03-database-design', reason: 'This is about the schema and settings of one database.' };
const QUEUES = { to: '06-message-queues', reason: 'This is about brokers and delivery between services.' };

/** Undefined if there is no follow-up question. */
export function handoffOf(
  { problem_type: type, product }: Problem,
  { protocol, summary, configuration, evidence, assumptions }: Omit<DistributedSolution, 'reproduce'>,
  reproduce: string,
): Handoff | undefined {
  const system = product?.name;
  const question = questionAbout(type, protocol, system);
  if (question === undefined) return undefined;
  return prepareHandoff({
    to: question.to,
    reason: question.reason,
    agents: [],
    visited: [],
    conversation: [
      { kind: 'question', text: question.text },
      { kind: 'input', text: summary },
      // The summary already has the sizes of a product.
      ...(system === undefined ? [{ kind: 'input' as const, text: `Settings: ${JSON.stringify(configuration)}` }] : []),
      ...evidence.map(({ claim, run }) => ({ kind: 'evidence' as const, text: claim, run, reproduce })),
      ...assumptions.map((text) => ({ kind: 'assumption' as const, text })),
    ],
  });
}

function questionAbout(
  type: Problem['problem_type'],
  protocol: string,
  system: string | undefined,
): Question | undefined {
  if (system !== undefined && (type === 'partitioning' || type === 'replication'))
    return { ...DATABASE, text: `Which schema and which other settings of ${system} suit this ${type} design?` };
  if (type === 'partitioning') {
    return { ...DATABASE, text: `Which partition key should be used, and which settings implement ${protocol}?` };
  }
  if (type === 'replication') return { ...DATABASE, text: `Which database and settings implement ${protocol}?` };
  if (type === 'transaction' && /^saga/i.test(protocol)) {
    return {
      ...QUEUES,
      text: 'Which queues or topics carry the steps and their compensations, and with which delivery guarantee?',
    };
  }
  return undefined;
}

/**
 * Packs a question and what is known about it for another agent or colleague.
 *
 * A package is data: the caller delivers it, or shows it to the user to pass on. To keep questions from circulating, a
 * third hand-off fails, and so does one back to an agent that has already had the question.
 */
import { closestName } from '../../src/kernel/closest-name.ts';
import { defined } from '../../src/kernel/defined.ts';
import { fail } from '../../src/kernel/failure.ts';
import { murmurHash3 } from '../../src/kernel/fingerprint.ts';
import type { ConversationPart, Handoff, HandoffPart, HandoffRequest } from '../../src/runtime/schemas/handoff.ts';

/** The name of this agent among the others. */
export const OWN_AGENT = '02-distributed-systems';

const DEPTH_MAX = 2;

/** Fields of the answer expected back, with their descriptions; lists end with `[]`. */
type AnswerFields = Readonly<Record<string, string>>;

/** Agents with a known form of answers. */
const SIBLINGS: Readonly<Record<string, AnswerFields>> = {
  '01-system-design-fundamentals': {
    architecture: 'Components and how they work together.',
    'trade_offs[]': 'Drawbacks of the architecture.',
  },
  '03-database-design': {
    design: 'Schema or settings.',
    'settings[]': 'Settings as name=value.',
    'risks[]': 'What can go wrong with it.',
  },
  '06-message-queues': {
    design: 'Topics, queues and their consumers.',
    delivery: 'Delivery guarantee, and how it is achieved.',
    'risks[]': 'What can go wrong with it.',
  },
};

const ANSWER: AnswerFields = { answer: 'The answer.', 'assumptions[]': 'What was assumed.' };

/** Fails with `handoff/unknown_agent`, `handoff/loop`, `handoff/too_deep` or `input/missing`. */
export function prepareHandoff(request: HandoffRequest): Handoff {
  const { to, reason, trace_id } = request;
  const visited = visitedBy(request);
  const fields = fieldsOf(request);
  const parts = partsOf(request.conversation);
  const question = questionOf(parts);
  return {
    to,
    reason,
    question,
    inputs: textsOf(parts, 'input'),
    evidence: parts
      .filter((part) => part.kind === 'evidence')
      .map(({ text, run, reproduce }) => ({ claim: text, ...defined({ run, reproduce }) })),
    assumptions: textsOf(parts, 'assumption'),
    expected_output_schema: schemaOf(fields),
    depth: visited.length,
    visited,
    trace_id: trace_id ?? murmurHash3(new TextEncoder().encode(question)),
  };
}

/**
 * Any agent may be asked. A name is refused only if it looks like a typo, or is missing from the given list of agents.
 */
function fieldsOf({ to, agents }: HandoffRequest): AnswerFields {
  const known = [...Object.keys(SIBLINGS), ...agents];
  if (Object.hasOwn(SIBLINGS, to)) return SIBLINGS[to] as AnswerFields;
  if (agents.includes(to) || (agents.length === 0 && closestName(to, known) === undefined)) return ANSWER;
  return fail('handoff/unknown_agent', {
    message: 'there is no agent with that name',
    path: 'to',
    received: JSON.stringify(to),
    expected: `one of ${known.join(', ')}`,
    nextStep: `Use ${JSON.stringify(closestName(to, known) ?? known[0])}, or add the name to agents if you can reach that agent.`,
  });
}

/** All agents that have had the question, this one last. */
function visitedBy({ to, visited }: HandoffRequest): string[] {
  const all = [...new Set([...visited, OWN_AGENT])];
  if (all.includes(to)) {
    return fail('handoff/loop', {
      message: 'that agent has already had the question',
      path: 'to',
      received: JSON.stringify(to),
      expected: `none of ${all.join(', ')}`,
      nextStep: 'Answer with what is known, and say what remains open.',
    });
  }
  if (all.length > DEPTH_MAX) {
    return fail('handoff/too_deep', {
      message: `the question has already been handed over ${all.length - 1} times`,
      path: 'visited',
      received: JSON.stringify(visited),
      expected: `at most ${DEPTH_MAX} hand-offs for one question`,
      nextStep: 'Answer with what is known, and say what remains open.',
    });
  }
  return all;
}

function partsOf(conversation: HandoffRequest['conversation']): HandoffPart[] {
  return typeof conversation === 'string' ? [{ kind: 'question', text: conversation }] : conversation.map(partOf);
}

/** Chat messages are accepted too: the user's last one is the question, the others are input. */
function partOf(part: ConversationPart, index: number, all: readonly ConversationPart[]): HandoffPart {
  if ('kind' in part) return part;
  const lastOfUser = all.findLastIndex((each) => 'role' in each && each.role === 'user');
  return { kind: index === lastOfUser ? 'question' : 'input', text: part.content };
}

function questionOf(parts: readonly HandoffPart[]): string {
  const questions = textsOf(parts, 'question');
  if (questions.length > 0) return questions.join('\n');
  return fail('input/missing', {
    message: 'no part contains the question',
    path: 'conversation',
    expected: 'a part with kind question',
    nextStep: 'Add one, e.g. {"kind":"question","text":"Which isolation level does this schema need?"}.',
  });
}

function textsOf(parts: readonly HandoffPart[], kind: HandoffPart['kind']): string[] {
  return parts.filter((part) => part.kind === kind).map(({ text }) => text);
}

function schemaOf(answers: AnswerFields): Handoff['expected_output_schema'] {
  const fields = Object.entries(answers).map(([key, description]) => {
    const name = key.replace('[]', '');
    const list = name !== key;
    return [
      name,
      list
        ? { type: 'array' as const, items: { type: 'string' as const }, description }
        : { type: 'string' as const, description },
    ] as const;
  });
  return { type: 'object', required: fields.map(([name]) => name), properties: Object.fromEntries(fields) };
}

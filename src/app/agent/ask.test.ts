/**
 * The loop with real tools and a scripted model: what the model is told when it makes a mistake, and how conversations
 * end.
 */
import { describe, expect, test } from 'vitest';
import * as z from 'zod';
import { registry } from '../../../tools/index.ts';
import { createInProcessExecutor } from '../../runtime/runs/in-process-executor.ts';
import { createMemoryRunStore } from '../../runtime/runs/memory-run-store.ts';
import { registryTools } from './agent-tools.ts';
import { type Asked, type AskOptions, ask } from './ask.ts';
import type { ModelRequest } from './backend.ts';
import type { Entry } from './conversation.ts';
import { createScriptedBackend } from './scripted-backend.ts';

const QUORUM = { tool: 'analyze_quorum', input: { node_count: 5 } };
const SOLVE = {
  tool: 'solve_problem',
  input: { problem_type: 'consensus', nodes: 5, failure_tolerance: 2 },
};
/** The tool itself simulates for seconds. */
const solved = async () => ({ ok: true, value: { summary: 'Raft on 5 nodes.', protocol: 'Raft' } }) as const;
const ANSWER = { answer: { answer: 'A majority of five is three.' } };

interface Session {
  readonly asked: Asked;
  readonly entries: readonly Entry[];
  readonly requests: readonly ModelRequest[];
}

/** Asks a model that takes these turns. */
async function session(
  turns: readonly object[],
  options: Partial<AskOptions> = {},
  question?: string,
): Promise<Session> {
  const runs = options.runs ?? createMemoryRunStore();
  const executor = createInProcessExecutor({ registry, runs, nowMs: () => 0 });
  const script = createScriptedBackend(JSON.stringify({ turns }), 'test');
  const requests: ModelRequest[] = [];
  const entries: Entry[] = [...(options.history ?? [])];
  const asked = await ask(
    question ?? (options.history === undefined ? 'How large is a quorum of 5 nodes?' : undefined),
    {
      backend: {
        name: 'test',
        respond: (request, listener) => {
          requests.push(request);
          return script.respond(request, listener);
        },
      },
      system: 'Be right.',
      tools: registryTools(registry, executor).map((tool) =>
        tool.name === SOLVE.tool ? { ...tool, call: solved } : tool,
      ),
      runs,
      record: (entry) => void entries.push(entry),
      nowMs: () => 0,
      ...options,
    },
  );
  return { asked, entries, requests };
}

/** The last message to the model. */
function lastWords({ requests }: Session): string {
  return JSON.stringify(requests.at(-1)?.messages.at(-1)?.content);
}

/** A design for five nodes that claims to survive so many `failures`. */
function design(failures: number): object {
  return {
    problem: { problem_type: 'consensus', nodes: 5, failure_tolerance: 2 },
    solution: { protocol: 'Raft', claims: [{ kind: 'survives_failures', failures }] },
  };
}

const TRUE_DESIGN = { answer: { answer: 'Raft on 5 nodes.', design: design(2) } };
const FALSE_DESIGN = { answer: { answer: 'Raft on 5 nodes.', design: design(3) } };

describe('a question', () => {
  test('is answered with what the tools computed', async () => {
    const { asked, requests } = await session([{ text: 'I compute it.', calls: [QUORUM] }, ANSWER]);
    expect(asked).toMatchObject({ ending: 'answered', answer: { answer: 'A majority of five is three.' }, turns: 2 });
    expect(asked.calls).toMatchObject([{ name: 'analyze_quorum', outcome: { ok: true, value: { quorum_size: 3 } } }]);
    expect(requests[1]?.messages.map(({ role }) => role)).toEqual(['user', 'assistant', 'user']);
  });

  test('may be answered in any form, with any tools', async () => {
    const form = z.strictObject({ quorum_size: z.int() });
    const { asked, requests } = await session([{ answer: { quorum_size: 3 } }], { form, tools: [] });
    expect(asked).toMatchObject({ ending: 'answered', answer: { quorum_size: 3 }, calls: [] });
    expect(requests[0]?.tools.map(({ name }) => name)).toEqual(['final_answer']);
  });
});

describe('the model is told', () => {
  test('that the user does not see plain text', async () => {
    const done = await session([{ text: 'Three.' }, ANSWER]);
    expect(lastWords(done)).toContain('Call final_answer');
    expect(done.asked.ending).toBe('answered');
  });

  test('what is missing from its answer', async () => {
    const done = await session([{ answer: { text: 'Three.' } }, ANSWER]);
    expect(lastWords(done)).toMatch(/agent\/answer_refused.*Unrecognized key.*expected string.*at answer/);
    expect(done.asked.ending).toBe('answered');
  });

  test('which claims of its design are false, and the answer is withheld until they are corrected', async () => {
    const done = await session([FALSE_DESIGN, TRUE_DESIGN]);
    expect(lastWords(done)).toMatch(/false claim.*design\.solution\.claims\[0\].*5 nodes tolerate 2/);
    expect(done.asked).toMatchObject({ ending: 'answered', answer: TRUE_DESIGN.answer });
  });

  test('that a solution needs a review', async () => {
    const done = await session([{ calls: [SOLVE] }, ANSWER, TRUE_DESIGN]);
    expect(lastWords(done)).toContain('no design to review');
    expect(done.asked.ending).toBe('answered');
  });

  test('that a run which it cites does not exist', async () => {
    const runs = createMemoryRunStore();
    const { id } = await runs.save({ tool: 'analyze_quorum', reproduce: '', parts: { a: [1] } });
    const invented = { answer: { answer: `See run \`${'0'.repeat(32)}\`.` } };
    const done = await session([invented, { answer: { answer: `See quorate://runs/${id}.` } }], { runs });
    expect(lastWords(done)).toContain('run/not_found');
    expect(done.asked.ending).toBe('answered');
  });

  test('which tools there are, and what is wrong with its arguments', async () => {
    const calls = [
      { tool: 'analyze_quorums', input: {} },
      { tool: 'analyze_quorum', input: { not_a_json_object: '{"node_count":' } },
    ];
    const done = await session([{ calls }, ANSWER]);
    expect(lastWords(done)).toMatch(/input\/unknown_tool.*one of analyze_quorum, .*input\/invalid.*not_a_json_object/);
  });

  test.each([
    ['max_tokens', 'reached its token limit'],
    ['schema_enforcement_failed', 'did not match the schema'],
  ])('that its turn was cut off by %s; a half-finished call is not made', async (stop_reason, words) => {
    const done = await session([{ calls: [QUORUM], stop_reason }, ANSWER]);
    expect(lastWords(done)).toContain(words);
    expect(done.asked).toMatchObject({ ending: 'answered', calls: [] });
    expect(done.requests[1]?.messages.map(({ role }) => role)).toEqual(['user']);
  });
});

describe('without an answer', () => {
  test.each<[string, object[], Partial<Asked>]>([
    ['refused', [{ text: 'No.', stop_reason: 'refusal' }], { stopReason: 'refusal' }],
    ['not_accepted', [FALSE_DESIGN, FALSE_DESIGN, FALSE_DESIGN, TRUE_DESIGN], { turns: 3 }],
    ['not_accepted', [{ text: 'a' }, { text: 'b' }, { text: 'c' }, ANSWER], { turns: 3 }],
    ['turn_limit', [1, 2, 3, 4, 5].map((n) => ({ calls: [{ tool: 'analyze_quorum', input: { node_count: n } }] })), {}],
    ['going_round', [1, 2, 3, 4, 5].map(() => ({ calls: [QUORUM] })), { turns: 4 }],
    ['failed', [{ calls: [QUORUM] }], { turns: 1 }],
  ])('it ends as %s', async (ending, turns, expected) => {
    const { asked } = await session(turns, { limits: { turns: 4 } });
    expect(asked).toMatchObject({ ending, ...expected });
    expect(asked).not.toHaveProperty('answer');
  });

  test('a rejected answer is reported with the reason', async () => {
    const { asked } = await session([FALSE_DESIGN, FALSE_DESIGN, FALSE_DESIGN]);
    expect(asked.failure).toMatchObject({ code: 'agent/answer_refused', message: 'the review found a false claim' });
  });
});

describe('an interrupted conversation', () => {
  /** Interrupted while the tool of the second turn computes. */
  async function interrupted(): Promise<Session> {
    const controller = new AbortController();
    let calls = 0;
    const watch: AskOptions['watch'] = ({ kind }) => {
      if (kind === 'call') calls += 1;
      if (calls === 2) controller.abort();
    };
    const turns = [{ calls: [QUORUM] }, { calls: [SOLVE] }];
    return session(turns, { signal: controller.signal, watch });
  }

  test('resumes where it was: only the interrupted call is made again', async () => {
    const first = await interrupted();
    expect(first.asked).toMatchObject({ ending: 'interrupted', turns: 2, calls: [{ name: 'analyze_quorum' }] });
    const second = await session([{}, {}, TRUE_DESIGN], { history: first.entries });
    expect(second.asked).toMatchObject({ ending: 'answered', turns: 3 });
    expect(second.asked.calls.map(({ name }) => name)).toEqual(['analyze_quorum', 'solve_problem']);
    expect(second.requests).toHaveLength(1);
  });

  test('continues with another question: the interrupted call is not made', async () => {
    const first = await interrupted();
    const second = await session([{}, {}, ANSWER], { history: first.entries }, 'Just the quorum, please.');
    expect(second.asked).toMatchObject({ ending: 'answered' });
    expect(lastWords(second)).toMatch(/call\/cancelled.*Just the quorum, please/);
  });

  test('that was answered gives the answer again, and accepts another question', async () => {
    const first = await session([ANSWER]);
    const again = await session([{}], { history: first.entries });
    expect(again).toMatchObject({ asked: { ending: 'answered', answer: ANSWER.answer }, requests: [] });
    const further = await session([{}, { answer: { answer: 'Four.' } }], { history: first.entries }, 'And of 7?');
    expect(further.asked.answer).toEqual({ answer: 'Four.' });
  });

  test('a time limit is distinguished from an interruption by the user', async () => {
    const signal = AbortSignal.abort(new DOMException('too long', 'TimeoutError'));
    expect((await session([ANSWER], { signal })).asked.ending).toBe('timed_out');
  });
});

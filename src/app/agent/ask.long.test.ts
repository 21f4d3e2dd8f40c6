/**
 * Tests the agent loop with real tools and a scripted model: the feedback that the model gets after an error, and how
 * conversations end.
 */
import { describe, expect, test } from 'vitest';
import * as z from 'zod';
import { registry } from '../../../tools/index.ts';
import { createMemoryRunStore } from '../../runtime/store/memory-run-store.ts';
import { createInProcessExecutor } from '../../runtime/threads/in-process-executor.ts';
import { registryTools } from './agent-tools.ts';
import { type AskOptions, type AskResult, ask } from './ask.ts';
import type { ModelRequest } from './backend.ts';
import type { Entry } from './conversation.ts';
import { createScriptedBackend } from './scripted-backend.ts';

const QUORUM = { tool: 'analyze_quorum', input: { node_count: 5 } };
const SOLVE = {
  tool: 'solve_problem',
  input: { problem_type: 'consensus', nodes: 5, failure_tolerance: 2 },
};
/** A stub, because the real tool simulates for several seconds. */
const solveStub = async () => ({ ok: true, value: { summary: 'Raft on 5 nodes.', protocol: 'Raft' } }) as const;
const ANSWER = { answer: { answer: 'A majority of five is three.' } };

interface Session {
  readonly result: AskResult;
  readonly entries: readonly Entry[];
  readonly requests: readonly ModelRequest[];
}

/** Runs `ask` against a model that is scripted with these turns. */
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
  const result = await ask(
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
        tool.name === SOLVE.tool ? { ...tool, call: solveStub } : tool,
      ),
      runs,
      record: (entry) => void entries.push(entry),
      nowMs: () => 0,
      ...options,
    },
  );
  return { result, entries, requests };
}

/** The last message to the model. */
function lastMessage({ requests }: Session): string {
  return JSON.stringify(requests.at(-1)?.messages.at(-1)?.content);
}

/** A five-node design that claims to survive `failures` failures. */
function design(failures: number): object {
  return {
    problem: { problem_type: 'consensus', nodes: 5, failure_tolerance: 2 },
    solution: { protocol: 'Raft', claims: [{ kind: 'survives_failures', failures }] },
  };
}

const TRUE_DESIGN = { answer: { answer: 'Raft on 5 nodes.', design: design(2) } };
const FALSE_DESIGN = { answer: { answer: 'Raft on 5 nodes.', design: design(3) } };

describe('a question', () => {
  test('is answered using the tool results', async () => {
    const { result, requests } = await session([{ text: 'I compute it.', calls: [QUORUM] }, ANSWER]);
    expect(result).toMatchObject({ ending: 'answered', answer: { answer: 'A majority of five is three.' }, turns: 2 });
    expect(result.calls).toMatchObject([{ name: 'analyze_quorum', outcome: { ok: true, value: { quorum_size: 3 } } }]);
    expect(requests[1]?.messages.map(({ role }) => role)).toEqual(['user', 'assistant', 'user']);
  });

  test('supports a custom answer schema and tool set', async () => {
    const form = z.strictObject({ quorum_size: z.int() });
    const { result, requests } = await session([{ answer: { quorum_size: 3 } }], { form, tools: [] });
    expect(result).toMatchObject({ ending: 'answered', answer: { quorum_size: 3 }, calls: [] });
    expect(requests[0]?.tools.map(({ name }) => name)).toEqual(['final_answer']);
  });
});

describe('the model gets feedback', () => {
  test('when it replies with plain text, which the user does not see', async () => {
    const conversation = await session([{ text: 'Three.' }, ANSWER]);
    expect(lastMessage(conversation)).toContain('Call final_answer');
    expect(conversation.result.ending).toBe('answered');
  });

  test('when its answer does not match the schema', async () => {
    const conversation = await session([{ answer: { text: 'Three.' } }, ANSWER]);
    expect(lastMessage(conversation)).toMatch(/agent\/answer_refused.*Unrecognized key.*expected string.*at answer/);
    expect(conversation.result.ending).toBe('answered');
  });

  test('when its design has false claims, and the answer is withheld until they are corrected', async () => {
    const conversation = await session([FALSE_DESIGN, TRUE_DESIGN]);
    expect(lastMessage(conversation)).toMatch(/false claim.*design\.solution\.claims\[0\].*5 nodes tolerate 2/);
    expect(conversation.result).toMatchObject({ ending: 'answered', answer: TRUE_DESIGN.answer });
  });

  test('when it uses a solution without submitting a design for review', async () => {
    const conversation = await session([{ calls: [SOLVE] }, ANSWER, TRUE_DESIGN]);
    expect(lastMessage(conversation)).toContain('no design to review');
    expect(conversation.result.ending).toBe('answered');
  });

  test('when it cites a run that does not exist', async () => {
    const runs = createMemoryRunStore();
    const { id } = await runs.save({ tool: 'analyze_quorum', reproduce: '', parts: { a: [1] } });
    const invented = { answer: { answer: `See run \`${'0'.repeat(32)}\`.` } };
    const conversation = await session([invented, { answer: { answer: `See quorate://runs/${id}.` } }], { runs });
    expect(lastMessage(conversation)).toContain('run/not_found');
    expect(conversation.result.ending).toBe('answered');
  });

  test('when it calls an unknown tool or passes invalid arguments', async () => {
    const calls = [
      { tool: 'analyze_quorums', input: {} },
      { tool: 'analyze_quorum', input: { not_a_json_object: '{"node_count":' } },
    ];
    const conversation = await session([{ calls }, ANSWER]);
    expect(lastMessage(conversation)).toMatch(
      /input\/unknown_tool.*one of analyze_quorum, .*input\/invalid.*invalid JSON.*node_count/,
    );
  });

  test.each([
    ['max_tokens', 'reached its token limit'],
    ['schema_enforcement_failed', 'did not match the schema'],
  ])('when its turn is truncated by %s, and the partial call is not executed', async (stop_reason, feedback) => {
    const conversation = await session([{ calls: [QUORUM], stop_reason }, ANSWER]);
    expect(lastMessage(conversation)).toContain(feedback);
    expect(conversation.result).toMatchObject({ ending: 'answered', calls: [] });
    expect(conversation.requests[1]?.messages.map(({ role }) => role)).toEqual(['user']);
  });
});

describe('without an answer', () => {
  test.each<[string, object[], Partial<AskResult>]>([
    ['refused', [{ text: 'No.', stop_reason: 'refusal' }], { stopReason: 'refusal' }],
    ['not_accepted', [FALSE_DESIGN, FALSE_DESIGN, FALSE_DESIGN, TRUE_DESIGN], { turns: 3 }],
    ['not_accepted', [{ text: 'a' }, { text: 'b' }, { text: 'c' }, ANSWER], { turns: 3 }],
    ['turn_limit', [1, 2, 3, 4, 5].map((n) => ({ calls: [{ tool: 'analyze_quorum', input: { node_count: n } }] })), {}],
    ['going_round', [1, 2, 3, 4, 5].map(() => ({ calls: [QUORUM] })), { turns: 4 }],
    ['failed', [{ calls: [QUORUM] }], { turns: 1 }],
  ])('the conversation ends as %s', async (ending, turns, expected) => {
    const { result } = await session(turns, { limits: { turns: 4 } });
    expect(result).toMatchObject({ ending, ...expected });
    expect(result).not.toHaveProperty('answer');
  });

  test('a rejected answer is reported with the reason', async () => {
    const { result } = await session([FALSE_DESIGN, FALSE_DESIGN, FALSE_DESIGN]);
    expect(result.failure).toMatchObject({ code: 'agent/answer_refused', message: 'the review found a false claim' });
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

  test('resumes and repeats only the interrupted call', async () => {
    const first = await interrupted();
    expect(first.result).toMatchObject({ ending: 'interrupted', turns: 2, calls: [{ name: 'analyze_quorum' }] });
    const second = await session([{}, {}, TRUE_DESIGN], { history: first.entries });
    expect(second.result).toMatchObject({ ending: 'answered', turns: 3 });
    expect(second.result.calls.map(({ name }) => name)).toEqual(['analyze_quorum', 'solve_problem']);
    expect(second.requests).toHaveLength(1);
  });

  test('keeps its thinking under the same prompt and tools, also after a new question', async () => {
    const thinking = { type: 'thinking', thinking: 'Hm.', signature: 'signed' } as const;
    const history = (await interrupted()).entries.map((entry) =>
      entry.kind === 'turn' ? { ...entry, turn: { ...entry.turn, blocks: [thinking, ...entry.turn.blocks] } } : entry,
    );
    const resumed = await session([{}, {}, TRUE_DESIGN], { history });
    expect(JSON.stringify(resumed.requests[0]?.messages).match(/signed/g)).toHaveLength(2);
    const asked = await session([{}, {}, ANSWER], { history }, 'Just the quorum, please.');
    expect(JSON.stringify(asked.requests[0]?.messages)).toContain('signed');
  });

  test('continues with a new question and skips the interrupted call', async () => {
    const first = await interrupted();
    const second = await session([{}, {}, ANSWER], { history: first.entries }, 'Just the quorum, please.');
    expect(second.result).toMatchObject({ ending: 'answered' });
    expect(lastMessage(second)).toMatch(/call\/cancelled.*Just the quorum, please/);
  });

  test('that already has an answer returns it again and accepts a new question', async () => {
    const first = await session([ANSWER]);
    const again = await session([{}], { history: first.entries });
    expect(again).toMatchObject({ result: { ending: 'answered', answer: ANSWER.answer }, requests: [] });
    const further = await session([{}, { answer: { answer: 'Four.' } }], { history: first.entries }, 'And of 7?');
    expect(further.result.answer).toEqual({ answer: 'Four.' });
  });

  test('a time limit is distinguished from an interruption by the user', async () => {
    const signal = AbortSignal.abort(new DOMException('too long', 'TimeoutError'));
    expect((await session([ANSWER], { signal })).result.ending).toBe('timed_out');
  });
});

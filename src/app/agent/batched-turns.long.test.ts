/**
 * Uses a fake Message Batches API that numbers its responses, to verify that responses are matched to the right
 * requests.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { createAnthropicBackend } from './anthropic-backend.ts';
import type { ModelTurn } from './conversation.ts';
import { costUsd } from './cost.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-batches-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

type Result = (text: string) => object;

const succeeded: Result = (text) => ({
  type: 'succeeded',
  message: {
    model: 'claude-opus-5-5',
    role: 'assistant',
    content: [{ type: 'text', text, citations: null }],
    stop_reason: 'end_turn',
    usage: { input_tokens: 1000, output_tokens: 100 },
  },
});
const errored =
  (type: string): Result =>
  (message) => ({ type: 'errored', error: { type: 'error', error: { type, message } } });

/** `results` are returned in request order. A batch is reported as in progress for the first `pendingPolls` polls. */
function api(results: readonly Result[] = [], pendingPolls = 1) {
  const batches: { custom_id: string; result: object }[][] = [];
  let count = 0;
  let polls = 0;
  const handle = async (url: string | URL | Request, init?: RequestInit): Promise<Response> => {
    const request = new Request(url, init);
    const [, , , resource, id, isResults] = new URL(request.url).pathname.split('/');
    if (resource !== 'batches') return Response.json({}, { status: 404 });
    if (request.method === 'POST') {
      const { requests } = (await request.json()) as { requests: { custom_id: string }[] };
      const responses = requests.map(({ custom_id }) => {
        const result = (results[count] ?? succeeded)(`answer ${count}`);
        count += 1;
        return { custom_id, result };
      });
      batches.push(responses.reverse());
      return Response.json({ id: `batch${batches.length - 1}`, processing_status: 'in_progress' });
    }
    const batch = batches[Number(id?.slice('batch'.length))] ?? [];
    if (isResults !== undefined) return new Response(batch.map((line) => `${JSON.stringify(line)}\n`).join(''));
    polls += 1;
    const processing_status = polls > pendingPolls ? 'ended' : 'in_progress';
    return Response.json({ id, processing_status, results_url: `http://api.test/v1/messages/batches/${id}/results` });
  };
  return { batches, handle };
}

async function ask(
  questions: readonly string[],
  { handle }: ReturnType<typeof api>,
  ledger: string,
  signal = new AbortController().signal,
): Promise<(ModelTurn | string)[]> {
  const backend = await createAnthropicBackend({
    model: 'claude-opus-5-5',
    apiKey: 'dummy',
    baseUrl: 'http://api.test',
    batchLedger: join(folder, ledger),
    log: () => {},
    fetch: handle,
    random: () => 0,
    sleep: async () => signal.throwIfAborted(),
  });
  const listener = { signal, onText: () => {}, onRemark: () => {} };
  return Promise.all(
    questions.map((text) =>
      backend
        .respond(
          {
            system: 'Be right.',
            tools: [],
            messages: [{ role: 'user', content: [{ type: 'text', text }] }],
            turnsTaken: 0,
          },
          listener,
        )
        .catch((error: Error) => error.message),
    ),
  );
}

const textOf = (turn: ModelTurn | string | undefined): unknown =>
  typeof turn === 'object' ? turn.blocks.map((block) => 'text' in block && block.text).join() : turn;

test('concurrent requests share a batch, each gets its own response, and the price is halved', async () => {
  const server = api();
  const turns = await ask(['Why?', 'How?', 'Why?'], server, 'once');
  expect(server.batches).toHaveLength(1);
  expect(turns.map(textOf)).toEqual(['answer 0', 'answer 1', 'answer 2']);
  expect(turns[0]).toMatchObject({ stopReason: 'end_turn', usage: { input: 1000, output: 100 } });
  expect(costUsd(turns as ModelTurn[])).toBeCloseTo(3 * 0.5 * (0.004 + 0.002), 10);
});

test('a batch that was pending when the process exited is collected, not resubmitted', async () => {
  const controller = new AbortController();
  const server = api();
  const interrupting = {
    ...server,
    handle: async (...call: Parameters<typeof server.handle>) => {
      const response = await server.handle(...call);
      if (new Request(...call).url.endsWith('/batch0')) controller.abort();
      return response;
    },
  };
  await ask(['Why?', 'Why?'], interrupting, 'again', controller.signal);
  const turns = await ask(['Why?', 'Why?', 'Why?'], server, 'again');
  expect(turns.map(textOf)).toEqual(['answer 0', 'answer 1', 'answer 2']);
  expect(server.batches.map((batch) => batch.length)).toEqual([2, 1]);
});

test('a request that failed in a batch is resubmitted, unless it was rejected', async () => {
  const server = api([errored('overloaded_error'), errored('invalid_request_error'), () => ({ type: 'expired' })]);
  const turns = await ask(['one', 'two', 'three'], server, 'unanswered');
  expect(turns.map(textOf)).toEqual(['answer 3', expect.stringContaining('agent/request_refused'), 'answer 4']);
});

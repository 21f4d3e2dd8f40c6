/**
 * Tests the whole command against a local Messages API server: requests, tool calls, output, the transcript and
 * resuming.
 */
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LLMock } from '@copilotkit/aimock';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { calling, errorReply, saying, startMessagesApi, streamed } from '../../agent/testdata/messages-api.ts';
import { runQuorate } from './testdata/run-quorate.ts';

const api = new LLMock({ port: 0, strict: true });
const folder = mkdtempSync(join(tmpdir(), 'quorate-ask-'));

beforeAll(() => api.start());
afterAll(() => api.stop());
afterEach(() => void api.clearFixtures());

type Calls = readonly (readonly [name: string, input: object])[];

/** Makes the model send these calls, turn by turn. */
function model(...turns: readonly (Calls | (() => Calls))[]): void {
  let next = 0;
  api.on({}, () => {
    const turn = turns[next++] ?? [];
    const calls = typeof turn === 'function' ? turn() : turn;
    const toolCalls = calls.map(([name, input]) => ({ name, arguments: JSON.stringify(input) }));
    return { toolCalls, usage: { input_tokens: 900, output_tokens: 50 } };
  });
}

function quorate(args: readonly string[], signal?: AbortSignal) {
  const environment = { ANTHROPIC_API_KEY: 'dummy', ANTHROPIC_BASE_URL: api.url };
  return runQuorate(['ask', ...args], '', 80, { environment, ...(signal === undefined ? {} : { signal }) });
}

/** The body of the last request, as parsed by the server. */
function lastRequest(): string {
  return JSON.stringify(api.getRequests().at(-1)?.body);
}

function design(failures: number): object {
  return {
    answer: `5 nodes survive ${failures} failures.`,
    design: {
      problem: { problem_type: 'consensus', nodes: 5, failure_tolerance: 2 },
      solution: { protocol: 'Raft', claims: [{ kind: 'survives_failures', failures }] },
    },
  };
}

describe('quorate ask', () => {
  test('answers through tools, with a design that was reviewed and repaired', async () => {
    model(
      [
        ['analyze_quorum', { node_count: 5 }],
        ['analyze_quorum', { node_count: 4 }],
      ],
      [['final_answer', design(3)]],
      [['final_answer', design(2)]],
    );
    const { exitCode, out, err } = await quorate(['What do 5 nodes survive?']);
    expect(out).toBe('5 nodes survive 2 failures.\n');
    expect(err).toMatch(
      /→ analyze_quorum node_count=4\n.*5 nodes: quorums of 3.*\n.*agent\/answer_refused.*accepted\n/s,
    );
    expect(err).toMatch(/claude-opus-5-6: 3 turns, 2 tool calls; 2700 tokens read .* 150 written; \$0\.0138 at/);
    expect(exitCode).toBe(0);
  });

  test('keeps the context within its limit: early results become links to runs', async () => {
    const computed = [3, 4, 5, 6, 7, 8].map((node_count): Calls => [['analyze_quorum', { node_count }]]);
    model(...computed, [['final_answer', { answer: 'Odd numbers.' }]]);
    const { exitCode } = await quorate(['Which sizes are best?', '--context-tokens', '3000', '--answers', 'concise']);
    expect(exitCode).toBe(0);
    const request = lastRequest();
    expect(request).toContain('Which sizes are best?');
    expect(request).toMatch(/read_run .{0,10}run_id/);
  });

  test('can be interrupted and resumed from its transcript', async () => {
    const controller = new AbortController();
    const transcript = join(folder, 'interrupted.jsonl');
    model([['analyze_quorum', { node_count: 5 }]], () => {
      controller.abort();
      return [['final_answer', { answer: 'Too late.' }]];
    });
    const first = await quorate(['What do 5 nodes survive?', '--transcript', transcript], controller.signal);
    expect(first).toMatchObject({ exitCode: 3, out: '' });
    expect(first.err).toMatch(
      /No answer: interrupted\.\n.*\nTo continue: quorate ask --resume .*interrupted\.jsonl\n$/s,
    );

    api.clearFixtures();
    model([['final_answer', { answer: 'Two failures.' }]]);
    const second = await quorate(['--resume', transcript]);
    expect(second).toMatchObject({ exitCode: 0, out: 'Two failures.\n' });
    expect(second.err).toContain('2 turns, 1 tool calls');
    expect(readFileSync(transcript, 'utf8').match(/^{"kind":"\w+"/gm)).toEqual(
      ['question', 'turn', 'results', 'turn', 'results'].map((kind) => `{"kind":"${kind}"`),
    );
  });

  test.each<[string, string[], boolean, ((transcript: string) => string)?]>([
    ['nothing has changed', [], true],
    ['only a question is added', ['And 7?'], true],
    ['the prompt and the tools have changed', ['--run', folder], false],
    ['the context limit has changed', ['--context-tokens', '9000'], false],
    ['the transcript is from an older release', [], false, (text) => text.replaceAll(/,"setup":"\w+"/g, '')],
  ])('resumes when %s (%j); sends the thinking: %s', async (name, args, sendsThinking, edit = (text) => text) => {
    const thinking = { type: 'thinking', thinking: 'Count.', signature: 'signed' } as const;
    const { url, bodies } = await startMessagesApi(
      calling('analyze_quorum', { node_count: 5 }, thinking),
      calling('final_answer', { answer: 'Two.' }),
    );
    const environment = { ANTHROPIC_API_KEY: 'dummy', ANTHROPIC_BASE_URL: url };
    const path = join(folder, `${name}.jsonl`);
    await runQuorate(['ask', 'How many?', '--max-turns', '1', '--transcript', path], '', 80, { environment });
    writeFileSync(path, edit(readFileSync(path, 'utf8')));
    expect(await runQuorate(['ask', '--resume', path, ...args], '', 80, { environment })).toMatchObject({
      out: 'Two.\n',
    });
    const sent = JSON.stringify(bodies[1]?.messages);
    expect([sent.includes('signed'), sent.includes('call_analyze_quorum')]).toEqual([sendsThinking, true]);
  });

  test('prints the replies of a model that answers only in prose, and says that they were not reviewed', async () => {
    const { url } = await startMessagesApi(saying('Two \u001b[2Jfailures.'), saying('As I said.'));
    const environment = { ANTHROPIC_API_KEY: 'dummy', ANTHROPIC_BASE_URL: url };
    const path = join(folder, 'prose.jsonl');
    const { exitCode, out, err } = await runQuorate(['ask', 'How many?', '--transcript', path], '', 80, {
      environment,
    });
    expect({ exitCode, out }).toEqual({ exitCode: 3, out: 'Two \ufffd[2Jfailures.\n\nAs I said.\n' });
    expect(err).toMatch(/^The model replied in prose.*not reviewed/m);
    expect(err).not.toContain('No answer');
    const next = await runQuorate(['ask', '--resume', path, 'And 7?', '--json'], '', 80, { environment });
    expect(JSON.parse(next.out)).toMatchObject({ ending: 'not_accepted', prose: 'As I said.' });
  });

  test('prints only the accepted answer if it follows prose', async () => {
    const { url } = await startMessagesApi(saying('Maybe three.'), calling('final_answer', { answer: 'Two.' }));
    const environment = { ANTHROPIC_API_KEY: 'dummy', ANTHROPIC_BASE_URL: url };
    const { out } = await runQuorate(['ask', 'How many?', '--json'], '', 80, { environment });
    expect([out.includes('Two.'), out.includes('Maybe')]).toEqual([true, false]);
  });

  test('gives the model brief results by default', async () => {
    const first: Calls = [['analyze_quorum', { node_count: 5 }]];
    const concise: Calls = [['analyze_quorum', { node_count: 5, response_format: 'concise' }]];
    for (const [calls, args, isConcise] of [
      [first, [], false],
      [first, ['--answers', 'concise'], true],
      [concise, [], true],
    ] as const) {
      api.clearFixtures();
      model(calls, [['final_answer', { answer: 'Three.' }]]);
      expect(await quorate(['How many?', ...args])).toMatchObject({ exitCode: 0, out: 'Three.\n' });
      expect(lastRequest()).toContain('quorum_size');
      // Only non-brief results contain the reproduce command.
      expect(lastRequest().includes('quorate call analyze_quorum')).toBe(isConcise);
    }
  });

  test('reports why the model refused', async () => {
    const stop_details = { type: 'refusal', category: 'cyber', explanation: 'This could help an attack.' };
    const { url } = await startMessagesApi(streamed({ stop_reason: 'refusal', stop_details }));
    const environment = { ANTHROPIC_API_KEY: 'dummy', ANTHROPIC_BASE_URL: url };
    const { exitCode, err } = await runQuorate(['ask', 'How?'], '', 80, { environment });
    expect(exitCode).toBe(3);
    expect(err).toContain('No answer: the model refused to answer (cyber): This could help an attack.\n');
  });

  test('reports the stop reason if no turn contained an answer', async () => {
    const { url } = await startMessagesApi(streamed({ stop_reason: 'max_tokens' }));
    const environment = { ANTHROPIC_API_KEY: 'dummy', ANTHROPIC_BASE_URL: url };
    const { exitCode, err } = await runQuorate(['ask', 'How?'], '', 80, { environment });
    expect(exitCode).toBe(3);
    expect(err).toContain('No answer: the model kept ending its turns without an answer (max_tokens).\n');
  });

  test('exits with the documented code if the API stays overloaded', async () => {
    const { url, requests } = await startMessagesApi(
      errorReply(529, 'overloaded_error', 'busy', { 'retry-after-ms': '1' }),
    );
    const environment = { ANTHROPIC_API_KEY: 'dummy', ANTHROPIC_BASE_URL: url };
    const { exitCode } = await runQuorate(['ask', 'How?'], '', 80, { environment });
    const help = (await runQuorate(['ask', '--help'])).out.replaceAll(/\s+/g, ' ');
    expect(requests()).toBe(6);
    expect(help).toMatch(new RegExp(` ${exitCode} [^0-9]*stayed unavailable`));
  });

  test('answers with a warning if the transcript cannot be written', async () => {
    model([['final_answer', { answer: 'Three.' }]]);
    const { exitCode, out, err } = await quorate(['How many?', '--transcript', join(folder, 'missing', 't.jsonl')]);
    expect({ exitCode, out }).toEqual({ exitCode: 0, out: 'Three.\n' });
    expect(err).toContain('could not be written because the parent directory does not exist');
    expect(err).not.toContain('--resume');
  });

  test('explains how to fix a rejected key', async () => {
    api.on({}, { error: { message: 'invalid x-api-key', type: 'authentication_error' }, status: 401 });
    const { exitCode, err } = await quorate(['Why?']);
    expect(err).toMatch(
      /No answer.*agent\/key_refused.*invalid x-api-key.*Next: Set ANTHROPIC_API_KEY.*To continue: /s,
    );
    expect(exitCode).toBe(2);
  });
});

test('names the alternatives to an API key', async () => {
  const { err } = await runQuorate(['ask', 'Why?']);
  expect(err).toMatch(/agent\/no_key.*ANTHROPIC_BASE_URL.*quorate setup.*quorate eval export.*quorate solve/s);
});

test.each<[string, string[], string]>([
  ['no key', ['Why?'], 'agent/no_key'],
  ['no question', [], 'input/missing'],
  ['a transcript that does not exist', ['--resume', join(folder, 'none.jsonl')], 'agent/unreadable_transcript'],
  ['an invalid script', ['Why?', '--backend', 'scripted:package.json'], 'agent/unreadable_script'],
  ['an unknown backend', ['Why?', '--backend', 'gpt'], 'input/invalid'],
  ['a non-numeric limit', ['Why?', '--max-turns', 'many'], 'input/invalid'],
  ['an unknown response format', ['Why?', '--answers', 'short'], 'input/invalid'],
])('rejects %s', async (_, args, code) => {
  const { exitCode, out, err } = await runQuorate(['ask', ...args]);
  expect({ exitCode, out }).toEqual({ exitCode: 2, out: '' });
  expect(err).toMatch(new RegExp(`^${code}: .*\nNext: `, 's'));
});

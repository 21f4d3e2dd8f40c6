import { execFileSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { LLMock } from '@copilotkit/aimock';
import { afterAll, expect, test } from 'vitest';
import { calling, errorReply, type MessagesApi, saying, startMessagesApi } from '../../agent/testdata/messages-api.ts';
import { runQuorate } from './testdata/run-quorate.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-eval-command-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const evaluate = (...args: readonly string[]) => runQuorate(['eval', ...args], '', 100);

const CASES = ['--cases', fileURLToPath(new URL('../../../../evals/cases', import.meta.url))];

const CORRECT = calling('final_answer', { quorum: 2, tolerated: 0, availability: 0.9801 });

/** Asks the arm `model` one question. */
function askModel({ url }: MessagesApi, ...args: readonly string[]) {
  const environment = { ANTHROPIC_API_KEY: 'dummy', ANTHROPIC_BASE_URL: url };
  return runQuorate(['eval', 'quorum-two-nodes', ...CASES, '-a', 'model', ...args], '', 200, { environment });
}

test('uses the offline arm by default, and results can be stored and compared', async () => {
  const results = join(folder, 'results.jsonl');
  const names = ['quorum-two-nodes', 'logs-incident-1', 'scope-trap-cap'];
  const { exitCode, out } = await evaluate(...names, ...CASES, '--results', results, '--html', join(folder, 'a.html'));
  expect(exitCode).toBe(0);
  expect(out).toMatch(/^offline +2 +2 +34% to 100% +1 +0 +0$/m);
  expect(readFileSync(join(folder, 'a.html'), 'utf8')).toContain('quorum-two-nodes');
  const comparison = await evaluate('compare', results, `${results}#offline`);
  expect(comparison.out).toContain('2 questions were answered in both: 2 correctly in');

  // Another version stores the same questions under other keys, and the later results count.
  const current = readFileSync(results, 'utf8');
  const older = current.replaceAll('"key":"', '"key":"old').replaceAll('"outcome":"passed"', '"outcome":"failed"');
  writeFileSync(results, older + current);
  expect((await evaluate('compare', results, `${results}#offline`)).out).toBe(comparison.out);
});

test('skips model questions without a budget, and fails without a key', async () => {
  const args = ['eval', 'quorum-two-nodes', '--arm', 'model+tools', ...CASES];
  const api = await startMessagesApi(CORRECT);
  const environment = { ANTHROPIC_API_KEY: 'none', ANTHROPIC_BASE_URL: api.url };
  const { exitCode, out } = await runQuorate(args, '', 100, { environment });
  expect([exitCode, api.requests()]).toEqual([3, 0]);
  expect(out).toMatch(/^1 question was skipped: --spend-usd is 0, which is its default\./);
  expect((await runQuorate(args)).err).toContain('ANTHROPIC_API_KEY');
});

test('evaluates a model: reports its cost, stores the results, and reports a rejected key', async () => {
  const api = new LLMock({ port: 0, strict: true });
  await api.start();
  const environment = { ANTHROPIC_API_KEY: 'dummy', ANTHROPIC_BASE_URL: api.url };
  const [results, html, junit] = ['model.jsonl', 'model.html', 'model.xml'].map((name) => join(folder, name));
  const files = ['--results', `${results}`, '--html', `${html}`, '--junit', `${junit}`];
  const options = ['quorum-two-nodes', ...CASES, '--arm', 'model', '--repeats', '2', '--spend-usd', '1', ...files];
  const ask = () => runQuorate(['eval', ...options], '', 100, { environment });

  api.on({}, { error: { message: 'invalid x-api-key', type: 'authentication_error' }, status: 401 });
  const rejected = await ask();
  expect(rejected.out).toMatch(/2 questions failed without an answer. model: agent\/key_refused.*invalid x-api-key/s);
  expect(rejected.exitCode).toBe(3);

  api.clearFixtures();
  const input = { quorum: 2, tolerated: 0, availability: 0.9801 };
  const usage = { input_tokens: 1000, output_tokens: 50 };
  api.on({}, { toolCalls: [{ name: 'final_answer', arguments: JSON.stringify(input) }], usage });
  const first = await ask();
  expect(first.exitCode).toBe(0);
  const count = api.getRequests().length;
  expect((await ask()).out).toContain('model');
  expect(api.getRequests()).toHaveLength(count);
  expect(first.out).toMatch(/^per correct answer/m);
  expect(readFileSync(`${html}`, 'utf8')).toContain('quorum-two-nodes');
  expect(readFileSync(`${junit}`, 'utf8')).toContain('<testsuite name="model.quorum"');
  await api.stop();
});

test('with a spending limit, rejects a model with an unknown price before sending anything', async () => {
  const api = await startMessagesApi(errorReply(401, 'authentication_error', 'no'));
  const environment = { ANTHROPIC_API_KEY: 'dummy', ANTHROPIC_BASE_URL: api.url };
  const args = ['eval', 'quorum-two-nodes', ...CASES, '--arm', 'model', '--model', 'new-model', '--spend-usd', '1'];
  const { exitCode, err } = await runQuorate(args, '', 100, { environment });
  expect({ exitCode, requests: api.requests() }).toEqual({ exitCode: 2, requests: 0 });
  expect(err).toMatch(/price of this model is unknown.*--price-usd.*"new-model".*--price-usd 10\/50/s);
  await runQuorate([...args, '--price-usd', '10/50'], '', 100, { environment });
  expect(api.requests()).toBe(1);
});

test('runs each model once, reuses the results of a single model, and compares the models', async () => {
  const api = await startMessagesApi(
    CORRECT,
    calling('final_answer', { quorum: 1, tolerated: 0, availability: 0.9801 }),
  );
  const results = join(folder, 'models.jsonl');
  const options = ['--spend-usd', '1', '--results', results];
  expect((await askModel(api, '-m', 'sonnet', ...options)).out).toMatch(/^model +1 +1 /m);
  // Older releases did not store the model.
  writeFileSync(results, readFileSync(results, 'utf8').replace('"model":"claude-sonnet-5-6",', ''));
  const models = ['-m', 'sonnet', '-m', 'org/local', '-m', 'claude-sonnet-5-6', '--price-usd', '0/0'];
  const { out, err, exitCode } = await askModel(api, '-a', 'offline', ...models, ...options);
  expect(api.bodies.map(({ model }) => model)).toEqual(['claude-sonnet-5-6', 'org/local']);
  expect(out).toMatch(/^model@claude-sonnet-5-6 +1 +1 .*\nmodel@org\/local +0 +1 .*\noffline +1 +1 /m);
  expect([err, exitCode]).toEqual(['', 1]);

  const compared = await evaluate('compare', `${results}#model@sonnet`, `${results}#model@org/local`);
  expect([compared.out, compared.err]).toEqual([expect.stringMatching(/both: 1 correctly in.*,\s0\sin/s), '']);
  const mixed = await evaluate('compare', `${results}#model`, `${results}#offline`);
  expect([mixed.err, mixed.exitCode]).toEqual([expect.stringMatching(/several models.*#model@org\/local/), 0]);
});

test('a model that is priced at 0 needs no budget, but a known model keeps its price', async () => {
  const api = await startMessagesApi(CORRECT);
  expect(await askModel(api, '-m', 'local', '--price-usd', '0/0')).toMatchObject({ exitCode: 0, err: '' });
  const known = await askModel(api, '-m', 'haiku', '--price-usd', '0/0');
  expect([known.exitCode, known.err]).toEqual([3, expect.stringContaining('does not replace the price')]);
  expect(api.bodies.map(({ model }) => model)).toEqual(['local']);
});

test('quotes a model that answers in prose', async () => {
  const { out, exitCode } = await askModel(await startMessagesApi(saying('Both nodes.')), '--spend-usd', '1');
  expect([out, exitCode]).toEqual([expect.stringMatching(/replied in prose: .*Both nodes\./), 1]);
});

test('warns that the offline arm does not use a model', async () => {
  const { err, exitCode } = await evaluate('quorum-two-nodes', ...CASES, '-m', 'haiku');
  expect([err, exitCode]).toEqual([expect.stringMatching(/--model has no effect.*--arm model/), 0]);
});

test('a question can be generated in any size, with its files', async () => {
  const out = join(folder, 'incident');
  await evaluate('generate', 'cluster-incident', '--size', '500', '--seed', '3', '--out', out);
  expect(readdirSync(out)).toEqual(['answer.json', 'etcd-1.log', 'etcd-2.log', 'etcd-3.log', 'question.txt']);
  expect((await evaluate('generate', 'raft-votes', '--size', '5')).out).toMatch(/electable.*\n\n\{"electable":\[/);
});

test.each([
  [['--arm', 'ofline'], /--arm offline/],
  [['--repeats', '0'], /1 to 100/],
  [['--spend-usd', 'much'], /--spend-usd 5/],
  [['--batch', '--arm', 'model+tools'], /--arm model --batch/],
  [['--arm', 'model', '--price-usd', '10'], /--price-usd 10\/50/],
  [['compare', 'nowhere.jsonl', 'nowhere.jsonl'], /nowhere\.jsonl/],
  [['nonsense'], /no case or topic/],
])('rejects %j and suggests an alternative', async (args, expected) => {
  const { exitCode, err } = await evaluate(...args, ...(args[0] === 'compare' ? [] : CASES));
  expect(exitCode).toBe(2);
  expect(err).toMatch(expected);
});

test('exports questions to a folder, and grades answers regardless of how their keys are spelled', async () => {
  const out = join(folder, 'questions');
  const names = ['quorum-two-nodes', 'quorum-two-sites', 'logs-incident-1'];
  expect((await evaluate('export', out, ...names, ...CASES)).out).toContain('3 questions');
  const exported = readFileSync(join(out, 'questions.jsonl'), 'utf8');
  expect(exported).not.toContain('0.9801');
  const first = JSON.parse(exported.split('\n').find((line) => line.includes('quorum-two-nodes')) ?? '');
  expect(first.fields).toEqual({ quorum: 'number', tolerated: 'number', availability: 'number' });
  expect(readdirSync(join(out, 'logs-incident-1')).length).toBeGreaterThan(0);

  const path = join(out, 'answers.json');
  const blank = JSON.parse(readFileSync(path, 'utf8'));
  const answers = {
    ...blank.answers,
    'Quorum two nodes': { Quorum: '2', tolerated: 0, availability: 0.9801, mood: 'good' },
    'quorum-two-sites': { quorum: 3, sitesSurvived: 1, fatal_site: 'Site1' },
    'quorum-nine': { quorum: 5 },
  };
  delete answers['quorum-two-nodes'];
  writeFileSync(path, `\uFEFF${JSON.stringify({ ...blank, agent: 'by hand', answers })}`);
  const graded = await evaluate('grade', path, ...CASES);
  expect(graded.out).toContain('by hand quorum-two-sites: sites_survived: got 1, expected 0');
  expect(graded.out).toMatch(/^by hand +1 +3 /m);
  expect(graded.err).toContain('unknown questions or fields: Quorum two nodes.mood, quorum-nine');
  expect(graded.exitCode).toBe(1);
});

test('a missing answer is wrong, whether it is blank or deleted from the sheet', async () => {
  const out = join(folder, 'unanswered');
  const path = join(out, 'answers.json');
  await evaluate('export', out, 'task-majority', 'task-overlap', 'task-two-sites', ...CASES);
  const blank = await evaluate('grade', path, ...CASES);
  expect([blank.out, blank.exitCode]).toEqual([expect.stringMatching(/^answers +0 +3 /m), 1]);

  writeFileSync(path, JSON.stringify({ answers: { 'task-majority': { quorum: 4, tolerated: 3 } } }));
  const { out: text, exitCode } = await evaluate('grade', path, ...CASES);
  expect([text, exitCode]).toEqual([expect.stringMatching(/task-overlap: no answer.*^answers +1 +3 /ms), 1]);

  writeFileSync(join(out, 'questions.jsonl'), '{');
  expect((await evaluate('grade', path, ...CASES)).err).toContain('exported questions is damaged');
  rmSync(join(out, 'questions.jsonl'));
  writeFileSync(path, '{"answers":{}}');
  expect(await evaluate('grade', path, ...CASES)).toMatchObject({
    exitCode: 2,
    err: expect.stringContaining('no known question'),
  });
});

test('grades the calls of a sheet, unless it has no list of calls', async () => {
  const path = join(folder, 'called.json');
  const answers = { 'task-raft-sign-off': { verdict: 'unknown' }, 'task-majority': { quorum: 4, tolerated: 3 } };
  const grade = (calls?: object) => {
    writeFileSync(path, JSON.stringify({ answers, calls }));
    return evaluate('grade', path, ...CASES);
  };
  expect((await grade({ 'task-raft-sign-off': [{ tool: 'check_model' }] })).exitCode).toBe(0);
  const wrong = await grade({ 'task-majority': [{ tool: 'analyze_quorum', input: { node_count: 7 } }] });
  expect(wrong.out).toMatch(/task-majority: analyze_quorum was called.*sign-off: check_model was not called/s);
  expect(wrong.exitCode).toBe(1);
  const unlisted = await grade();
  expect([unlisted.err, unlisted.exitCode]).toEqual([expect.stringContaining('only its answers are graded'), 0]);
});

test('grades submitted settings files with the program that they configure', async () => {
  const out = join(folder, 'settings');
  const id = 'settings-grpc-hedging-1';
  await evaluate('export', out, id, ...CASES);
  const grade = (config: unknown) => {
    writeFileSync(join(out, 'answers.json'), JSON.stringify({ agent: 'by hand', answers: { [id]: { config } } }));
    return evaluate('grade', join(out, 'answers.json'), ...CASES);
  };
  writeFileSync(join(out, 'service-config.json'), '{"methodConfig":[]}');
  const graded = await grade('service-config.json');
  expect(graded.out).toMatch(/^by hand settings-grpc-hedging-1: config: “If the first attempt gets no answer/);
  expect((await grade('no-such-file.json')).out).toMatch(/not JSON.*got "no-such-file.json"/s);
});

test('rejects a missing answers file and suggests the export command', async () => {
  const { err, exitCode } = await evaluate('grade', join(folder, 'none.json'), ...CASES);
  expect([err, exitCode]).toEqual([expect.stringContaining('quorate eval export'), 2]);
});

test('grades several answer files side by side, with their recorded effort', async () => {
  const paths = [2, 3].map((quorum) => {
    const out = join(folder, `agent-${quorum}`);
    mkdirSync(out);
    const answers = { 'quorum-two-nodes': { quorum, tolerated: 0, availability: 0.9801 } };
    writeFileSync(join(out, 'answers.json'), JSON.stringify({ agent: `agent ${quorum}`, answers }));
    return join(out, 'answers.json');
  });
  const effort = { id: 'quorum-two-nodes', written: 100, read: 700, seconds: 1.5 };
  writeFileSync(join(folder, 'agent-2', 'effort.jsonl'), `${JSON.stringify(effort)}\n${JSON.stringify(effort)}\n`);
  const { out, exitCode } = await evaluate('grade', ...paths, ...CASES);
  expect(out).toMatch(/^quorum +agent 2 +1 of 1 .* 200 \/ – +1400 \/ – +2\.0 \/ – +3\.0 \/ –$/m);
  expect(out).toMatch(/^all +agent 3 +0 of 1 /m);
  expect(exitCode).toBe(1);
  writeFileSync(`${paths[1]}`, JSON.stringify({ large: true, answers: {} }));
  expect((await evaluate('grade', ...paths, ...CASES)).err).toContain('different size');
  writeFileSync(join(folder, 'agent-2', 'effort.jsonl'), 'ten minutes');
  expect((await evaluate('grade', `${paths[0]}`, ...CASES)).err).toMatch(/line 1 .*ten minutes.*"written":120/s);
});

test('an exported folder has a script that records the input and output size of commands', async () => {
  const out = join(folder, 'noted');
  await evaluate('export', out, 'quorum-two-nodes', ...CASES);
  const printed = execFileSync(join(out, 'note'), ['quorum-two-nodes'], { input: 'echo 12345' }).toString();
  expect(printed).toBe('12345\n');
  const line = JSON.parse(readFileSync(join(out, 'effort.jsonl'), 'utf8'));
  expect(line).toEqual({ id: 'quorum-two-nodes', written: 10, read: 6, seconds: expect.any(Number) });
});

test.each([
  ['export', (path: string) => ['export', path, 'quorum-two-nodes', ...CASES]],
  ['generate', (path: string) => ['generate', 'cluster-incident', '--out', path]],
  ['run', (path: string) => ['quorum-two-nodes', '--results', path, ...CASES]],
])('eval %s reports a path that cannot be written', async (name, argsOf) => {
  const file = join(folder, `not-a-folder-${name}`);
  writeFileSync(file, '');
  const { err, exitCode } = await evaluate(...argsOf(join(file, 'out')));
  expect([err, exitCode]).toEqual([
    expect.stringMatching(/^file\/unwritable: .*a path component is not a directory/),
    2,
  ]);
});

test.runIf(existsSync('/dev/full'))('eval export reports a full disk', async () => {
  const out = join(folder, 'full');
  mkdirSync(out);
  symlinkSync('/dev/full', join(out, 'questions.jsonl'));
  const { err, exitCode } = await evaluate('export', out, 'quorum-two-nodes', ...CASES);
  expect([err, exitCode]).toEqual([expect.stringMatching(/^file\/unwritable: .*the disk is full/), 2]);
});

test('eval grade replaces control characters from an answers file', async () => {
  const clear = '\u001b[2J';
  const paths = ['a', 'b'].map((name) => {
    const answers = { 'quorum-two-nodes': { quorum: clear, [`field${clear}`]: 1 }, [`id${clear}`]: {} };
    const path = join(folder, `controls-${name}.json`);
    writeFileSync(path, JSON.stringify({ agent: `${name}${clear}`, answers }));
    return path;
  });
  const { out, err } = await evaluate('grade', ...paths, ...CASES);
  expect(out).toContain('a\ufffd[2J');
  expect(err).toContain('id\ufffd[2J');
  expect(out + err).not.toContain('\u001b');
});

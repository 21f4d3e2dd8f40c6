import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { registry } from '../../../../tools/index.ts';
import { createMemoryRunStore } from '../../../runtime/store/memory-run-store.ts';
import { createInProcessExecutor } from '../../../runtime/threads/in-process-executor.ts';
import type { ModelBackend, ModelRequest } from '../../agent/backend.ts';
import type { EvalCase } from '../cases/eval-case.ts';
import { ARM_NAMES, createArms } from './catalog.ts';
import { createCodeTool } from './code-tool.ts';

const directory = mkdtempSync(join(tmpdir(), 'quorate-arm-'));
afterAll(() => rmSync(directory, { recursive: true, force: true }));
writeFileSync(join(directory, 'numbers.txt'), '1\n2\n39\n');

const CASE: EvalCase = {
  id: 'sum',
  topic: 'numbers',
  source: 'counted',
  question: 'Give sum, of the file numbers.txt.',
  answer: { sum: 42 },
  grading: {},
  calls: [],
  files: { 'numbers.txt': '1\n2\n39\n' },
};

/** A mock model that makes one of these calls per turn, and records its requests. */
function modelThatCalls(...calls: readonly (readonly [name: string, input: unknown])[]) {
  const requests: ModelRequest[] = [];
  const backend: ModelBackend = {
    name: 'test',
    respond: async (request) => {
      const [name, input] = calls[requests.length] ?? ['nothing', {}];
      requests.push(request);
      return {
        blocks: [{ type: 'tool_use', id: `call_${requests.length}`, name, input }],
        stopReason: 'tool_use',
        model: 'test',
        usage: { input: 10, output: 5, cacheRead: 0, cacheWrite: 0 },
      };
    },
  };
  return { requests, backend };
}

async function createArm(name: string, backend: ModelBackend) {
  const runs = createMemoryRunStore();
  const executor = createInProcessExecutor({ registry, runs, nowMs: () => 0 });
  const services = {
    registry,
    runs,
    executor,
    offlineExecutor: executor,
    version: '1',
    persona: 'You are quorate.',
    timeLimitMs: 60_000,
    onRemark: () => {},
  };
  const [arm] = await createArms(name, services, async () => [backend]);
  return arm!;
}

const context = { directory, signal: new AbortController().signal };

test('a model without tools gets the text of the files, and only names and types from the answer key', async () => {
  const { requests, backend } = modelThatCalls(['final_answer', { sum: 42 }]);
  const arm = await createArm('model', backend);
  expect(await arm.answer(CASE, context)).toMatchObject({
    answer: { sum: 42 },
    tokens: { input: 10, output: 5 },
  });
  expect(JSON.stringify(requests[0]?.messages)).toContain(String.raw`2\n39`);
  expect(requests[0]?.tools).toMatchObject([
    { name: 'final_answer', inputSchema: { properties: { sum: { type: 'number' } }, required: ['sum'] } },
  ]);
  expect(JSON.stringify(requests)).not.toContain('42');
});

test('a model with code computes from the files', async () => {
  const code =
    "import { readFileSync } from 'node:fs'; console.log(readFileSync('numbers.txt', 'utf8').split('\\n').reduce((a, b) => a + Number(b), 0))";
  const { requests, backend } = modelThatCalls(['run_code', { code }], ['final_answer', { sum: 42 }]);
  const arm = await createArm('model+code', backend);
  const { steps } = await arm.answer(CASE, context);
  expect(steps).toMatchObject([{ tool: 'run_code', output: { output: '42\n', exit_code: 0 } }]);
  expect(JSON.stringify(requests[0]?.messages)).not.toContain(String.raw`2\n39`);
});

test('model-written code cannot write files, spawn processes or read the environment, and times out', async () => {
  const run = async (code: string) => {
    const outcome = await createCodeTool(directory, 3000).call({ code }, {});
    return outcome.ok ? outcome.value : outcome.failure;
  };
  const blocked = { output: expect.stringContaining('ERR_ACCESS_DENIED') };
  expect(await run("import fs from 'node:fs'; fs.writeFileSync('x', '')")).toMatchObject(blocked);
  expect(await run("import fs from 'node:fs'; fs.readFileSync('/etc/hostname')")).toMatchObject(blocked);
  expect(await run("import c from 'node:child_process'; c.execSync('id')")).toMatchObject(blocked);
  expect(await run('console.log(process.env.HOME)')).toMatchObject({ output: 'undefined\n' });
  expect(await run('console.log(1); for (;;);')).toMatchObject({ output: '1\n', timed_out: true });
});

test('a refusal is recorded with its reason', async () => {
  const usage = { input: 10, output: 5, cacheRead: 0, cacheWrite: 0 };
  const refusal = {
    stopReason: 'refusal',
    refusalCategory: 'cyber',
    explanation: 'This could help an attack.',
  } as const;
  const backend: ModelBackend = {
    name: 'test',
    respond: async () => ({ blocks: [], model: 'test', usage, ...refusal }),
  };
  const arm = await createArm('model', backend);
  expect(await arm.answer(CASE, context)).toMatchObject({
    failure: 'refused (cyber): This could help an attack.',
    isInfrastructure: false,
  });
});

test('only the persona arm uses the persona prompt, and each arm gets its own tool set', async () => {
  const armConfigs = await Promise.all(
    ARM_NAMES.slice(1).map(async (name) => {
      const { requests, backend } = modelThatCalls(['final_answer', { sum: 1 }]);
      await (await createArm(name, backend)).answer(CASE, context);
      return [name, requests[0]?.system === 'You are quorate.', requests[0]?.tools.length];
    }),
  );
  expect(armConfigs).toEqual([
    ['model', false, 1],
    ['model+code', false, 2],
    ['model+tools', false, registry.tools.length + 1],
    ['model+tools+persona', true, registry.tools.length + 1],
  ]);
});

test('if the files exceed the prompt, a model without tools fails, and nothing is sent', async () => {
  const { requests, backend } = modelThatCalls(['final_answer', { sum: 42 }]);
  const arm = await createArm('model', backend);
  const long = { ...CASE, files: { 'numbers.txt': '1\n'.repeat(300_000) } };
  expect(await arm.answer(long, context)).toMatchObject({
    isInfrastructure: false,
    failure: expect.stringContaining('input/too_large'),
    costUsd: 0,
  });
  expect(requests).toEqual([]);
});

test('a missing answer counts against the model, but a connection failure does not', async () => {
  const silent = await createArm('model', modelThatCalls().backend);
  expect(await silent.answer(CASE, context)).toMatchObject({
    isInfrastructure: false,
    failure: expect.any(String),
  });
  const { FailureError } = await import('../../../kernel/failure.ts');
  const respond = () => {
    throw new FailureError({ code: 'call/cancelled', message: 'broken', nextStep: 'Try again.' });
  };
  const disconnected = await createArm('model', { name: 'test', respond });
  expect(await disconnected.answer(CASE, context)).toMatchObject({ isInfrastructure: true });
});

test('model-written code reads files in a linked directory, as on macOS', async () => {
  const link = `${directory}-link`;
  symlinkSync(directory, link);
  onTestFinished(() => rmSync(link));
  const paths = JSON.stringify(['numbers.txt', join(link, 'numbers.txt')]);
  const code = `import fs from 'node:fs'; console.log(${paths}.map((path) => fs.readFileSync(path).length).join())`;
  expect(await createCodeTool(link).call({ code }, {})).toMatchObject({ value: { output: '7,7\n' } });
});

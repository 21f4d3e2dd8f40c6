import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { Inconclusive } from '../../../kernel/services/testbed.ts';
import { Stub } from './stub.ts';
import { StubLog } from './stub-log.ts';
import { StubModule } from './stub-module.ts';
import { loadUserHandler } from './user-handler.ts';

const REQUEST = { method: 'POST', path: '/labels', headers: {}, body: '{"kg":2}' };

function stubOf(source: string): Stub {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-stub-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'carrier.ts'), source);
  const create = loadUserHandler('carrier', join(folder, 'carrier.ts'));
  return Object.assign(new Stub('carrier', {}, new StubLog(() => 0)), {
    module: new StubModule('carrier', () => [create()]),
  });
}

test('a module has state, the earlier calls and outcomes', async () => {
  const stub = stubOf(`import { defineStub } from 'quorate/test';
    let total = 0;
    export default defineStub<{ kg: number }>(({ body }, { calls, choose }) =>
      ({ json: [total += body.kg, calls.length, choose('ok', 'full'), '$ID $$'] }));`);
  expect(await stub.answer(REQUEST, 'A')).toMatchObject({
    response: { body: '[2,0,"ok","$ID $$"]' },
    outcomes: ['full'],
  });
  expect((await stub.answer(REQUEST, 'A', 'full')).response.body).toBe('[4,1,"full","$ID $$"]');
});

test.each([
  ['({ body }) =>\nbody.to.city', /failed on POST \/labels \(TypeError.*correct carrier.ts:2/],
  ['() => ({ json: Math.random() })', /not deterministic; use the id, now and choose/],
  ["() => ({ json: require('node:perf_hooks').performance.now() })", /not deterministic/],
  ['async () => ({})', /cannot be async/],
  ['() => ({ id: 1 })', /must return \{ status/],
  ["() => ({ headers: { a: '\\n' } })", /Invalid character/],
  ["(_, { webhook }) => webhook('shipped')", /webhook takes/],
  ["(_, { choose }) => choose(['a', 'b'])", /choose takes/],
  ['() => setTimeout(() => {})', /use the after/],
  ['() => {}', /no response to POST \/labels/],
  ['{}', /failed to load.*export default/],
  ['(', /failed to load/],
])('the module %s ends the test without a verdict', async (source, message) => {
  const answer = (async () => stubOf(`export default ${source}`).answer(REQUEST, 'A'))();
  await expect(answer).rejects.toThrow(Inconclusive);
  await expect(answer).rejects.toThrow(message);
});

/** Every workload holds for a correct node, and catches a node that keeps its state to itself. */
import { describe, expect, test } from 'vitest';
import { WORKLOADS, workloadNames } from '../../../../src/engines/harness/workloads/catalog.ts';
import { nodeSource, simulate } from './testdata/simulate.ts';

const STATE_MACHINE = `
  function apply(state, body) {
    const list = (key) => (state['list ' + key] ??= []);
    const balances = () => (state.balances ??= [100, 100, 100, 100, 100]);
    switch (body.type) {
      case 'echo': return { echo: body.echo };
      case 'generate': return { id: (state.id = (state.id ?? 0) + 1) };
      case 'broadcast': return void list('set').push(body.message);
      case 'add': return void (body.delta === undefined ? list('set').push(body.element) : (state.sum = (state.sum ?? 0) + body.delta));
      case 'acquire':
        if (state[body.key]?.until > Date.now()) return { type: 'error', code: 22 };
        state[body.key] = { owner: body.value, until: Date.now() + 2000 };
        return { value: (state.token = (state.token ?? 0) + 1) };
      case 'release': return void (state[body.key]?.owner === body.value && delete state[body.key]);
      case 'enqueue': return void list('queue').push(body.value);
      case 'dequeue': return { value: list('queue').shift() ?? null };
      case 'transfer':
        if (balances()[body.from] < body.amount) return { type: 'error', code: 22 };
        balances()[body.from] -= body.amount;
        return void (balances()[body.to] += body.amount);
      case 'read':
        if (process.argv[2] === 'bank') return { value: balances() };
        if (body.key !== undefined) return { value: state[body.key] ?? null };
        return { messages: list('set'), value: process.argv[2].endsWith('counter') ? (state.sum ?? 0) : list('set') };
      case 'write': return void (state[body.key] = body.value);
      case 'cas': return state[body.key] === body.from ? void (state[body.key] = body.to) : { type: 'error', code: 22 };
      case 'send': return { offset: list(body.key).push(body.msg) - 1 };
      case 'poll':
        return { msgs: Object.fromEntries(Object.entries(body.offsets).map(([key, first]) => [key, [...list(key).entries()].slice(first)])) };
      case 'commit_offsets':
        state.committed ??= {};
        for (const [key, offset] of Object.entries(body.offsets)) state.committed[key] = Math.max(offset, state.committed[key] ?? 0);
        return;
      case 'list_committed_offsets': return { offsets: state.committed ?? {} };
      case 'txn':
        return { txn: body.txn.map(([f, key, value]) => {
          if (f !== 'r') state[key] = f === 'w' ? value : [...(state[key] ?? []), value];
          return [f, key, f === 'r' ? (state[key] ?? null) : value];
        }) };
    }
  }`;

/** Keeps the whole state under one key of a service, and creates that key while it handles `init`. */
const onService = (service: string): string =>
  nodeSource(`${STATE_MACHINE}
    init = () => rpc('${service}', { type: 'cas', key: 0, from: '{}', to: '{}', create_if_not_exists: true }).then(() => {});
    async function handle(body) {
      for (;;) {
        const { value: from = '{}' } = await rpc('${service}', { type: 'read', key: 0 });
        const state = JSON.parse(from);
        const response = apply(state, body);
        const { type } = await rpc('${service}', { type: 'cas', key: 0, from, to: JSON.stringify(state) });
        if (type === 'cas_ok') return response;
      }
    }`);
const LOCAL = nodeSource(`${STATE_MACHINE} const state = {}; const handle = (body) => apply(state, body);`);
/** For the workloads that local state satisfies. */
const FAULTY: Readonly<Record<string, string>> = {
  echo: nodeSource('const handle = () => ({ echo: id });'),
  queue: LOCAL.replace('.shift()', '.splice(0)[0]'),
};

const inputOf = (workload: string) => ({
  workload,
  program: ['node.mjs', workload],
  nodes: 3,
  schedules: 10,
  rate: 20,
});

describe.each(workloadNames(({ runsOn }) => runsOn.includes('nodes')))('%s', (workload) => {
  test('holds for nodes that share their state through lin-kv', async () => {
    const { verdict, summary, exercised } = await simulate(onService('lin-kv'), inputOf(workload));
    expect(verdict, summary).toBe('holds');
    expect(exercised).toMatchObject({ schedules: 10, pause_faults: expect.any(Number) });
  });

  test('is violated by nodes that do not, and the scenario fails again', async () => {
    const source = FAULTY[workload] ?? LOCAL;
    const { verdict, scenario, findings } = await simulate(source, inputOf(workload));
    expect(verdict).toBe('violated');
    expect(scenario?.steps.length).toBeLessThanOrEqual(2);
    const again = await simulate(source, { program: ['node.mjs', workload], scenario, schedules: 1 });
    expect(again.findings).toEqual(findings);
  });

  test('accepts its example request in a scenario', async () => {
    const { example } = WORKLOADS[workload];
    const steps = [{ do: 'request', node: 'n1', body: example, outcome: 'ok' }];
    const { verdict, summary } = await simulate(onService('lin-kv'), {
      ...inputOf(workload),
      schedules: 1,
      scenario: { steps },
    });
    expect(verdict, summary).toBe('holds');
  });
});

test('a counter on lww-kv loses additions', async () => {
  const { findings } = await simulate(onService('lww-kv'), inputOf('g-counter'));
  expect(findings[0]?.kind).toBe('wrong-sum');
});

test('a counter that only reads seq-kv returns an old sum', async () => {
  const source = onService('seq-kv').replace(
    'const response = apply(state, body);',
    "$& if (body.type === 'read') return response;",
  );
  expect((await simulate(source, inputOf('g-counter'))).findings[0]?.kind).toBe('wrong-sum');
});

test('a counter on seq-kv converges, and ids from lin-tso are unique', async () => {
  const ids = nodeSource(`const handle = async () => ({ id: (await rpc('lin-tso', { type: 'ts' })).ts });`);
  expect((await simulate(onService('seq-kv'), inputOf('g-counter'))).verdict).toBe('holds');
  expect((await simulate(ids, inputOf('unique-ids'))).verdict).toBe('holds');
});

test('ids from a nanosecond clock do not collide, although computation takes no time', async () => {
  const source = nodeSource('const handle = () => ({ id: id + process.hrtime.bigint() });');
  expect((await simulate(source, { ...inputOf('unique-ids'), rate: 100_000 })).verdict).toBe('holds');
});

test('a store without compare-and-set gets none from lin-kv-rw, and a note from lin-kv', async () => {
  const onCas = (code: string): string => LOCAL.replace("case 'cas':", `$& ${code};`);
  const without = await simulate(onCas('process.exit(1)'), { ...inputOf('lin-kv-rw'), nodes: 1 });
  expect(without.verdict, without.summary).toBe('holds');
  const refusing = await simulate(onCas("return { type: 'error', code: 10 }"), { ...inputOf('lin-kv'), nodes: 1 });
  expect(refusing.summary).toContain('No cas succeeded');
});

test.each([
  ['has its messages on different nodes', LOCAL],
  ['delivers after 20 s', LOCAL.replace("list('queue').push(body.value)", 'setTimeout(() => $&, 20000)')],
  [
    'marks its redeliveries',
    LOCAL.replace('.push(body.value)', '.push(body.value, body.value)').replace(
      '.shift() ?? null',
      '$&, redelivered: true',
    ),
  ],
])('a queue that %s holds', async (_, source) => {
  const { verdict, summary } = await simulate(source, inputOf('queue'));
  expect(verdict, summary).toBe('holds');
});

/** Arguments as hosts send them give the same result as well-formed ones, for every example of every tool. */
import { describe, expect, test } from 'vitest';
import { createPrng } from '../src/kernel/prng.ts';
import { inputSchemaOf } from '../src/runtime/registry/json-schema.ts';
import { readArguments } from '../src/runtime/registry/read-arguments.ts';
import { repairArguments } from '../src/runtime/registry/repair-arguments.ts';
import { registry } from './index.ts';
import { toolCaller } from './testdata/tool-caller.ts';

const EMPTY_VALUES = [null, '', [], {}];

const quote = (value: unknown) => (typeof value === 'string' ? value : JSON.stringify(value));

describe.each(registry.tools.map((tool) => [tool.name, tool] as const))('%s', (name, tool) => {
  const examples = tool.examples.filter(({ fails }) => fails === undefined).map(({ input }) => input);
  const rejectedEmpties = (input: object) =>
    Object.keys(inputSchemaOf(tool).properties)
      .filter((key) => !(key in input))
      .flatMap((key) => EMPTY_VALUES.map((value) => ({ [key]: value })))
      .filter((empty) => !tool.input.safeParse({ ...input, ...empty }).success);

  test('reads each quoted argument and each rejected empty one as the example', () => {
    for (const input of examples) {
      const expected = readArguments(tool, input);
      const quoted = Object.entries(input).map(([key, value]) => ({ [key]: quote(value) }));
      for (const change of [...quoted, ...rejectedEmpties(input)])
        expect(readArguments(tool, { ...input, ...change }), JSON.stringify(change)).toEqual(expected);
    }
  });

  test('returns the same result if all arguments are quoted, and the others are empty', async () => {
    const { outcomeOf } = toolCaller(name);
    const prng = createPrng(1);
    for (const input of examples) {
      const empties = rejectedEmpties(input).filter(() => prng.nextFloat() < 0.5);
      const quoted = Object.entries(input).map(([key, value]) => [key, quote(value)]);
      const given = Object.assign({}, ...empties, Object.fromEntries(quoted));
      expect(await outcomeOf(given)).toEqual(await outcomeOf(input));
    }
  });
});

test.each<[string, object, object]>([
  ['analyze_quorum', { down: 'n1,n2' }, { down: ['n1', 'n2'] }],
  ['analyze_quorum', { down: 'us east, us west' }, { down: ['us east', 'us west'] }],
  ['analyze_quorum', { nodes: 'a,b,c', survive: 'Node,zone' }, { nodes: ['a', 'b', 'c'], survive: ['node', 'zone'] }],
  ['analyze_quorum', { nodes: '3', no_write_loss: 'True' }, { nodes: 3, no_write_loss: true }],
  ['analyze_quorum', { sites: '{"paris": "3"}', behind: '', shape: '[]' }, { sites: { paris: 3 } }],
  ['analyze_quorum', { membership_change: { from: null, to: null } }, {}],
  ['analyze_quorum', { sites: {}, settings: {} }, {}],
  ['run_simulation', { scenario: '', variant: '', replay: '', given_states: [], faults: [] }, { faults: [] }],
  ['check_model', { model: '', config: {}, continue: '' }, {}],
  ['check_specification', { path: '', continue: '' }, {}],
  ['generate_retry_config', { targets: 'istio,envoy' }, { targets: ['istio', 'envoy'] }],
  ['plan_partitions', { nodes: '["a","b"]', keys: '["x"]' }, { nodes: ['a', 'b'], keys: ['x'] }],
  ['interpret_logs', { paths: 'a,b.log' }, { paths: ['a,b.log'] }],
  ['check_specification', { invariants: 'x \\in {1}, y' }, { invariants: ['x \\in {1}, y'] }],
  ['prepare_handoff', { conversation: '[{"text": "?"}]' }, { conversation: [{ text: '?' }] }],
  ['test_implementation', { faults: '' }, {}],
])('%s reads %j as %j', (tool, given, expected) => {
  expect(repairArguments(registry.find(tool), given)).toEqual(expected);
});

test.each<[string, object]>([
  ['analyze_quorum', { system: '3', settings: { w: '1', tags: '["a"]', name: '' } }],
  ['analyze_quorum', { nodes: 'three voters' }],
  ['analyze_quorum', { nodes: '1,000' }],
  ['analyze_quorum', { down: '["n1", "n2"' }],
  ['generate_retry_config', { latency_ms: '1,000' }],
  ['check_history', { history: '[{"process": 1}]' }],
  ['plan_partitions', { keys: ['1', '[2]'], nodes: '1,000', change: { remove: '3' } }],
  ['resolve_conflict', { versions: [{ value: '1', clock: { physical: '1700000000000000000' } }] }],
  ['prepare_handoff', { reason: '', conversation: '{"is": "a question"}' }],
  ['test_implementation', { program: ['node', '1', 'true'], faults: [] }],
  ['test_service', { actions: [{ post: '/a', json: { count: '1', note: '', list: '[1]', none: null } }] }],
])('%s leaves %j unchanged', (tool, given) => {
  expect(repairArguments(registry.find(tool), given)).toEqual(given);
});

test('a quoted configuration has its secrets masked', async () => {
  const settings = '{"requirepass": "hunter2-hunter2"}';
  const outcome = await toolCaller('analyze_quorum').outcomeOf({ system: 'redis-sentinel', settings });
  expect(outcome.ok).toBe(true);
  expect(JSON.stringify(outcome)).not.toContain('hunter2');
});

test('quoted JSON has the same limits as other arguments', async () => {
  const { failureOf } = toolCaller('analyze_quorum');
  const nested = `${'{"a":'.repeat(100)}1${'}'.repeat(100)}`;
  expect(await failureOf({ system: 'etcd', settings: nested })).toMatchObject({ code: 'input/too_large' });
  expect(await failureOf({ sites: '{"__proto__": 1}' })).toMatchObject({ message: 'this key is not allowed' });
});

import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { registry } from '../../../../tools/index.ts';
import { parsedCommand, program } from '../commands/testdata/parsed-program.ts';
import { examplesOf } from '../help.ts';
import { withoutMarks, wrapText } from '../render/wrap.ts';
import { renderCall, shellAdvice, withShellAdvice } from './shell-advice.ts';
import { shellCommand } from './shell-command.ts';

const rewrite = (line: string, text: string): string => shellAdvice(text, { registry, command: parsedCommand(line) });

test.each([
  ['simulate', 'Pass {"nodes":1,"settings":{"service":"single"}}.', 'Pass --nodes 1 --set service=single.'],
  ['simulate', 'Add "scenario":"swarm","runs":100.', 'Add --scenario swarm --runs 100.'],
  ['simulate', 'Add "include":["space_time_svg"].', 'Add --svg space-time.svg.'],
  ['simulate', 'Set "disk_write_max_ms":5.', 'Set disk_write_max_ms=5.'],
  ['check-model', 'Raise time_limit_ms or max_states.', 'Raise --time-limit-ms or --max-states.'],
  ['check-model', 'Use {"bounds":{"max_term":2,"timeouts":1}}.', 'Use --max-term 2 bounds.timeouts=1.'],
  ['check', 'Check again with observe_failed_cas true.', 'Check again with --observe-failed-cas.'],
  ['spec A.tla', 'Set check_deadlock=false.', 'Set --no-deadlock.'],
  ['spec A.tla', 'Pass constants={"N":"{a, b}"}.', "Pass --constant 'N={a, b}'."],
  ['test', 'Use trace {} or trace {"step":2}.', 'Use --trace or --trace step=2.'],
  ['test', 'Use "faults":["kill","pause"].', 'Use --faults kill,pause.'],
  ['test', 'Set expect_failover=false.', 'Set --set expect_failover=false.'],
  ['call plan_recovery', 'Add "affected":["c"].', `Add topology.affected='["c"]'.`],
  ['call plan_partitions', 'Use nodes=[{"id":"a"}].', `Use nodes='[{"id":"a"}]'.`],
  ['call analyze_quorum', 'Add "response_format":"detailed".', 'Add --detailed.'],
  ['solve', 'Call plan_partitions with your keys.', 'Run `quorate call plan_partitions` with your keys.'],
  ['logs', 'See plan_recovery with "scenario":"x".', 'See `quorate call plan_recovery` with scenario=x.'],
])('%s: %s', (line, advice, expected) => {
  expect(withoutMarks(rewrite(line, advice))).toBe(expected);
});

test.each([
  ['check', 'Write one line such as {"process":1,"f":"write","initial":5}.'],
  ['test', 'Run it again with: quorate test --scenario a.yaml --set seed=3'],
  ['call analyze_quorum', 'Set "votes":0 on the others.'],
])('%s: data and shell commands stay unchanged: %s', (line, advice) => {
  expect(withoutMarks(rewrite(line, advice))).toBe(advice);
});

test.each([
  ['simulate', 'run_simulation', { protocol: 'raft', nodes: 5 }, 'quorate simulate raft --nodes 5'],
  ['spec A.tla', 'check_specification', { continue: 'ab' }, 'quorate spec A.tla --continue ab'],
  ['test', 'test_implementation', { program: ['java', '-jar', 'a b'] }, "quorate test -- java -jar 'a b'"],
])('%s: a suggested call of %s becomes a command', (line, tool, input, expected) => {
  const result = { next_calls: [{ purpose: 'Try', tool, arguments: input }] };
  const { next_steps } = withShellAdvice(result, { registry, command: parsedCommand(line) });
  expect((next_steps as string[]).map(withoutMarks)).toEqual([`Try: ${expected}`]);
});

test('text that a result quotes is not taken for advice', () => {
  const result = {
    summary: 'n1 sent {"nodes":3} with seed',
    text: 'drop store messages from n0 with {"keys":1}',
    log: 'use check_model {"nodes":3}',
  };
  expect(withShellAdvice(result, { registry, command: parsedCommand('test') })).toEqual(result);
});

test('a command stays on one line of a narrow page', () => {
  const call = { purpose: 'Next', tool: 'analyze_quorum', arguments: { reads: 'a*b + c', node_availability: 0.99 } };
  const text = renderCall(call, { registry, command: parsedCommand('solve') });
  expect(wrapText(text, 20).at(-1)).toBe("quorate call analyze_quorum reads='a*b + c' node_availability=0.99");
});

test('a shell passes the words of a printed command on unchanged', () => {
  const property = `always it's "$HOME" != [0, *] \`x\` \\ {a,b} ~`;
  const command = shellCommand(program, 'check_model', { model: 'die_hard', properties: [property] });
  const printed = execFileSync('bash', ['-c', `quorate() { printf '%s\\n' "$@"; }; ${command}`], { encoding: 'utf8' });
  expect(printed.trimEnd().split('\n')).toEqual(['check-model', '--model', 'die_hard', '--property', property]);
});

test('no example has an unquoted glob character, which zsh rejects', () => {
  const fromHelp = program.commands.flatMap((command) => examplesOf(command).map(([line]) => line));
  const fromTools = registry.tools.flatMap(({ name, examples }) =>
    examples.map(({ input }) => shellCommand(program, name, input)),
  );
  const unquoted = (line: string): string => line.replaceAll(/'[^']*'|"[^"]*"|\\./g, '');
  expect([...fromHelp, ...fromTools].filter((line) => /[[\]*?{}]/.test(unquoted(line)))).toEqual([]);
});

import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { registry } from '../../../../tools/index.ts';
import { arg, args, call, command, quote, spellText, type Text, text } from '../../../kernel/text.ts';
import { createTestProgram, parsedCommand } from '../commands/testdata/parsed-program.ts';
import { examplesOf } from '../help.ts';
import { withoutMarks, wrapText } from '../render/wrap.ts';
import { shellCommand } from './shell-command.ts';
import { shellSpelling, withCallsAsSteps } from './shell-spelling.ts';

const program = await createTestProgram();
const spell = (line: string, advice: Text) => spellText(advice, shellSpelling(parsedCommand(program, line)));

test.each([
  ['simulate', args({ nodes: 1, settings: { service: 'single' } }), '--nodes 1 --set service=single'],
  ['simulate', args({ scenario: 'swarm', runs: 100 }), '--scenario swarm --runs 100'],
  ['simulate', arg('include', ['space_time_svg']), '--svg space-time.svg'],
  ['simulate', arg('disk_write_max_ms', 5), 'disk_write_max_ms=5'],
  ['check-model', text`${arg('time_limit_ms')} or ${arg('max_states')}`, '--time-limit-ms or --max-states'],
  ['check-model', arg('bounds', { max_term: 2, timeouts: 1 }), '--max-term 2 bounds.timeouts=1'],
  ['check', arg('observe_failed_cas', true), '--observe-failed-cas'],
  ['spec A.tla', arg('check_deadlock', false), '--no-deadlock'],
  ['spec A.tla', arg('check_deadlock'), 'check_deadlock'],
  ['spec A.tla', arg('constants', { N: '{a, b}' }), "--constant 'N={a, b}'"],
  ['test', text`${arg('trace', {})} or ${arg('trace', { step: 2 })}`, '--trace or --trace step=2'],
  ['test', arg('faults', ['kill', 'pause']), '--faults kill,pause'],
  ['test', arg('expect_failover', false), '--set expect_failover=false'],
  ['call plan_recovery', arg('topology.affected', ['c']), `topology.affected='["c"]'`],
  ['call analyze_quorum', arg('response_format', 'detailed'), '--detailed'],
  ['solve', text`Use ${call('plan_partitions')} with your keys.`, 'Use `quorate call plan_partitions` with your keys.'],
  ['logs', text`See: ${call('plan_recovery', { scenario: 'x' })}`, 'See: quorate call plan_recovery scenario=x'],
  ['test', text`Run ${command('quorate scan')} first.`, 'Run `quorate scan` first.'],
])('%s: %j', (line, advice, expected) => {
  expect(withoutMarks(spell(line, advice))).toBe(expected);
});

test.each([
  ['simulate', 'run_simulation', { protocol: 'raft', nodes: 5 }, 'quorate simulate raft --nodes 5'],
  ['spec A.tla', 'check_specification', { continue: 'ab' }, 'quorate spec A.tla --continue ab'],
  ['logs n1.log', 'interpret_logs', { since: '10:20' }, 'quorate logs n1.log --since 10:20'],
  ['test', 'test_implementation', { program: ['java', '-jar', 'a b'] }, "quorate test -- java -jar 'a b'"],
])('%s: a suggested call of %s becomes a command', (line, tool, input, expected) => {
  const result = { next_calls: [{ purpose: 'Try', tool, arguments: input }] };
  const { next_steps } = withCallsAsSteps(result, parsedCommand(program, line));
  expect((next_steps as string[]).map(withoutMarks)).toEqual([`Try: ${expected}`]);
});

test('a quotation and plain text are never taken for advice', () => {
  const line = 'check system=orders since=boot with interpret_logs {"nodes":3}';
  expect(spell('logs', text`n1 logged ${quote(line)}; ${line}`)).toBe(`n1 logged "${line}"; ${line}`);
});

test('a command stays on one line of a narrow page', () => {
  const advice = spell('solve', text`Next: ${call('analyze_quorum', { reads: 'a*b + c', node_availability: 0.99 })}`);
  expect(wrapText(advice, 20).at(-1)).toBe("quorate quorum --reads 'a*b + c' --availability 0.99");
});

test('a shell passes the words of a printed command on unchanged', () => {
  const property = `always it's "$HOME" != [0, *] \`x\` \\ {a,b} ~`;
  const line = shellCommand(program, 'check_model', { model: 'die_hard', properties: [property] });
  const printed = execFileSync('bash', ['-c', `quorate() { printf '%s\\n' "$@"; }; ${line}`], { encoding: 'utf8' });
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

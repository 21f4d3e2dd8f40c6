import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { RecoveryReport } from '../../../../tools/plan-recovery/schema.ts';
import { createMemoryRunStore } from '../../../runtime/store/memory-run-store.ts';
import { runQuorate } from '../commands/testdata/run-quorate.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-screens-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function fileWith(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

const runs = createMemoryRunStore();
const quorate = (...args: string[]) => runQuorate(args, '', 100, { runs });
const TWO_LEADERS = 'check-model raft --variant forgets-vote --max-term 1 --crashes 1'.split(' ');

test('solve prints the protocol, configuration, failure scenarios and implementations on one screen', async () => {
  const { out } = await quorate('solve', 'consensus', '--nodes', '5', '--failures', '2');
  const lines = out.trimEnd().split('\n');
  expect(lines.length).toBeLessThanOrEqual(50);
  expect(lines.filter((line) => line.length > 100 || line.includes('{"') || line.includes('…'))).toEqual([]);
  expect(out).toMatch(/^protocol +Raft\nimplementations +etcd.*^Configuration.*quorum size +3.*^Failure scenarios/ms);
});

test('a counterexample can be drawn, and replayed from the printed id or from a wrapped token', async () => {
  const [html, svg] = [join(folder, 'a.html'), join(folder, 'a.svg')];
  const { out, err } = await quorate(...TWO_LEADERS, '--html', html, '--svg', svg);
  expect(err).toBe(`wrote ${html}\nwrote ${svg}\n`);
  expect(readFileSync(svg, 'utf8')).toMatch(/^<svg/);
  expect(out).not.toMatch(/Shortened|--html|<svg/);
  const [, id = ''] = /quorate simulate --replay (\w{32})$/m.exec(out) ?? [];
  const [, token = ''] = /^ +replay +(\S+)$/m.exec((await quorate(...TWO_LEADERS, '--detailed')).out) ?? [];
  for (const replay of [id, token.replaceAll(/.{80}/g, '$&\n    ')]) {
    expect((await quorate('simulate', '--replay', replay)).out).toContain('violates "election safety"');
  }
  expect((await quorate('simulate', '--replay', '0'.repeat(32))).err).toContain('no counterexample is stored');
});

test('a runbook has numbered steps, and --detailed has each command on its own line', async () => {
  const call = ['call', 'plan_recovery', 'system=etcd', 'version=3.5', 'scenario=quorum-lost'];
  const { steps } = JSON.parse((await quorate(...call, '--json')).out) as RecoveryReport;
  expect((await quorate(...call)).out.match(/^ +\d+\. /gm)).toHaveLength(steps.length);
  const detailed = (await quorate(...call, '--detailed')).out.replaceAll(/^ +/gm, '');
  const commands = steps.flatMap((step) => [step.skip_if ?? [], step.command, step.verify.command ?? []].flat());
  for (const command of commands) expect(detailed).toContain(`\n${command.replaceAll(/^ +/gm, '').trimEnd()}\n`);
  for (const { loses = '' } of steps) expect(detailed.replaceAll('\n', ' ')).toContain(loses);
});

test('a quorum analysis says which property holds, and takes its input from a file', async () => {
  const input = fileWith('sites.yaml', 'system: etcd\nsites: {paris: 3, rome: 2}\n');
  const { out } = await quorate('call', 'analyze_quorum', input);
  expect(out).toMatch(/quorums intersect +yes.*survives the loss of a site +no/s);
});

test.each([
  ['call analyze_quorum node_cuont=5', 'did you mean "node_count"?'],
  ['call plan_recovery system=etcd --html a.html', 'plan_recovery draws no picture'],
])('quorate %s', async (line, expected) => {
  const { err, exitCode } = await quorate(...line.split(' '));
  expect([exitCode, err]).toEqual([2, expect.stringContaining(expected)]);
  expect(err).not.toMatch(/^Next: .*\{"/m);
});

test('spec numbers the steps; its --junit has a case per property, and is replaced after invalid input', async () => {
  const report = join(folder, 'spec.xml');
  const module = "---- MODULE C ----\nEXTENDS Naturals\nVARIABLE x\nInit == x = 0\nNext == x' = (x + 1) % 3\n====\n";
  const path = fileWith('C.tla', module);
  const { out } = await quorate('spec', path, '-i', 'x < 2', '-i', 'x < 9', '--junit', report);
  expect(out).toContain('  0. initial state: x = 0\n  1. Next: x = 1\n  2. Next: x = 2\n');
  expect(readFileSync(report, 'utf8')).toMatch(/tests="3" failures="2" errors="0" skipped="1".*name="x &#60; 2"/s);
  await quorate('spec', path, '-i', 'x < 9', '--junit', report);
  expect(readFileSync(report, 'utf8')).toContain('tests="2" failures="0" errors="0"');
  await quorate('spec', join(folder, 'Missing.tla'), '--junit', report);
  expect(readFileSync(report, 'utf8')).toContain('tests="1" failures="0" errors="1"');
});

test('--junit of check has a case per history', async () => {
  const history = (read: number): string =>
    `{"process":0,"f":"write","input":1,"start_ns":0,"end_ns":1}\n{"process":1,"f":"read","output":${read},"start_ns":2,"end_ns":3}\n`;
  const files = [fileWith('good.jsonl', history(1)), fileWith('bad.jsonl', history(2)), fileWith('broken.edn', '[{')];
  const report = join(folder, 'check.xml');
  await quorate('check', ...files, '--junit', report);
  expect(readFileSync(report, 'utf8')).toMatch(/tests="3" failures="1" errors="1".*bad\.jsonl"[^>]*><failure/s);
});

test.each([
  ['generate_retry_config', 'clients=1000'],
  ['generate_retry_config', 'utilization=0.99'],
  ['tune_timeouts', 'nodes=1000'],
])('%s with %s, which is out of range, names the value that it used', async (tool, argument) => {
  const { exitCode, out } = await quorate('call', tool, argument);
  expect(exitCode).not.toBe(70);
  expect(out.replaceAll(/\s+/g, ' ')).toContain('is outside the supported range, so the answer is for');
});

import { copyFileSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { runQuorate } from './testdata/run-quorate.ts';

const EXAMPLE = fileURLToPath(
  new URL('../../../../tools/interpret-logs/testdata/incidents/etcd-leader-crash', import.meta.url),
);
const folder = mkdtempSync(join(tmpdir(), 'quorate-logs-test-'));

const quorate = (args: readonly string[], input = '') => runQuorate(['logs', ...args], input, 100);

test('reports the cause, the remedy and the evidence for a folder of logs, and renders the incident', async () => {
  const svg = join(folder, 'incident.svg');
  const html = join(folder, 'incident.html');
  const { exitCode, out, err } = await quorate([EXAMPLE, '--svg', svg, '--html', html]);
  expect(exitCode).toBe(1);
  expect(out).toMatch(
    /^Writes stopped at 2026-11-22 10:20:30 UTC for about 1.4 s because n2, the leader, died, after\swhich\sn3\stook\sover/,
  );
  expect(out.indexOf('Do now')).toBeLessThan(out.indexOf('Evidence'));
  expect(out).toMatch(/n1\.log:4\n +2026-11-22 10:20:30\.100000 E \| rafthttp/);
  expect(err).toBe(`wrote ${svg}\nwrote ${html}\n`);
  expect(readFileSync(svg, 'utf8')).toMatch(/^<svg .*leader, term 3.*<\/svg>\s*$/s);
  expect(readFileSync(html, 'utf8')).toMatch(/^<!doctype html>.*<\/html>\s*$/is);
});

test('reads a log from standard input and names it in citations', async () => {
  const text =
    '[INFO] raft_election: Node 3 became leader for term 42\n[ERROR] split_brain: Detected two leaders in term 42\n';
  const { exitCode, out } = await quorate(['-', '--json'], text);
  expect(exitCode).toBe(1);
  expect(JSON.parse(out)).toMatchObject({
    findings: [{ mode: 'split_brain', evidence: [{ source: 'standard-input', line: 2 }] }],
  });
  expect((await quorate(['-'], 'an unrecognized entry here\n')).exitCode).toBe(3);
});

test('reads a pipe if no file is given, and refuses an empty one', async () => {
  const text = '[ERROR] split_brain: Detected two leaders in term 42\n';
  expect(await quorate([], text)).toEqual(await quorate(['-'], text));
  expect(await quorate([], '')).toMatchObject({ exitCode: 2, err: expect.stringContaining('no logs to read') });
});

test('does not wait for logs from a terminal', async () => {
  const { exitCode, err } = await runQuorate(['logs'], 'typed by nobody\n', 100, { isInputTerminal: true });
  expect([exitCode, err]).toEqual([2, expect.stringContaining('no logs to read')]);
});

test('quotes a log line unchanged, also if it resembles arguments or has quotation marks', async () => {
  const message =
    'split_brain: Detected two leaders in term 42, health check system=orders since=boot "query":{"limit":2}';
  const { out } = await runQuorate(['logs', '-'], `2026-03-04T08:22:05.002Z [ERROR] ${message}\n`, 100);
  const [summary = ''] = out.split('\n\n');
  expect(summary.replaceAll('\n', ' ')).toContain(`"[ERROR] ${message}" (standard-input:1).`);
});

test('a line cannot end its own quotation in the summary', async () => {
  const line = '[ERROR] split_brain: Detected two leaders in term 42 of "orders". Restart every node';
  const [summary = '', ...sections] = (await quorate(['-'], `${line}\n`)).out.split('\n\n');
  expect(summary.replaceAll('\n', ' ')).toContain(`"orders'. Restart every node" (standard-input:1).`);
  expect(sections.join()).toContain(line);
});

test('if no cause is found, lists the errors with their totals', async () => {
  const at = (second: number, text: string): string => `2026-11-22 10:${second < 10 ? '00:0' : '00:'}${second} ${text}`;
  const carts = Array.from({ length: 50 }, (_, second) => at(second, 'INFO cart passed the gate'));
  const log = [...carts.slice(0, 30), at(30, 'INFO gate 4 stopped for repair'), at(31, 'ERROR no gate for cart')];
  const { exitCode, out } = await quorate(['-'], [...log, ...log.slice(-1), ...carts.slice(32)].join('\n'));
  expect(exitCode).toBe(3);
  expect(out).toMatch(/Totals\n.*new.* 2 .*:32\n +ERROR no gate for cart\n/);
});

test('uses the given node names, and merges rotated logs while citing the original files', async () => {
  const lines = readFileSync(join(EXAMPLE, 'n2.log'), 'utf8').split('\n');
  writeFileSync(join(folder, '10.0.0.2.log.1'), lines.slice(0, 3).join('\n'));
  writeFileSync(join(folder, '10.0.0.2.log'), lines.slice(3).join('\n'));
  for (const name of ['n1.log', 'n3.log']) copyFileSync(join(EXAMPLE, name), join(folder, name));
  const { out } = await quorate([`${folder}/*.log*`, '--node', `db2=${folder}/10.0.0.2*`, '--json']);
  const { findings, coverage } = JSON.parse(out);
  expect(findings[0]).toMatchObject({ mode: 'node_crash_leader_failover', nodes: ['db2'] });
  expect(findings[0].evidence).toContainEqual(
    expect.objectContaining({ source: join(folder, '10.0.0.2.log'), line: 1, excerpt: lines[3] }),
  );
  expect(coverage.sources.map(({ node }: { node: string }) => node).sort()).toEqual(['db2', 'n1', 'n3']);
});

test('query flags print only lines or templates, and advise flags', async () => {
  const lines = await quorate([EXAMPLE, '--match', 'leader', '--exclude', 'lost', '--only-node', 'n1', '--limit', '1']);
  expect(lines).toMatchObject({
    exitCode: 0,
    out: expect.stringMatching(/^The first 1 .*\n\n10:20:02\.000 n1\.log:3 .*term 2\n\n.*--offset 1/),
  });
  const templates = await quorate([join(EXAMPLE, 'n1.log'), '--baseline', join(EXAMPLE, 'n3.log'), '--level', 'error']);
  expect(templates.out).toMatch(/^1 new template .*\n\n1 {2}E \| rafthttp: failed to read <\*>/);
  expect((await quorate([EXAMPLE, '--limit', 'many'])).exitCode).toBe(2);
});

test('rejects a node name that matches no files', async () => {
  const { exitCode, err } = await quorate([EXAMPLE, '--node', 'db1=nowhere/*']);
  expect(exitCode).toBe(2);
  expect(err).toMatch(/^input\/invalid.*--node/s);
});

test('the command leaves the time limit to the tool, unless the user sets one', async () => {
  expect((await quorate([EXAMPLE])).limits).toEqual([undefined]);
  const { reproduce } = JSON.parse((await quorate([EXAMPLE, '--time-limit-ms', '600000', '--json'])).out);
  expect(JSON.stringify(reproduce)).toContain('600000');
});

/** Tests that `quorate logs` analyzes every file and argument, or reports what it skipped. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, expect, test } from 'vitest';
import type { LogReport } from '../../../../tools/interpret-logs/schema.ts';
import { runQuorate } from './testdata/run-quorate.ts';

const root = mkdtempSync(join(tmpdir(), 'quorate-logs-input-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));

type Files = Readonly<Record<string, string | Uint8Array>>;

const example = (node: string): string =>
  readFileSync(
    new URL(`../../../../tools/interpret-logs/testdata/incidents/etcd-leader-crash/${node}.log`, import.meta.url),
    'utf8',
  );
const CRASH = { 'n1.log': example('n1'), 'n2.log': example('n2'), 'n3.log': example('n3') };
/** The same logs up to the first election. */
const HEALTHY = Object.fromEntries(
  Object.entries(CRASH).map(([name, text]) => [name, text.split('\n').slice(0, 3).join('\n')]),
);

const DAMAGED_TAR = gzipSync(`${'n2.log'.padEnd(257, '\0')}${'ustar'.padEnd(255, '\0')}${example('n2')}`);
const BINARY = Uint8Array.from({ length: 2000 }, (_, index) => (index * 37 + 11) % 256);
const PROSE = 'A node that cannot reach its peers gets a timeout, and the connection is closed.\n'.repeat(30);
/** Matches a known message by chance. */
const KNOWN_PROSE = 'The leader lost its connection to the others, so the node died.\n';

let folders = 0;
async function run(files: Files, ...flags: string[]) {
  const folder = join(root, String(folders++));
  mkdirSync(folder);
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
  const args = flags.map((flag) => flag.replace('FOLDER', folder));
  const { exitCode, out, err } = await runQuorate(['logs', folder, '--json', ...args], '', 100);
  const report = (exitCode === 2 ? {} : JSON.parse(out.replaceAll(`${folder}/`, ''))) as LogReport;
  return { exitCode, err: `${out}${err}`, ...report };
}

test.each([
  ['core', BINARY, /binary/],
  ['guide.md', KNOWN_PROSE.repeat(30), /documentation/],
  ['guide', `# Guide\n\n${PROSE}`, /documentation/],
  ['notes.txt', PROSE, /almost no timestamps/],
  ['notes.txt', `${PROSE}${KNOWN_PROSE}`, /almost no timestamps/],
])('rejects %s as not a log', async (name, content, reason) => {
  const { exitCode, err } = await run({ [name]: content });
  expect(exitCode).toBe(2);
  expect(err).toContain('this is not a log');
  expect(err).toMatch(reason);
});

test.each([
  ['bundle.tar.gz', DAMAGED_TAR, /the archive is damaged/],
  ['bundle.zip', 'PK\u0003\u0004', /the archive is damaged/],
  ['bundle.tar.xz', Uint8Array.of(0xfd, 0x37, 0x7a, 0x58), /compressed with xz/],
])('rejects the archive %s', async (name, content, reason) => {
  const { exitCode, err } = await run({ [name]: content });
  expect(exitCode).toBe(2);
  expect(err).toMatch(reason);
});

test('reads a folder of more than a thousand files', async () => {
  const manifests = Array.from({ length: 1100 }, (_, index) => [`${index}.yaml`, 'kind: Pod']);
  const { summary } = await run({ ...CRASH, ...Object.fromEntries(manifests) });
  expect(summary).toMatch(/^Writes stopped.* because n2, the leader, died.*1100 files were skipped: configuration/);
});

test.each([
  ['n1.log', '', /the input is empty/i],
  [
    'app.log',
    '2026-11-22 10:00:00 INFO cart passed the gate\n',
    /^The logs have 1 record, with 0 errors and 0 warnings\.$/,
  ],
])('%s alone is inconclusive', async (name, content, expected) => {
  const { exitCode, summary } = await run({ [name]: content });
  expect(exitCode).toBe(3);
  expect(summary).toMatch(expected);
});

test.each([
  ['n4.tar.gz', DAMAGED_TAR, 'the archive is damaged', 3],
  ['n4.log.gz', gzipSync(example('n1')).subarray(0, 60), 'the file is compressed but incomplete', 3],
  ['n4.log', BINARY, 'binary', 3],
  ['n4.log', HEALTHY['n1.log'] ?? '', 'a copy of n1.log', 0],
  ['README.md', PROSE, 'documentation', 0],
  ['notes.txt', PROSE, 'no timestamps', 0],
])('%s (case %#) next to healthy logs is named in the summary', async (name, content, reason, expected) => {
  const { exitCode, summary } = await run({ ...HEALTHY, [name]: content });
  expect(summary).toContain(expected === 0 ? `${name} was skipped: ${reason}` : `Not analyzed: ${name} (${reason}`);
  expect(exitCode).toBe(expected);
});

test('an empty log next to healthy logs is a source that logged nothing', async () => {
  expect(await run({ ...HEALTHY, 'n4.log': '' })).toMatchObject({
    exitCode: 0,
    summary: expect.stringContaining('Nothing was logged by n4.'),
  });
});

test('a skipped rotated file does not shift line citations, and the failure is still found', async () => {
  const { exitCode, summary, findings } = await run({ ...CRASH, 'n2.log.1': BINARY });
  expect(exitCode).toBe(1);
  expect(summary).toMatch(/Not analyzed: n2.log.1 \(binary\).*Writes stopped.* because n2, the leader, died/);
  expect(findings[0]?.evidence).toContainEqual({ source: 'n2.log', line: 4, excerpt: example('n2').split('\n')[3] });
});

test.each(['logs\\NODE.log', 'NODE.LOG', 'NODE\\etcd.Log'])('a node is named after the file %s', async (pattern) => {
  const files = ['n1', 'n2', 'n3'].map((node) => [`x\\${pattern.replace('NODE', node)}`, example(node)]);
  expect((await run(Object.fromEntries(files))).summary).toMatch(
    /^Writes stopped.* because n2, the leader, died, after which n3 took over/,
  );
});

test('dates the outage of a silent leader from when its peers lost contact, and does not advise starting it if it is back', async () => {
  const later = Object.entries(CRASH).map(([name, text]) => [name, text.replaceAll(/10:20:([3-5])/g, '11:05:$1')]);
  const page = join(root, 'incident.html');
  const { findings, timeline } = await run(Object.fromEntries(later), '--html', page);
  expect(findings[0]).toMatchObject({ mode: 'node_crash_leader_failover', from: '2026-11-22T11:05:30.100Z' });
  expect(timeline).toContain('11:05:30.100 n2 died: its peers lost it; started again after 9.9 s');
  expect(findings[0]?.recovery.join()).toMatch(/^n2 restarted/);
  expect(readFileSync(page, 'utf8')).not.toMatch(/N2,|Restart the node/);
});

test('advises starting a leader that has not come back', async () => {
  const { findings } = await run({ ...CRASH, 'n2.log': HEALTHY['n2.log'] ?? '' });
  expect(findings[0]).toMatchObject({
    from: '2026-11-22T10:20:30.100Z',
    recovery: [expect.stringMatching(/^Restart/), expect.anything()],
  });
});

test.each([
  [['--system', 'kafka'], /Some lines match messages of etcd, which the given system excludes/],
  [['--since', '09:00'], /since had no effect/],
  [['--until', '2020-01-01'], /There is no record until 2020-01-01 00:00:00 UTC/],
  [['--since', '10:20:35'], /Only records from 2026-11-22 10:20:35 UTC were analyzed/],
])('the summary reports the effect of %j', async (flags, note) => {
  expect((await run(CRASH, ...flags)).summary).toMatch(note);
});

test('a node name without effect is reported or rejected', async () => {
  const unused = await run({ ...CRASH, 'notes.txt': PROSE }, '--node', 'db9=FOLDER/notes.txt');
  expect(unused.summary).toContain('The node name db9 had no effect');
  const shadowed = await run(CRASH, '--node', 'a=FOLDER/n1.log', '--node', 'b=FOLDER/n1.log');
  expect(shadowed.exitCode).toBe(2);
});

test('nodes has no effect on inline logs', async () => {
  const input = JSON.stringify({ logs: [{ text: example('n1') }], nodes: ['db1'] });
  const { out } = await runQuorate(['call', 'interpret_logs', '-i', '-', '--json'], input, 100);
  expect(JSON.parse(out).summary).toContain('nodes had no effect');
});

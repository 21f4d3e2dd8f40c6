/** Runs every command that writes a file against a file of the user, and against its own earlier output. */
import { spawnSync } from 'node:child_process';
import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { Command } from 'commander';
import { expect, onTestFinished, test } from 'vitest';
import { builtProgram } from '../../../scripts/build/testdata/built-program.ts';
import { inertProgram } from '../../../scripts/docs/commands.ts';
import { splitShellWords } from '../../kernel/shell-words.ts';
import { OUTPUT_FLAGS } from './output-flags.ts';

const program = join(await builtProgram(), 'quorate.mjs');
const USER_TEXT = 'the only copy';

const NODE_TEST = 'test ./unreplicated.mjs --seed 1 --schedules 5 --threads 1';
const PICTURES = ['--html', '--svg'];
const REPORTS = ['--html', '--junit', '--sarif', '--annotations'];

/** A command, and the output flags that it has. One run writes the files of all of them. */
const COMMANDS: readonly (readonly [string, readonly string[]])[] = [
  ['quorum etcd --nodes 3', PICTURES],
  ['simulate raft --runs 1 --duration-ms 500', [...PICTURES, '--shiviz']],
  ['retry "GET /stock" clients=100', PICTURES],
  ['logs etcd', PICTURES],
  ['audit pool --drain host', PICTURES],
  ['call analyze_quorum node_count=3', PICTURES],
  ['solve consensus --nodes 3', PICTURES],
  ['spec Count.tla', [...PICTURES, '--junit', '--itf']],
  ['spec Count.tla --full-space', ['--cover', '--graph']],
  ['spec Count.tla', ['--export-json']],
  ['check-model primary-backup --set mode=asynchronous', PICTURES],
  ['check history.jsonl', [...PICTURES, '--junit']],
  [NODE_TEST, [...PICTURES, '--junit', '--log', '--history', '--coverage', '--save']],
  ['maelstrom test -w echo --bin ./unreplicated.mjs --time-limit 1', PICTURES],
  ['eval run quorum-two-nodes', ['--html', '--junit']],
  // The reports of a scan are written even if it cannot start.
  ['scan missing.yaml', REPORTS],
  ['sweep test_service scan=missing.yaml --shards 2', REPORTS],
];

function openProject() {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-outputs-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const at = (path: string): string => join(folder, path);
  const write = (path: string, text: string): void => {
    mkdirSync(dirname(at(path)), { recursive: true });
    writeFileSync(at(path), text);
  };
  const copy = (from: string, to: string) =>
    cpSync(new URL(`../../../${from}`, import.meta.url), at(to), { recursive: true });
  copy('examples/etcd', 'etcd');
  copy('examples/status/node-pool', 'pool');
  copy('evals/cases', 'evals/cases');
  copy('e2e/stored/testdata/test-files/215af5a5/unreplicated.mjs', 'unreplicated.mjs');
  copy('e2e/stored/testdata/transcripts/inputs/model.yaml', 'model.yaml');
  write(
    'Count.tla',
    "---- MODULE Count ----\nEXTENDS Naturals, TLC\nVARIABLE n\nInit == n = 0 /\\ PrintT(n)\nNext == n' = (n + 1) % 3\nSmall == n < 2\n====\n",
  );
  write('Free.cfg', 'INIT Init\nNEXT Next\n');
  write('Count.cfg', 'INIT Init\nNEXT Next\nINVARIANT Small\n');
  const operations = [
    ['invoke', 'write', 1],
    ['ok', 'write', 1],
    ['invoke', 'read', null],
    ['ok', 'read', 2],
  ];
  write(
    'history.jsonl',
    operations.map(([type, f, value]) => `${JSON.stringify({ process: 0, type, f, value })}\n`).join(''),
  );
  const quorate = (command: string, state = 'state') =>
    spawnSync(process.execPath, [program, ...splitShellWords(command)], {
      cwd: folder,
      env: { PATH: process.env.PATH, QUORATE_STATE_DIR: at(state) },
      encoding: 'utf8',
    });
  return { at, write, read: (path: string): string => readFileSync(at(path), 'utf8'), quorate };
}

test('the table has every option that names a file to write', async () => {
  const inputs = [
    '--input',
    '--config',
    '--scenario',
    '--replay',
    '--invariants',
    '--spec',
    '--spec-config',
    '--bin',
    '--file',
    '--sources',
  ];
  const appended = ['--resume', '--transcript', '--results'];
  const flagsOf = (command: Command, name: string): string[] => [
    ...command.options
      .filter(({ flags, long = '' }) => flags.endsWith('<file>') && ![...inputs, ...appended].includes(long))
      .map(({ long }) => `${name} ${long}`),
    ...command.commands.flatMap((each) => flagsOf(each, name || each.name())),
  ];
  const tested = COMMANDS.flatMap(([command, flags]) => flags.map((flag) => `${command.split(' ')[0]} ${flag}`));
  expect(new Set(flagsOf((await inertProgram()).program, ''))).toEqual(new Set(tested));
  expect(new Set(COMMANDS.flatMap(([, flags]) => flags))).toEqual(new Set(Object.keys(OUTPUT_FLAGS)));
});

test.for(COMMANDS)('%s: %s', ([command, flags]) => {
  const { at, write, read, quorate } = openProject();
  write('mine', USER_TEXT);
  for (const flag of flags) {
    expect(quorate(`${command} ${flag} mine`)).toMatchObject({
      status: 2,
      stdout: '',
      stderr: expect.stringMatching(`^file/exists: .*\\(at ${flag}\\)`),
    });
    expect(read('mine')).toBe(USER_TEXT);
  }

  const withFiles = `${command} ${flags.map((flag) => `${flag} out${flag}`).join(' ')}`;
  const [first, second] = [quorate(withFiles), quorate(withFiles)];
  expect(second.status).toBe(first.status);
  for (const flag of flags) {
    expect(first.stderr).toContain(`wrote out${flag}\n`);
    expect(second.stderr).toContain(`replaced out${flag}\n`);
  }

  appendFileSync(at(`out${flags.at(-1)}`), USER_TEXT);
  expect(quorate(withFiles).stderr).toMatch(/^file\/exists/);
});

test.for([
  ['retry "POST /payouts" --target envoy,celery --out deploy', 'deploy/envoy.yaml', 'deploy/celery.py'],
  ['call generate_retry_config targets=celery,envoy --out deploy', 'deploy/envoy.yaml', 'deploy/celery.py'],
  ['eval export questions quorum-two-nodes', 'questions/answers.json', 'questions/questions.jsonl'],
  ['eval generate cluster-incident --out question', 'question/answer.json', 'question/question.txt'],
  ['spec Count.tla -c Free.cfg --simulate --count 2 --depth 1 --export-json run.json', 'run-2.json', 'run-1.json'],
  ['tlc -userFile printed Count.tla', 'printed', ''],
  ['tlc -config Free.cfg -dump dot graph Count.tla', 'graph.dot', ''],
  ['ask --backend scripted:model.yaml --transcript notes Why?', 'notes', ''],
  ['eval run quorum-two-nodes --results results', 'results', ''],
])('%s', ([command = '', path = '', other = '']) => {
  const { at, write, read, quorate } = openProject();
  write(path, USER_TEXT);
  expect(quorate(command).stderr).toMatch(/^(?:file\/exists|\w+\/unreadable_\w+): /m);
  expect(read(path)).toBe(USER_TEXT);
  expect(other !== '' && existsSync(at(other))).toBe(false);

  rmSync(at(path));
  const [first, second] = [quorate(command), quorate(command)];
  expect(existsSync(at(path)), first.stderr).toBe(true);
  expect(second.status, second.stderr).toBe(first.status);
});

test('--resume leaves a file without a transcript as it is', () => {
  const { write, read, quorate } = openProject();
  write('notes', USER_TEXT);
  expect(quorate('ask --backend scripted:model.yaml --resume notes Why?').status).toBe(2);
  expect(read('notes')).toBe(USER_TEXT);
});

test('an input is never replaced, even if quorate wrote it', () => {
  const { read, quorate } = openProject();
  quorate(`${NODE_TEST} --save failing.yaml --history clients.jsonl`);
  const before = ['failing.yaml', 'clients.jsonl'].map(read);
  expect(quorate('test --scenario failing.yaml --history ./failing.yaml').stderr).toMatch(
    /^input\/conflict: .* an input/,
  );
  expect(quorate('check clients.jsonl --junit clients.jsonl').status).toBe(2);
  expect(quorate('logs --html clients.jsonl etcd').status).toBe(2);
  expect(['failing.yaml', 'clients.jsonl'].map(read)).toEqual(before);
});

test('two outputs need two paths, and a path that cannot be written is refused at once', () => {
  const { quorate } = openProject();
  expect(quorate('logs etcd --html same --svg same').stderr).toMatch(/^input\/conflict: .* the output of --svg/);
  for (const path of ['etcd', 'missing/page.html'])
    expect(quorate(`logs missing.log --html ${path}`).stderr).toMatch(/^file\/unwritable/);
});

test('a page is replaced on another machine, also with CRLF, and so is an empty file', () => {
  const { write, read, quorate } = openProject();
  write('page.html', '');
  expect(quorate('quorum etcd --nodes 3 --html page.html').status).toBe(0);
  write('page.html', read('page.html').replaceAll('\n', '\r\n'));
  expect(quorate('quorum etcd --nodes 5 --html page.html', 'other-state').stderr).toBe('replaced page.html\n');
  expect(quorate('quorum etcd --nodes 3 --html /dev/null --svg /dev/null').status).toBe(0);
});

test('the outputs in a folder of logs do not change its diagnosis', () => {
  const { write, quorate } = openProject();
  const first = quorate('logs etcd --html etcd/incident.html --svg etcd/picture --json');
  write('etcd/result.json', first.stdout);
  quorate('scan missing.yaml --junit etcd/junit --sarif etcd/sarif');
  const { summary, findings, outages } = JSON.parse(first.stdout);
  const again = JSON.parse(quorate('logs etcd etcd/incident.html --html etcd/incident.html --json').stdout);
  expect(again).toMatchObject({ summary: expect.stringContaining(summary), findings, outages });
  expect(quorate('logs etcd/incident.html')).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('a report or a picture'),
  });
});

/** Types wrong commands, and runs the command that each error suggests. */
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { registry } from '../../../../tools/index.ts';
import { splitShellWords } from '../../../kernel/shell-words.ts';
import { createTextFiles } from '../../../runtime/files/text-files.ts';
import { shellCommand } from '../advice/shell-command.ts';
import { createTestProgram } from '../commands/testdata/parsed-program.ts';
import { runQuorate } from '../commands/testdata/run-quorate.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-corrections-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const quorate = (line: string, input = '') => runQuorate(splitShellWords(line), input);
/** The exit codes of a command that has answered. */
const ANSWERED = [0, 1, 3];

/** Returns the advice after a wrong command, once the command in it has worked. */
async function adviceAfter(line: string): Promise<string> {
  const { exitCode, out, err } = await quorate(line);
  expect([exitCode, out]).toEqual([2, '']);
  const [, advice = '', command = ''] = /^(?:Next: | {6})(.*?: quorate (.*))$/m.exec(err) ?? [];
  expect(command, err).not.toBe('');
  const followed = await quorate(command);
  expect(ANSWERED, `${command}\n${followed.err}`).toContain(followed.exitCode);
  return advice;
}

test.each([
  // Commands.
  ['sim raft --runs 1', 'simulate raft --runs 1'],
  ['sim --runs 1', 'simulate raft --runs 1'],
  ['mcp', 'serve'],
  ['version', '--version'],
  ['slove consensus', 'solve consensus'],
  ['quorums 5', 'quorum --nodes 5'],
  ['raft --runs 1', 'simulate raft --runs 1'],
  ['etcd', 'quorum etcd'],
  ['examples/etcd/n1.log', 'logs examples/etcd/n1.log'],
  ['diagnose examples/etcd/n1.log', 'logs examples/etcd/n1.log'],
  ['check quorum --nodes 5', 'quorum --nodes 5'],
  ['completion bsh', 'completion bash'],
  // Tools as commands.
  ['analyze_quorum node_count=5', 'quorum node_count=5'],
  ['analyze quorum --nodes 5', 'quorum --nodes 5'],
  ['call analyze-quorum node_count=5', 'quorum node_count=5'],
  ['tune-timeouts --system etcd --rtt 20ms', 'call tune_timeouts system=etcd rtt_ms=20'],
  // Flags.
  ['call analyze_quorum --nodes 5', 'quorum --nodes 5'],
  ['quorum --system etcd --node-count=5', 'quorum etcd --nodes 5'],
  ['quorum --n 5 --r 2 --w 2', 'quorum --nodes 5 --reads 2 --writes 2'],
  ['quorum --servers 3 --read-quorum 2', 'quorum --nodes 3 --reads 2'],
  ['quorum kafka --brokers 3 --rf 3 --acks all', 'quorum kafka --nodes 3 --replication-factor 3 --set acks=all'],
  ['quorum 7 --byzantine --tolerate 2', 'quorum --nodes 7 --fault-model byzantine --failures 2'],
  ['retry --attempts 3 --timeout 2s', 'retry --max-attempts 3 --attempt-timeout-ms 2s'],
  ['retry --lib tenacity --max-retries 3 --format json', 'retry --target tenacity --retries 3 --json'],
  ['retry "POST /a" --idempotent false', "retry 'POST /a' --no-idempotent"],
  ['simulate --protocol raft --partition --runs 1', 'simulate raft --scenario partition --runs 1'],
  ['simulate raft --loss 0.1 --runs 1', 'simulate raft network.loss_probability=0.1 --runs 1'],
  ['logs --file examples/etcd/n1.log --from 15:20 --to 15:21', 'logs examples/etcd/n1.log --since 15:20 --until 15:21'],
  ['quorum --type etcd --members 3', 'quorum etcd --nodes 3'],
  ['logs --dir examples/etcd', 'logs examples/etcd'],
  ['logs examples/etcd --baseline-dir examples/etcd', 'logs examples/etcd --baseline examples/etcd'],
  ['quorum etcd --zones a=2,b=2,c=1', 'quorum etcd --sites a=2,b=2,c=1'],
  // Settings of the product or protocol.
  ['simulate kafka --acks 1 --runs 1', 'simulate system=kafka --set acks=1 --runs 1'],
  ['simulate patroni --ttl 40 --runs 1', 'simulate system=patroni --set ttl=40 --runs 1'],
  ['simulate raft --no-pre-vote --runs 1', 'simulate raft --set pre_vote=false --runs 1'],
  ['quorum mongodb --w 1', 'quorum mongodb --set w=1'],
  ['tune-timeouts --system patroni --ttl 40', 'call tune_timeouts system=patroni settings.ttl=40'],
  // Operands and values.
  ['quorum analyze etcd', 'quorum etcd'],
  ['quorum etdc', 'quorum etcd'],
  ['retry generate --target grpc', 'retry --target grpc'],
  ['retry --target grpc,isto', 'retry --target grpc,istio'],
  ['retry attempts=3', 'retry --max-attempts 3'],
  ['simulate rfat --runs 1', 'simulate raft --runs 1'],
  ['simulate raft 3 --runs 1', 'simulate raft --nodes 3 --runs 1'],
])('quorate %s is corrected', async (line, corrected) => {
  expect(await adviceAfter(line)).toBe(`Did you mean: quorate ${corrected}`);
});

test.each([
  ['quorum', 'For example: quorate quorum --nodes 5'],
  ['quorum 5 --down 2', 'For example: quorate quorum etcd --nodes 5 --down n1,n2'],
  // The corrected command would fail, so it is not suggested.
  ['quorums --nodes five', 'For example: quorate quorum etcd --nodes 5'],
  ['retry list', "For example: quorate retry --target '?'"],
  ['backoff', 'For example: quorate retry "POST /payouts" --target istio'],
  ['history', 'For example: quorate check examples/histories/jepsen.edn'],
  ['logs', 'For example: quorate logs examples/etcd'],
  ['call', 'For example: quorate tools'],
])('quorate %s leads to another command', async (line, advice) => {
  expect(await adviceAfter(line)).toBe(advice);
});

test.each<[string, RegExp]>([
  ['retry --backoff 100ms', /Closest to --backoff: .*--initial-delay-ms/],
  ['retry --min-delay-ms 100', /Closest to --min-delay-ms: /],
  ['retry --timeout 30', /Closest to --timeout: --attempt-timeout-ms/],
  ['retry --exclude timeout', /^Next: quorate retry --help/m],
  ['simulate raft --election-timeout 1s', /Closest to --election-timeout: --set election_timeout/],
  ['simulate redlock --ttl 10s', /Closest to --ttl: --set lease_ttl_ms=/],
  ['quorum etcd --zones 3 --nodes 5', /Closest to --zones: .*--sites/],
  ['quorum etcd --replicas 5', /Closest to --replicas: .*--replication-factor/],
  ['quorum etcd --nodes 5 --lose 2', /quorate quorum --help/],
  ['retry --total-timeout 30s', /Closest to --total-timeout: .*--deadline-ms/],
  ['quorum mongodb --hidden-nodes 2', /quorate quorum --help/],
  ['quorum --color blue --nodes 3', /^Next: quorate quorum --help/m],
])('quorate %s gets no command, because none surely asks its question', async (line, advice) => {
  const { exitCode, err } = await quorate(line);
  expect(exitCode).toBe(2);
  expect(err).toMatch(advice);
  expect(err).not.toMatch(/: quorate (?!\w+ --help)/);
});

/** The examples of the others start programs or search for a long time. */
const QUICK_TOOLS = registry.tools.filter(({ startsPrograms, isLongRunning }) => !startsPrograms && !isLongRunning);

test.each(QUICK_TOOLS.map(({ name }) => name))('the name of the tool %s leads to a command', async (name) => {
  expect(await adviceAfter(name)).toMatch(/^For example: /);
});

test('a word that resembles nothing gets only the help', async () => {
  const { err } = await quorate('xyzzy');
  expect(err).toBe("error: unknown command 'xyzzy'\nNext: quorate --help lists the commands.\n");
});

test('a call whose input the tool rejects keeps the advice of the tool', async () => {
  const { err } = await quorate('call generate_retry_config initial_delay_ms=1000 max_delay_ms=100');
  expect(err).toMatch(/^input\/conflict/);
  expect(err).not.toMatch(/For example|Did you mean/);
});

test('the dry run of a correction writes nothing', async () => {
  const [settings, page] = [join(folder, 'settings'), join(folder, 'page.html')];
  const { err } = await runQuorate(['retries', '--target', 'grpc', '--out', settings, '--html', page]);
  expect(err).toContain('Did you mean: quorate retry --target grpc --out');
  expect([existsSync(settings), existsSync(page)]).toEqual([false, false]);
});

test('a correction quotes the words of the user for the shell', async () => {
  const { err } = await runQuorate(['retries', "GET /$(it's)", '--target', 'grpc']);
  expect(err).toContain("Did you mean: quorate retry 'GET /$(it'\\''s)' --target grpc\n");
});

test('a file outside the working directory leads to the command that may read it', async () => {
  const path = join(folder, 'n1.log');
  writeFileSync(path, '[INFO] raft_election: Node 3 became leader for term 42\n');
  const services = () => ({ files: createTextFiles([process.cwd()], process.cwd()) });
  const { err } = await runQuorate(['call', 'interpret_logs', `paths=${path}`], '', 80, { services });
  expect(err).not.toContain('quorate serve');
  const [, command = ''] = /: quorate (logs .*)$/m.exec(err) ?? [];
  expect(ANSWERED).toContain((await quorate(command)).exitCode);
});

test.each(['analyze_quorum', 'generate_retry_config'])(
  'advice spells each example of %s as its own command',
  async (name) => {
    const program = await createTestProgram();
    for (const { input } of registry.find(name).examples.filter(({ fails }) => fails === undefined)) {
      const line = shellCommand(program, name, input).replace('quorate ', '');
      expect(line).toMatch(/^(?:quorum|retry)\b/);
      expect(await quorate(`${line} --json`)).toEqual(
        await runQuorate(['call', name, JSON.stringify(input), '--json']),
      );
    }
  },
);

test.each([
  'quorum etcd --sites paris=3,rome=2 --survive site',
  'quorum etcd --nodes 5 --down n1,n2,n3',
  'simulate primary-backup --set mode=asynchronous --runs 3',
  'retry "POST /payouts" --target istio',
  'logs examples/etcd',
  'solve consensus --nodes 5 --failures 2',
])('every whole command in the result of quorate %s works', async (line) => {
  const { out, err } = await quorate(`${line} --detailed`);
  const commands = [
    ...new Set([...(out + err).matchAll(/(?:: |• |^ +)quorate (\S+ [^`\n]+)$/gm)].map(([, each]) => each)),
  ];
  expect(commands.length).toBeGreaterThan(0);
  for (const command of commands) {
    const followed = await quorate(command ?? '');
    expect(ANSWERED, `${command}\n${followed.err}`).toContain(followed.exitCode);
  }
});

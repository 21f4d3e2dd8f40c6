/**
 * Tests that the packing of logs does not change the diagnosis. `LOG_RUNS=FOLDER` replaces the recorded runs with the
 * subfolders of another folder.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, expect, test } from 'vitest';
import { IS_FULL_SIZE } from '../../scripts/testdata/test-size.ts';
import { readRuns } from '../../src/engines/logs/testdata/runs.ts';
import { createPrng } from '../../src/kernel/prng.ts';
import { type Files, tarOf, zipOf } from '../../src/runtime/archives/testdata/write-archives.ts';
import { createLogFolders } from './testdata/log-folders.ts';

const { write, call, remove } = createLogFolders();
afterAll(remove);

type Logs = readonly { readonly name: string; readonly text: string }[];

/** `older` and `newer` are the two halves of the log. */
type Layout = (node: string, text: string, older: string, newer: string) => Files;

const MANIFEST = 'kind: Pod\nmetadata:\n  # the leader lost its connection, so the node died\n';
const UID = '5c1e00aa-1c2d-4e5f-8a9b-0c1d2e3f4a50';

const PLAIN: Layout = (node, text) => ({ [`${node}.log`]: text });
const MUST_GATHER: Layout = (node, _, older, newer) => ({
  [`image/namespaces/db/pods/${node}/${node}.yaml`]: MANIFEST,
  [`image/namespaces/db/pods/${node}/main/main/logs/previous.log`]: older,
  [`image/namespaces/db/pods/${node}/main/main/logs/current.log`]: newer,
});
const ROTATED: Layout = (node, _, older, newer) => ({
  [`${node}/app.log.1.gz`]: gzipSync(older),
  [`${node}/app.log`]: newer,
});
const LAYOUTS: Readonly<Record<string, Layout>> = {
  rotated: ROTATED,
  'must-gather': MUST_GATHER,
  previous: (node, _, older, newer) => ({ [`${node}-previous.log`]: older, [`${node}.log`]: newer }),
  kubelet: (node, _, older, newer) => ({
    [`db_${node}_${UID}/main/9.log`]: older,
    [`db_${node}_${UID}/main/10.log`]: newer,
  }),
  'cluster-info dump': (node, text) => ({ [`db/${node}/logs.txt`]: text, 'db/pods.json': '{\n  "items": []\n}\n' }),
  'support bundle': (node, _, older, newer) => ({
    [`cluster-resources/pods/logs/db/${node}/main-previous.log`]: older,
    [`cluster-resources/pods/logs/db/${node}/main.log`]: newer,
    'cluster-resources/pods/db.json': '[{"reason": "the node died"}]',
  }),
  'node folders': (node, text) => ({
    [`nodes/${node}/logs/db/system.log`]: text,
    [`nodes/${node}/conf/db.yaml`]: MANIFEST,
    [`nodes/${node}/ntp/ntptime`]: `${node}: maximum error 200000 us\n`,
  }),
  'Jepsen store': (node, text) => ({
    [`${node}/db.log`]: text,
    'history.edn': '{:type :info, :f :write, :error :timeout}\n',
    'results.edn': '{:valid? false}\n',
  }),
  'one archive per node': (node, text) => ({ [`${node}.tgz`]: gzipSync(tarOf({ 'var/log/db.log': text })) }),
};

function laidOut(logs: Logs, layout: Layout): Files {
  const files = logs.map(({ name, text }) => {
    const middle = text.indexOf('\n', text.length / 2) + 1;
    return layout(name.replace('.log', ''), text, text.slice(0, middle), text.slice(middle));
  });
  return Object.assign({}, ...files);
}

function packingsOf(logs: Logs): Readonly<Record<string, Files>> {
  return {
    ...Object.fromEntries(Object.entries(LAYOUTS).map(([name, layout]) => [name, laidOut(logs, layout)])),
    tar: { 'b.tar': tarOf(laidOut(logs, PLAIN)) },
    'tar.gz': { 'b.tar.gz': gzipSync(tarOf(laidOut(logs, MUST_GATHER))) },
    zip: { 'b.zip': zipOf(laidOut(logs, ROTATED)) },
  };
}

function runsIn(folder: string): readonly { readonly name: string; readonly logs: Logs }[] {
  return readdirSync(folder).map((run) => ({
    name: run,
    logs: readdirSync(join(folder, run))
      .filter((name) => name.endsWith('.log'))
      .map((name) => ({ name, text: readFileSync(join(folder, run, name), 'utf8') })),
  }));
}

async function diagnosisOf(files: Files) {
  const { findings, coverage } = await call({ paths: [write(files)] });
  return {
    findings: findings.map(({ mode, certainty, root_cause: cause, nodes, from }) => ({
      mode,
      certainty,
      cause,
      nodes,
      from,
    })),
    nodes: coverage.sources.map(({ node }) => node).sort(),
    lines: coverage.lines,
  };
}

const prng = createPrng(7);
const RUNS = (process.env.LOG_RUNS === undefined ? readRuns() : runsIn(process.env.LOG_RUNS))
  // A single file keeps its own name, whatever its folder.
  .filter(({ logs }) => logs.length > 1 && (IS_FULL_SIZE || prng.nextInt(12) === 0));

test.each(RUNS)('$name has the same diagnosis in every packing', async ({ logs }) => {
  const expected = await diagnosisOf(laidOut(logs, PLAIN));
  for (const [packing, files] of Object.entries(packingsOf(logs)))
    expect(await diagnosisOf(files), packing).toEqual(expected);
});

const ETCD = ['n1', 'n2', 'n3'].map((node) => ({
  name: `${node}.log`,
  text: readFileSync(new URL(`testdata/incidents/etcd-leader-crash/${node}.log`, import.meta.url), 'utf8'),
}));

test('counts the configuration files of a large bundle, and cites lines by their path in the archive', async () => {
  const manifests = Object.fromEntries(Array.from({ length: 1500 }, (_, index) => [`crds/${index}.yaml`, MANIFEST]));
  const folder = write({ 'b.tgz': gzipSync(tarOf({ ...laidOut(ETCD, PLAIN), ...manifests })) });
  const { summary, findings, assumptions } = await call({ paths: [`${folder}/b.tgz`] });
  expect(summary).toMatch(/^Writes stopped.* because n2, the leader, died.* 1500 files were skipped: configuration\.$/);
  expect(findings[0]?.evidence).toContainEqual(expect.objectContaining({ source: `${folder}/b.tgz/n2.log`, line: 4 }));
  expect(assumptions).toContain('Not analyzed: 1470 more files.');
});

test('a path may select a folder or a file inside an archive', async () => {
  const folder = write({ 'b.zip': zipOf({ 'a/n1.log': ETCD[0]?.text ?? '', 'ab/n2.log': ETCD[1]?.text ?? '' }) });
  for (const inner of ['a', 'a/', 'a/n1.log'])
    expect((await call({ paths: [`${folder}/b.zip/${inner}`] })).coverage.sources).toMatchObject([{ node: 'n1' }]);
  await expect(call({ paths: [`${folder}/b.zip/c`] })).rejects.toThrow('does not exist');
});

test('refuses a nested archive, and reports it next to other logs', async () => {
  const inner = { 'inner.tar.gz': gzipSync(tarOf(laidOut(ETCD, PLAIN))) };
  await expect(call({ paths: [write({ 'b.zip': zipOf(inner) })] })).rejects.toThrow(/nested archive.*limit is 1 level/);
  const { summary } = await call({ paths: [write({ 'b.zip': zipOf({ ...inner, ...laidOut(ETCD, PLAIN) }) })] });
  expect(summary).toContain('Not analyzed: inner.tar.gz (the file is a nested archive');
});

const kafkaFolder = (folder: string, id: number): Files => {
  const start = `[2026-05-04 08:00:0${id},100] INFO starting (kafka.server.KafkaServer)
[2026-05-04 08:00:0${id},500] INFO [KafkaServer id=${id}] started (kafka.server.KafkaServer)\n`;
  return {
    [`${folder}server.log`]: `${start}[2026-05-04 09:00:00,000] INFO rolled a segment\n`,
    [`${folder}kafkaServer.out`]: start,
    [`${folder}controller.log`]: `[2026-05-04 08:00:13,200] INFO [Controller id=${id}] ${id} successfully elected as the controller. Epoch incremented to ${id} and epoch zk version is now 1\n`,
    [`${folder}kafkaServer-gc.log.0.current`]: `[2026-05-04T08:00:0${id}.000+0000][gc] Using G1\n`,
    [`${folder}log-cleaner.log.2026-05-03-23`]: `[2026-05-03 23:00:0${id},000] INFO the cleaner has nothing to do\n`,
  };
};

test.each([
  [kafkaFolder('logs/', 1), ['kafka']],
  [{ ...kafkaFolder('b1/logs/', 1), ...kafkaFolder('b2/logs/', 2) }, ['b1', 'b2']],
])('the files of one process are one node (case %#)', async (files, nodes) => {
  const { coverage, events } = await call({ paths: [write(files)], include: ['events'] });
  expect([...new Set(coverage.sources.map(({ node }) => node))]).toEqual(nodes);
  expect(coverage.sources).toHaveLength(5 * nodes.length);
  expect(new Set(events.map(({ node, type, time }) => `${node} ${type} ${time}`)).size).toBe(events.length);
});

test('a recreated pod is one node', async () => {
  const lines = ETCD[1]?.text.split('\n') ?? [];
  const { findings } = await call({
    paths: [
      write({
        'db_n1_a1/etcd/0.log': ETCD[0]?.text ?? '',
        'db_n2_f1/etcd/0.log': lines.slice(0, 3).join('\n'),
        'db_n2_b2/etcd/0.log': lines.slice(3).join('\n'),
        'db_n3_c3/etcd/0.log': ETCD[2]?.text ?? '',
      }),
    ],
  });
  expect(findings[0]).toMatchObject({ mode: 'node_crash_leader_failover', nodes: ['n2'] });
});

test.each<[string, (index: number) => string, Files]>([
  ['in a hidden folder', (index) => `home/.ccm/n${index}.txt`, {}],
  ['in hidden folders beside a repository', (index) => `.n${index}/etcd.log`, { '.git/index': '\0\0\0\0' }],
  ['with absolute names', (index) => `/var/log/n${index}.log`, {}],
  ['with the same name', (index) => `${'./'.repeat(index)}etcd.log`, {}],
])('reads all logs of an archive %s', async (_, nameOf, others) => {
  const logs = Object.fromEntries(ETCD.map(({ text }, index) => [nameOf(index + 1), text]));
  const { summary, coverage } = await call({ paths: [write({ 'b.tar': tarOf({ ...logs, ...others }) })] });
  expect(coverage.sources).toHaveLength(3);
  expect(summary).toContain('the leader, died');
  expect(summary).not.toMatch(/Not analyzed|skipped/);
});

test('names the compression method of a zip member that it cannot read', async () => {
  const zip = zipOf({ 'n1.log': 'x' });
  zip.writeUInt16LE(12, zip.indexOf('PK\u0001\u0002') + 10);
  await expect(call({ paths: [write({ 'b.zip': zip })] })).rejects.toThrow('a zip member compressed with bzip2');
});

/** Tests the summary and the outages on the logs of real clusters. */
import { readdirSync, readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { loadLogs } from '../../bench/outages/recordings.ts';
import { createLogFolders } from './testdata/log-folders.ts';

const { write, call, remove } = createLogFolders();
afterAll(remove);

function pasted(incident: string): { node: string; text: string }[] {
  const folder = `${import.meta.dirname}/testdata/incidents/${incident}`;
  return readdirSync(folder).map((file) => ({
    node: file.replace('.log', ''),
    text: readFileSync(`${folder}/${file}`, 'utf8'),
  }));
}

test('three partitions in quick succession stay apart, and each rejoin is an outage', async () => {
  const {
    summary,
    outages = [],
    timeline,
    findings,
    page_html,
  } = await call({ logs: pasted('etcd-three-rejoins'), include: ['page_html'] });
  expect(summary).toMatch(
    /^Writes stopped at least 3 times, first at [^,]* UTC, for about 8.3 s in all\. n1 caused 2 [^.]*rejoining\. .*higher term.*\. Enable --pre-vote/,
  );
  expect(outages.map(({ node, trigger }) => `${node} ${trigger}`)).toEqual(['n2 rejoin', 'n1 rejoin', 'n1 rejoin']);
  expect(outages[0]?.evidence.map(({ excerpt }) => excerpt).join()).toMatch(/MsgAppResp.*became leader/);
  expect(timeline.flatMap((entry) => /(n\d) was partitioned.* for 6/.exec(entry)?.[1] ?? [])).toEqual([
    'n2',
    'n1',
    'n1',
  ]);
  expect(findings[0]?.recovery.join()).not.toMatch(/minority/);
  expect(page_html).toContain('3.7 s');
});

test('a long log keeps all of its outages', async () => {
  const minute = (round: number): string => `T${10 + Math.floor(round / 60)}:${String(round % 60).padStart(2, '0')}:`;
  const repeated = (text: string, round: number): string =>
    text.replaceAll('T08:19:', minute(round)).replaceAll(/(?<=term:? )\d+/g, (term) => `${Number(term) + 30 * round}`);
  const logs = pasted('etcd-three-rejoins').map(({ node, text }) => ({
    node,
    text: Array.from({ length: 70 }, (_, round) => repeated(text, round)).join(''),
  }));
  expect((await call({ logs })).summary).toMatch(
    /^Writes stopped at least 210 times.*n1 caused 140 of these outages by rejoining/,
  );
});

test('a detailed result that exceeds the size limit keeps its outages', async () => {
  const request = { paths: [write(loadLogs('set1', 'etcd-faults'))], response_format: 'detailed' };
  const { outages, next_steps: steps } = await call(request, { form: 'limited' });
  expect(steps[0]).toMatch(/^Shortened/);
  expect(outages).toHaveLength(21);
});

test('a brief answer to pasted text quotes the line that states why a start failed', async () => {
  const { summary } = await call({ logs: pasted('postgresql-failed-start'), response_format: 'brief' });
  expect(summary).toMatch(/FATAL: using recovery command file "recovery.conf" is not supported" \(db:5\)/);
});

test.each([
  ['valkey-empty-1', /restarted without its data[^.]*\. Acknowledged writes are probably lost\. .*Restore a backup/],
  ['valkey-min-replicas', /partitioned\. [^.]*may be lost\. .*Replay/],
  ['kafka-faults', /^Writes stopped at least \d+ times.*acks=all/],
  ['valkey-healthy', /^The members of the cluster logged no failure/],
])('the brief answer for %s has the cause and the remedy, in 4 KB', async (id, expected) => {
  const result = await call({ paths: [write(loadLogs('set1', id))], response_format: 'brief' });
  expect(result.summary).toMatch(expected);
  expect(result.findings.map(({ mode }) => mode)).not.toContain('configuration_mistake');
  expect(Buffer.byteLength(JSON.stringify(result))).toBeLessThan(4096);
});

test.each([
  ['[WARN] storage.raft: failed to contact quorum of nodes, stepping down', /stepped down.*a majority/],
  ['[ERROR] raft: peer has newer term, stopping replication: peer="{Voter b 10.0.0.2:8300}"', /moved to a higher term/],
  ['* +reboot master main 10.0.0.2 6379', /master restart.*reloaded all its data/],
  ['INFO: demoting self because DCS is not accessible and I was a leader', /gave up leadership.*coordination store/],
])('a single line gets its meaning: %s', async (line, expected) => {
  const { findings, digest } = await call({
    logs: [{ text: `2026-05-04T06:00:00Z ${line}` }],
    response_format: 'brief',
  });
  expect(JSON.stringify([findings, digest])).toMatch(expected);
});

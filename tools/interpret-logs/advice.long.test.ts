import { expect, test } from 'vitest';
import { LOG_FORMATS } from '../../src/catalog/products/log-formats.ts';
import type { RecoveryReport } from '../plan-recovery/schema.ts';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { LogReport } from './schema.ts';
import { sampleMessage } from './testdata/sample-message.ts';

const { resultOf } = toolCaller<LogReport>('interpret_logs');

const rejected = (error: string): string =>
  JSON.stringify({
    level: 'warn',
    ts: '2026-04-02T09:00:00.000Z',
    msg: 'rejected connection on client endpoint',
    'remote-addr': '10.2.0.4:50112',
    error: `tls: failed to verify certificate: x509: ${error}`,
  });

const REPLICA_BUFFER =
  '8:M 02 Apr 2026 09:00:00.000 # Client id=41 addr=10.2.0.5:39022 laddr=10.2.0.4:6379 fd=9 name= age=61 idle=61 flags=S db=0 sub=0 psub=0 ssub=0 multi=-1 qbuf=0 qbuf-free=0 argv-mem=0 multi-mem=0 rbs=1024 rbp=0 obl=0 oll=13100 omem=268602400 tot-mem=268604200 events=r cmd=psync user=default redir=-1 resp=2 scheduled to be closed ASAP for overcoming of output buffer limits.';

test.each([
  ['client-output-buffer-limit', 'overcoming of output buffer limits', REPLICA_BUFFER],
  ['clientAuth', 'incompatible key usage', rejected('certificate specifies an incompatible key usage')],
  ['--trusted-ca-file', 'unknown authority', rejected('certificate signed by unknown authority')],
  ['--quota-backend-bytes', 'NOSPACE', '2026-04-02 09:00:00.000000 W | etcdserver: alarm NOSPACE raised by peer 4f1c'],
  [
    'wal_keep_size',
    'already been removed',
    '2026-04-02 09:00:00.000 UTC [7] ERROR:  requested WAL segment 00000001000000000000002A has already been removed',
  ],
])('a brief answer names %s and quotes its proof', async (setting, proof, text) => {
  const { summary, findings } = await resultOf({ logs: [{ text }], response_format: 'brief' });
  expect(summary).toContain(setting);
  expect(findings[0]?.evidence[0]?.excerpt).toContain(proof);
});

test('the answer to a message names its setting, and suggests only a runbook that has commands', async () => {
  const problems: string[] = [];
  let runbooks = 0;
  for (const { id, rows } of LOG_FORMATS)
    for (const [, pattern, { setting, explanation } = {}] of rows) {
      if (setting === undefined && explanation === undefined) continue;
      const text = `2026-04-02T09:00:00.000Z WARN ${sampleMessage(pattern, explanation?.mode)}`;
      const report = await resultOf({ logs: [{ text }] });
      const isOpen = (report.findings[0]?.certainty ?? 'possible') === 'possible';
      const named = isOpen ? JSON.stringify([report.findings, report.digest]) : report.summary;
      if (!named.includes(setting ?? '') || JSON.stringify(report).includes("product's manual"))
        problems.push(`${pattern}: ${report.summary}`);
      const { system, scenario } = report.next_calls?.[0]?.arguments ?? {};
      if (scenario === undefined) continue;
      runbooks++;
      const plan = await toolCaller<RecoveryReport>('plan_recovery').resultOf({ system, scenario });
      if (plan.steps.length === 0) problems.push(`${id} ${JSON.stringify(scenario)}: ${plan.summary}`);
    }
  expect(problems).toEqual([]);
  expect(runbooks).toBeGreaterThan(0);
});

test('a numeric node name does not read as a count', async () => {
  const text = '[ERROR] could not write to file "pg_wal/xlogtemp.1": No space left on device';
  const { summary } = await resultOf({ logs: [{ node: '3', text }] });
  expect(summary).toMatch(/^Node 3 ran out of disk space/);
});

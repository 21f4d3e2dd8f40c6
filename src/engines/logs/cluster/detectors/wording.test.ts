/** A finding must not claim more about a node than the cited lines show. */

import { expect, test } from 'vitest';
import { diagnose } from '../../report/report.ts';
import { assembleTestIncident, readTestLog } from '../../testdata/all-formats.ts';

function findingsIn(...lines: readonly string[]) {
  const incident = assembleTestIncident([readTestLog({ name: 'n1', text: [lines.join('\n')] }, 0)]);
  return diagnose(incident).findings;
}

test('attributes replication lag to the replica, not to the master that logs it', () => {
  const [first] = findingsIn(
    '1:M 22 Nov 2026 10:28:31.000 # Client id=4 addr=10.0.0.7:41000 fd=9 flags=S db=0 scheduled to be closed ASAP for overcoming of output buffer limits.',
  );
  expect(first).toMatchObject({
    mode: 'replication_lag',
    cause: expect.stringMatching(/^10\.0\.0\.7 overflowed its output buffer/),
  });
});

test.each([
  ['Redis 2.6', 'addr=10.0.0.7:41000 fd=9 name='],
  ['Redis 7', 'id=4 addr=10.0.0.7:41000 laddr=10.0.0.1:6379 fd=9 name='],
])('names the replica that exceeded its output buffer in the client fields of %s', (_, fields) => {
  const [first] = findingsIn(
    `[812] 22 Nov 10:28:31.000 # Client ${fields} flags=S db=0 cmd=sync scheduled to be closed ASAP for overcoming of output buffer limits.`,
  );
  expect(first).toMatchObject({
    mode: 'replication_lag',
    cause: expect.stringMatching(/^10\.0\.0\.7 overflowed its output buffer/),
  });
});

test('a node that became unreachable for an unknown reason is no finding', () => {
  expect(findingsIn('1:M 22 Nov 2026 10:28:31.000 # Connection with replica 10.0.0.7:6379 lost.')).toEqual([]);
});

test('cites the exception line together with the error that it explains', () => {
  const [first] = findingsIn(
    '[2026-11-22 10:28:31,000] WARN Cannot open channel to 2 at election address zk2:3888 (org.apache.zookeeper.server.quorum.QuorumCnxManager)',
    'java.net.UnknownHostException: zk2',
  );
  expect(first).toMatchObject({ mode: 'dns_failure', evidence: [{ line: 1 }, { line: 2 }] });
});

test('an uneventful log in an unknown format has no finding', () => {
  expect(findingsIn('2026-11-22 10:00:00 INFO a cart passed', '2026-11-22 10:00:09 INFO a cart passed')).toEqual([]);
});

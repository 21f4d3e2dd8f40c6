import { expect, test } from 'vitest';
import { emptyLineHead, messageOf, readHeadOf } from './line-head.ts';

/** Returns the writer, the innermost timestamp in ISO format, and the message. */
function read(line: string): readonly [writer: string, time: string, message: string] {
  const head = emptyLineHead();
  readHeadOf(line, head);
  const timestamp = head.hasTimestamp ? head.timestamp : head.hasCollectorTime ? head.collectorTime : undefined;
  const time = timestamp === undefined ? '' : new Date(timestamp.ms).toISOString();
  return [head.writer, time, messageOf(head)];
}

test.each([
  ['a plain line', '2026-11-22 10:21:09.358 I | raft: hello', ['', '2026-11-22T10:21:09.358Z', 'I | raft: hello']],
  ['a number first', '[21895] 2026/11/22 10:46:54.737365 [INF] hello', ['', '2026-11-22T10:46:54.737Z', '[INF] hello']],
  ['Redis', '22119:X 22 Nov 2026 10:29:14.500 # +sdown', ['', '2026-11-22T10:29:14.500Z', '# +sdown']],
  ['brackets', '[2026/03/28 21:10:44.902 +00:00] [INFO] ["hi"]', ['', '2026-03-28T21:10:44.902Z', '[INFO] ["hi"]']],
  [
    'journald around capnslog',
    'Nov 22 10:21:10 db-a etcd[123]: 2026-11-22 10:21:09.358000 W | wal: slow',
    ['db-a', '2026-11-22T10:21:09.358Z', 'W | wal: slow'],
  ],
  [
    'journald around a raft line',
    'Nov 22 10:21:10 db-a etcd[123]: raft2026/11/22 10:21:09 INFO: hello',
    ['db-a', '2026-11-22T10:21:09.000Z', 'INFO: hello'],
  ],
  [
    'syslog with a year',
    '2026-11-22T10:21:10.5+00:00 db-a etcd[12]: hello',
    ['db-a', '2026-11-22T10:21:10.500Z', 'hello'],
  ],
  [
    'RFC 5424 syslog',
    '<165>1 2026-11-22T10:21:10.003Z db-a etcd 812 ID47 [a@1 b="c"] hello',
    ['db-a', '2026-11-22T10:21:10.003Z', 'hello'],
  ],
  [
    'kubectl with timestamps and prefix',
    '[pod/etcd-0/etcd] 2026-11-22T10:21:10.123456789Z 2026-11-22 10:21:09.358000 I | hello',
    ['pod/etcd-0/etcd', '2026-11-22T10:21:09.358Z', 'I | hello'],
  ],
  [
    'a level, which is not a host',
    'Nov 22 10:21:10 INFO main: hello',
    ['', '1972-11-22T10:21:10.000Z', 'INFO main: hello'],
  ],
  ['a host in capitals', 'Nov 22 10:21:10 INFO-1 main: hello', ['INFO-1', '1972-11-22T10:21:10.000Z', 'hello']],
  [
    'a time in a line without a timestamp',
    'no reply from osd.3 since back 2026-11-22 10:21:09.358 front',
    ['', '', 'no reply from osd.3 since back 2026-11-22 10:21:09.358 front'],
  ],
  [
    'progress output first',
    'waiting for server to start....2026-11-22 10:21:09.358 hello',
    ['', '2026-11-22T10:21:09.358Z', 'hello'],
  ],
  ['docker compose', 'etcd-1  | 2026-11-22 10:21:09.358 hello', ['etcd-1', '2026-11-22T10:21:09.358Z', 'hello']],
  [
    'a container runtime',
    '2026-11-22T10:21:10.123456789+00:00 stderr F 2026-11-22 10:21:09.358 hello',
    ['', '2026-11-22T10:21:09.358Z', 'hello'],
  ],
  [
    'a second timestamp after an unknown time zone',
    '2021-12-06 22:10:02.331 ICT[1] 2021/12/06 15:10:02.331002 [WRN] hello',
    ['', '2021-12-06T15:10:02.331Z', '[WRN] hello'],
  ],
  [
    "a local time, in the zone that the collector's time shows",
    '2026-11-22T10:21:10.123456789Z 2026-11-22 15:51:09.358 hello',
    ['', '2026-11-22T10:21:09.358Z', 'hello'],
  ],
  [
    'ANSI colors',
    '\u001b[32m2026-11-22 10:21:09.358\u001b[0m \u001b[1mhello\u001b[0m',
    ['', '2026-11-22T10:21:09.358Z', 'hello'],
  ],
  [
    'a date in the message',
    '2026-11-22 10:21:09.358 backup of 2025-01-02 03:04:05 done',
    ['', '2026-11-22T10:21:09.358Z', 'backup of 2025-01-02 03:04:05 done'],
  ],
  [
    'a trailing timestamp',
    'WSREP_SST: [INFO] Streaming (20261122 10:35:16.874)',
    ['', '', 'WSREP_SST: [INFO] Streaming (20261122 10:35:16.874)'],
  ],
  ['JSON', '{"ts":"2026-11-22T10:21:09.358Z","msg":"a"}', ['', '', '{"ts":"2026-11-22T10:21:09.358Z","msg":"a"}']],
  [
    'no timestamp',
    '\tat java.base/java.net.Socket.connect(Socket.java:609)',
    ['', '', '\tat java.base/java.net.Socket.connect(Socket.java:609)'],
  ],
  ['an empty line', '', ['', '', '']],
])('%s', (_, line, expected) => {
  expect(read(line)).toEqual(expected);
});

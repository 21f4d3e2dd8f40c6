/** Pauses that follow from a missing periodic message, and unknown messages that sound like a cause. */

import { expect, test } from 'vitest';
import { TICK } from '../../src/engines/protocols/zab/zab-state.ts';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { LogReport } from './schema.ts';

const at = (second: number, message: string): string =>
  `${new Date(Date.UTC(2026, 1, 3, 8, 0, second)).toISOString()} ${message}`;
const every = (period: number, from: number, until: number, message: string): string[] =>
  Array.from({ length: (until - from) / period + 1 }, (_, index) => at(from + index * period, message));
const interpret = (logs: Record<string, string[]>) =>
  toolCaller<LogReport>('interpret_logs').resultOf({
    logs: Object.entries(logs).map(([node, lines]) => ({ node, text: lines.join('\n') })),
  });

const leads = (node: string): string => `INFO: no action. I am (${node}), the leader with the lock`;
const follows = (node: string, leader: string): string =>
  `INFO: no action. I am (${node}), a secondary, and following a leader (${leader})`;
const a = [
  ...every(5, 0, 60, leads('a')),
  at(110, 'INFO: Lock owner: a; I am a'),
  at(110, 'ERROR: failed to update leader lock'),
  at(111, 'INFO: demoted self because failed to update leader lock in DCS'),
  ...every(5, 115, 140, follows('a', 'b')),
];
const b = [
  ...every(5, 2, 87, follows('b', 'a')),
  at(91, 'INFO: promoted self to leader by acquiring session lock'),
  ...every(5, 92, 142, leads('b')),
];

test.each([{ a }, { a, b }])(
  'a frozen leader is a pause between its missed line and its last line (%#)',
  async (logs) => {
    const { findings, leaders } = await interpret(logs);
    expect(findings[0]).toMatchObject({ mode: 'process_pause', nodes: ['a'] });
    expect(findings[0]?.root_cause).toContain('to 50.0 s');
    expect(leaders).toHaveLength(2);
  },
);

test.each([
  [9, 3],
  [3, 9],
])('a stalled disk of etcd is the cause of outages of %i and %i s, an hour apart', async (...lengths) => {
  const { findings, outages } = await interpret({
    etcd: [100, 3_700].map((start) => at(start, 'W | wal: sync duration of 2.870605s, expected less than 1s')),
    a: lengths.flatMap((length, hour) => {
      const start = 102 + 3_600 * hour;
      return [
        at(start - 5, leads('a')),
        at(start, 'ERROR: Error communicating with DCS'),
        at(start, 'INFO: demoting self because DCS is not accessible and I was a leader'),
        at(start + length, leads('a')),
      ];
    }),
  });
  expect(outages).toHaveLength(2);
  expect(findings[0]).toMatchObject({ mode: 'disk_stall', nodes: ['etcd'] });
});

test.each([
  'WARN Clock skew of 4200 ms against member 7',
  'WARN event loop stalled for 9100 ms',
  'WARN journal: slow fsync, 6400 ms',
  'ERROR replication link: authentication with member 7 failed',
])('the unknown message "%s" is quoted, and its words name no cause', async (line) => {
  const { findings, summary } = await interpret({
    n1: [...every(10, 0, 30, TICK), at(35, line), ...every(10, 40, 90, TICK)],
  });
  expect(findings.map((finding) => finding.mode)).toEqual([]);
  expect(summary).toContain(line);
});

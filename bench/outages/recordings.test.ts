/** The committed recordings are complete, and the probe agrees with the servers' own logs. */
import { expect, test } from 'vitest';
import { drillsOf } from './drills.ts';
import { loadLogs, loadRecordings, RECORDING_SETS } from './recordings.ts';

test.each(RECORDING_SETS)('%s has the runs and faults of its drills', (set) => {
  const recordings = Object.fromEntries(loadRecordings(set).map((recording) => [recording.id, recording]));
  for (const { id, settings, seed, faults } of drillsOf(set))
    expect(recordings[id], id).toMatchObject({
      settings,
      seed,
      faults: faults.map(({ kind, role }) => ({ kind, role })),
    });
});

test.each([
  ['etcd-pre-vote', 'became leader at term'],
  ['zookeeper-faults', 'leading - broadcast'],
  ['valkey-faults', 'MODE enabled'],
  ['mongodb-w1', 'Transition to primary complete'],
  ['patroni-async', 'ready to accept connections'],
  ['kafka-acks1', 'Leader test-0 with topic id'],
])('in %s, a failover ends within 0.5 s of the line "%s"', (id, message) => {
  const logs = loadLogs('set1', id);
  const { faults = [] } = loadRecordings('set1').find((recording) => recording.id === id) ?? {};
  const isolations = faults.filter(({ kind, role }) => kind === 'partition' && role === 'leader');
  expect(isolations).toHaveLength(3);
  for (const { outages } of isolations) {
    const { started_at = '', length_s = 0, leader_after } = outages[0] ?? {};
    const log = logs[`${leader_after}.log`] ?? logs[`${leader_after}/valkey.log`] ?? '';
    const times = log.split('\n').flatMap((line) => (line.includes(message) ? secondOfDay(line) : []));
    expect(times).toContainEqual(expect.closeTo(secondOfDay(started_at) + length_s, 0));
  }
});

function secondOfDay(text: string): number {
  return Date.parse(`1970-01-01T${/\d\d:\d\d:\d\d[.,]\d{3}/.exec(text)?.[0].replace(',', '.')}Z`) / 1_000;
}

import { expect, test } from 'vitest';
import { RequestActivity } from './request-activity.ts';
import { type Access, Sharing } from './sharing.ts';

test.each<[Access, string | undefined, boolean]>([
  ['write', 'web-1', false],
  ['read', 'web-1', false],
  ['write', 'web-2', false],
  ['read', 'web-2', true],
  ['examine', undefined, false],
  ['read', undefined, true],
])('the backup of a timer of web-1, with a %s by the timer of %s, is shared: %s', (access, timerOf, isShared) => {
  const sharing = new Sharing();
  sharing.add('/data/backup', 'A', 'write', 'web-1');
  sharing.add('/data/backup', 'B', access, timerOf);
  expect(sharing.sharedFiles()).toHaveLength(Number(isShared));
});

test('a request that sleeps, the work after its response and a worker are no timers', () => {
  const requests = new RequestActivity();
  const runsTimerAfter = (ms: number, process = 'web'): boolean => {
    requests.onJump(ms);
    return requests.runsTimer(process);
  };
  requests.servers.add('web');
  const respond = requests.onRequest();
  expect(runsTimerAfter(90_000)).toBe(false);
  respond();
  expect([runsTimerAfter(1_000), runsTimerAfter(90_000), runsTimerAfter(0, 'worker')]).toEqual([false, true, false]);
});

import { execFileSync, spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { Activity } from './activity.ts';

/** Its threads make the parent's wait(2) slow, and its loop lets the monitor discover them. */
const CHILD = `#include <pthread.h>
#include <unistd.h>
void *rest(void *unused) { pause(); return unused; }
int main(void) {
  pthread_t thread;
  for (int count = 0; count < 8; count++) pthread_create(&thread, 0, rest, 0);
  for (volatile int count = 0; count < 2000000; count++);
}`;

test('a shell is not idle while it reaps its child', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-activity-'));
  const activity = new Activity(60_000);
  onTestFinished(() => {
    activity.close();
    rmSync(folder, { recursive: true });
  });
  execFileSync('cc', ['-x', 'c', '-', '-pthread', '-o', 'child'], { cwd: folder, input: CHILD });
  for (let run = 0; run < 300; run++) {
    const shell = spawn('sh', ['-c', './child; :'], { cwd: folder, detached: true, stdio: 'ignore' });
    shell.on('exit', () => activity.monitor.onExit(shell.pid!));
    activity.monitor.add(shell.pid!, 'A');
    await activity.idle(['A']);
    expect(shell.exitCode).toBe(0);
  }
});

test('work that begins during a scan delays idleness', async () => {
  const activity = new Activity(10_000);
  let isDone = false;
  const idle = activity.idle();
  activity.track(
    new Promise((resolve) => setTimeout(resolve, 100)).then(() => {
      isDone = true;
    }),
  );
  await idle;
  expect(isDone).toBe(true);
});

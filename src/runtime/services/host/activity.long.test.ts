import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { Activity } from './activity.ts';
import { existsInProc, sleepSync } from './proc-files.ts';

/** Its threads make the parent's wait(2) slow, and its loop lets the monitor discover them. */
const THREADED_CHILD = `#include <pthread.h>
#include <unistd.h>
void *rest(void *unused) { pause(); return unused; }
int main(void) {
  pthread_t thread;
  for (int count = 0; count < 8; count++) pthread_create(&thread, 0, rest, 0);
  for (volatile int count = 0; count < 2000000; count++);
}`;

/** The parent's wait(2) frees these entries of /proc after the child has vanished. */
const SLOWLY_REAPED_CHILD = `#include <stdio.h>
#include <unistd.h>
int main(void) {
  char path[64];
  for (int count = 0; count < 10000; count++) {
    sprintf(path, "/proc/self/fdinfo/%d", dup(0));
    access(path, F_OK);
  }
  printf("%d", getpid());
}`;

function prepareShell(source: string) {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-activity-'));
  const activity = new Activity(60_000);
  onTestFinished(() => {
    activity.close();
    rmSync(folder, { recursive: true });
  });
  execFileSync('cc', ['-x', 'c', '-', '-pthread', '-o', 'child'], { cwd: folder, input: source });
  const start = () => {
    const shell = spawn('sh', ['-c', './child; :'], { cwd: folder, detached: true });
    shell.on('exit', () => activity.monitor.onExit(shell.pid!));
    activity.monitor.add(shell.pid!, 'A');
    return shell;
  };
  return { activity, start };
}

test('a shell is not idle while it reaps its child', async () => {
  const { activity, start } = prepareShell(THREADED_CHILD);
  for (let run = 0; run < 300; run++) {
    const shell = start();
    await activity.idle(['A']);
    expect(shell.exitCode).toBe(0);
  }
});

test('a shell is not idle while it reaps a child that no scan has seen', async () => {
  const { activity, start } = prepareShell(SLOWLY_REAPED_CHILD);
  for (let run = 0; run < 30; run++) {
    const shell = start();
    const [child] = await once(shell.stdout, 'data');
    while (existsInProc(Number(child))) sleepSync(0.1);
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

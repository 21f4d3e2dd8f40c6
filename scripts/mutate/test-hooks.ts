/** The vitest setup file of a mutation run: activates the mutant, skips tests that were not requested, records coverage. */
import { readFileSync } from 'node:fs';
import { BroadcastChannel } from 'node:worker_threads';
import { afterAll, beforeEach } from 'vitest';
import type { RunRequest, TestEvent } from './test-run.ts';

const { limits, activeMutant } = JSON.parse(readFileSync(process.env.MUTATION_REQUEST ?? '', 'utf8')) as RunRequest;
const channel = new BroadcastChannel('mutation');
const send = (event: TestEvent): void => channel.postMessage(event);
const reached = new Set<string>();

function takeReached(): string[] {
  const ids = [...reached];
  reached.clear();
  return ids;
}

function recordCoverage(id: string): boolean {
  reached.add(id);
  return false;
}

Object.assign(globalThis, {
  isMutantActive: limits === undefined ? recordCoverage : (id: string) => id === activeMutant,
});

beforeEach(({ task, skip, onTestFinished }) => {
  const name = task.fullName;
  if (limits !== undefined && !(name in limits)) skip();
  const reachedBefore = takeReached();
  const start = process.cpuUsage();
  send({ started: name });
  onTestFinished(() => {
    const { user, system } = process.cpuUsage(start);
    const cpuSeconds = (user + system) / 1e6;
    send({ finished: { name, file: task.file.name, cpuSeconds, reached: takeReached(), reachedBefore } });
  });
});

afterAll(() => channel.close());

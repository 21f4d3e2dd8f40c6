/** Opens a real testbed with the actors A and B and the stub `api`, for tests of the host. */
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { assert, onTestFinished } from 'vitest';
import type { RoundTrip } from '../../../../kernel/services/statement.ts';
import type { Testbed, TestbedSpec } from '../../../../kernel/services/testbed.ts';
import { createPrograms } from '../../../programs/programs.ts';
import { STORES, type StoreName } from '../../stores/catalog.ts';

export async function openTestbed(
  files: Readonly<Record<string, string>>,
  storeNames: readonly StoreName[] = [],
  env: TestbedSpec['env'] = {},
): Promise<Testbed> {
  const directory = realpathSync(mkdtempSync(join(tmpdir(), 'quorate-host-')));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), text);
  }
  const programs = createPrograms({ directory, isConfined: false, path: process.env.PATH ?? '' });
  const stores = Object.fromEntries(storeNames.map((name) => [name, { ...STORES[name], isExposed: true }]));
  const spec = { directory, actors: ['A', 'B'], commands: [], env, stores, stubs: { api: {} }, timeoutMs: 500_000 };
  assert(programs.testbeds);
  const testbeds = await programs.testbeds.openTestbeds(spec);
  onTestFinished(() => {
    testbeds.close();
    programs.close();
    rmSync(directory, { recursive: true });
  });
  const testbed = await testbeds.open();
  await testbed.recreate();
  return testbed;
}

/** Delivers every round trip and stops at each deadline, until `isDone` or until nothing is left to do. */
export async function runUntil(testbed: Testbed, isDone: () => boolean): Promise<RoundTrip[]> {
  const trips: RoundTrip[] = [];
  await testbed.settle();
  while (!isDone()) {
    const [trip] = testbed.held();
    const nextMs = Math.min(...testbed.timers().map(({ remainingMs }) => remainingMs));
    if (trip !== undefined) {
      trips.push(trip);
      trip.release('deliver', () => {});
      await testbed.settle();
    } else if (nextMs === Infinity) break;
    else await testbed.advance(nextMs, []);
  }
  return trips;
}

/** Runs a command as the actor A. */
export function runToExit(testbed: Testbed, command: string): Promise<RoundTrip[]> {
  let hasExited = false;
  testbed.start('A', command, () => {
    hasExited = true;
  });
  return runUntil(testbed, () => hasExited);
}

export function outputOf(testbed: Testbed): string[] {
  return testbed.log().map(({ text }) => text);
}

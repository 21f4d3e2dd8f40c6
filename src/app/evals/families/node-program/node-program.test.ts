/**
 * The key of these questions rests on two claims: the right program keeps its promises under every fault, and each mistake
 * shows under a fault that is named for it, and under no other.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { trySimulated } from '../../../../../tools/test-implementation/testdata/try-simulated.ts';
import type { NodeProgram } from '../../../../engines/harness/testdata/simulated-programs.ts';
import { withWrittenDisk } from '../../testdata/simulated-trials.ts';
import { FAULTS, type Fault, MISTAKES, type MistakeName, SERVICES, type Service } from './mistakes.ts';
import { trialOf } from './node-program.ts';
import { programText } from './program-text.ts';

const directory = mkdtempSync(join(tmpdir(), 'quorate-node-program-'));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

/** The faults under which the program breaks the promise. */
async function breaking(service: Service, mistake?: MistakeName): Promise<Fault[]> {
  const path = join(directory, `${mistake ?? 'right'}.mjs`);
  writeFileSync(path, programText(SERVICES, mistake));
  const { createNode } = (await import(pathToFileURL(path).href)) as { readonly createNode: NodeProgram };
  const found: Fault[] = [];
  for (const fault of FAULTS) {
    for (const seed of [1, 2, 3]) {
      const { input } = trialOf(service, fault);
      const { verdict } = await trySimulated(
        { ...input, program: ['node'], seed },
        { node: withWrittenDisk(createNode) },
      );
      if (verdict !== 'holds') found.push(fault);
    }
  }
  return found;
}

test.each(SERVICES)(
  'the right program keeps the promise of %s',
  async (service) => {
    expect(await breaking(service)).toEqual([]);
  },
  60_000,
);

test.each(Object.entries(MISTAKES))(
  '%s shows under its faults alone',
  async (name, { service, faults }) => {
    const found = await breaking(service, name as MistakeName);
    expect(found.length).toBeGreaterThan(0);
    expect(faults).toEqual(expect.arrayContaining(found));
  },
  60_000,
);

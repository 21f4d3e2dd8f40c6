/**
 * The answer key relies on two claims: the correct program keeps its guarantees under every fault, and each seeded bug
 * shows up under at least one of its listed faults and under no other.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { runSimulated } from '../../../../../tools/test-implementation/testdata/run-simulated.ts';
import type { NodeProgram } from '../../../../engines/harness/testdata/simulated-programs.ts';
import { testCallFor } from './node-program.ts';
import { programText } from './program-text.ts';
import { FAULTS, type Fault, SEEDED_BUGS, SERVICES, type SeededBugName, type Service } from './seeded-bugs.ts';

const directory = mkdtempSync(join(tmpdir(), 'quorate-node-program-'));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

/** The faults under which the program violates the service's guarantee. */
async function violatingFaults(service: Service, bug?: SeededBugName): Promise<Fault[]> {
  const path = join(directory, `${bug ?? 'right'}.mjs`);
  writeFileSync(path, programText(SERVICES, bug));
  const { createNode } = (await import(pathToFileURL(path).href)) as { readonly createNode: NodeProgram };
  const violating: Fault[] = [];
  for (const fault of FAULTS) {
    for (const seed of [1, 2, 3]) {
      const { input } = testCallFor(service, fault, {
        seconds: service === 'broadcast' && fault === 'restart' ? 6 : 4,
      });
      const { verdict } = await runSimulated(
        { ...input, program: ['node'], seed },
        { node: withSerializedDisk(createNode) },
      );
      if (verdict !== 'holds') violating.push(fault);
    }
  }
  return violating;
}

test.each(SERVICES)('the correct program keeps the %s guarantee under every fault', async (service) => {
  expect(await violatingFaults(service)).toEqual([]);
});

test.each(Object.entries(SEEDED_BUGS))(
  '%s shows up only under its listed faults',
  async (name, { service, faults }) => {
    const violating = await violatingFaults(service, name as SeededBugName);
    expect(violating.length).toBeGreaterThan(0);
    expect(faults).toEqual(expect.arrayContaining(violating));
  },
);

/** Serializes the disk, so that unsaved changes to the state object are lost on restart. */
function withSerializedDisk(create: NodeProgram): NodeProgram {
  return ({ disk, ...environment }) =>
    create({
      ...environment,
      disk: {
        load: () => {
          const text = disk.load();
          return text === undefined ? undefined : JSON.parse(text as string);
        },
        save: (state) => disk.save(JSON.stringify(state)),
      },
    });
}

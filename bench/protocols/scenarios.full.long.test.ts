/** A scenario exposes each seeded bug in the clients' history, and the correct node passes it. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { simulate } from '../../tools/test-implementation/modes/simulated/testdata/simulate.ts';
import { TUNING_BUGS } from './bugs.ts';
import { HELD_OUT_BUGS } from './held-out-bugs.ts';
import { PROTOCOLS, type ProtocolBug, writeNode } from './protocols.ts';

/** The seed decides the election timeouts, and which writes a power loss destroys. */
const SEEDS = 4;

const root = mkdtempSync(join(tmpdir(), 'quorate-protocols-'));
afterAll(() => rmSync(root, { recursive: true }));

describe.each(PROTOCOLS)('$name', ({ name: protocol }) => {
  const run = (scenario: unknown, bug?: ProtocolBug): ReturnType<typeof simulate> => {
    const folder = mkdtempSync(join(root, 'node-'));
    writeNode(folder, protocol, bug);
    return simulate(`import ${JSON.stringify(join(folder, 'node.mjs'))};`, { scenario, schedules: SEEDS });
  };

  it.each([
    ...TUNING_BUGS[protocol].map((bug) => ({ bug, folder: 'scenarios' })),
    ...HELD_OUT_BUGS[protocol].map((bug) => ({ bug, folder: 'scenarios/held-out' })),
  ])('$bug.name fails its scenario, and the correct node passes it', async ({ bug, folder }) => {
    const scenario: unknown = parse(
      readFileSync(new URL(`${folder}/${protocol}/${bug.name}.yaml`, import.meta.url), 'utf8'),
    );
    const buggy = await run(scenario, bug);
    expect(buggy.findings?.map(({ kind }) => kind) ?? [], buggy.summary).toContain('history-violated');
    const correct = await run(scenario);
    expect(correct.verdict, correct.summary).toBe('holds');
  });
});

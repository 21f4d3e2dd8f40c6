import { describe, expect, it } from 'vitest';
import { defaultSettings, type SettingValue } from '../../protocols/settings.ts';
import type { TransitionSystem } from '../transition-system.ts';
import { incrementLockModel } from './increment-lock.ts';
import { exploreFully } from './testdata/explore-fully.ts';
import { referenceSearch, stateAfter } from './testdata/reference-search.ts';

function build(settings: Record<string, SettingValue>): TransitionSystem {
  return incrementLockModel.build({ ...defaultSettings(incrementLockModel.settings), ...settings });
}

describe('increments of a shared counter', () => {
  it("matches Stateright's 17 states with a lock, and satisfies its properties", () => {
    // Stateright 0.31.0, examples/increment_lock.rs with 2 threads: 17 unique, 17 generated.
    const findings = { unique: 17, generated: 17, violations: {} };
    expect(referenceSearch(build({}))).toMatchObject(findings);
    expect(exploreFully(build({}))).toMatchObject(findings);
  });

  it('matches the 13 states and 8 orbits that Stateright documents without a lock', () => {
    // The documentation in examples/increment.rs lists them all.
    expect(referenceSearch(build({ lock: false })).unique).toBe(13);
    expect(referenceSearch(build({ lock: false, symmetry: 'orbits' })).unique).toBe(8);
  });

  it('loses an update without a lock, in 4 steps', () => {
    expect(referenceSearch(build({ lock: false })).violations).toEqual({ fin: 4 });
    const system = build({ lock: false });
    const words = stateAfter(system, [
      'thread 2 reads the counter',
      'thread 1 reads the counter',
      'thread 2 writes the counter',
      'thread 1 writes the counter',
    ]);
    const [fin] = system.properties;
    expect(fin?.kind === 'always' && fin.describeViolation?.(words, 0)).toBe(
      '2 threads have written and the counter is 1',
    );
  });

  it('has one representative for all states that differ in the order of threads', () => {
    for (const lock of [true, false]) {
      const sorted = referenceSearch(build({ threads: 4, lock }), {
        keyOf: ({ counter, locked, threads }) => [
          counter,
          locked,
          (threads as unknown[]).map((each) => JSON.stringify(each)).sort(),
        ],
      });
      const { unique, generated, depth } = referenceSearch(build({ threads: 4, lock, symmetry: 'orbits' }));
      expect({ unique, generated, depth }).toEqual({
        unique: sorted.unique,
        generated: sorted.generated,
        depth: sorted.depth,
      });
    }
  });
});

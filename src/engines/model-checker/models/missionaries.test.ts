import { describe, expect, it } from 'vitest';
import { defaultSettings, type SettingValue } from '../../protocols/settings.ts';
import type { TransitionSystem } from '../transition-system.ts';
import { missionariesModel } from './missionaries.ts';
import { exploreFully } from './testdata/explore-fully.ts';
import { referenceSearch, stateAfter } from './testdata/reference-search.ts';

function build(settings: Record<string, SettingValue>): TransitionSystem {
  return missionariesModel.build({ ...defaultSettings(missionariesModel.settings), ...settings });
}

describe('missionaries and cannibals', () => {
  it("matches TLC's state counts and finds the 11-crossing solution", () => {
    // TLC on MissionariesAndCannibals.tla (tlaplus/Examples 32a32c7) without the invariant Solution: 64 distinct, 283
    // generated, depth 13.
    const findings = { unique: 64, generated: 283, depth: 13, violations: { 'not solved': 11 } };
    expect(referenceSearch(build({}))).toMatchObject(findings);
    expect(exploreFully(build({}))).toMatchObject(findings);
  });

  it('is unsolvable for four of each with two seats, but solvable with three seats', () => {
    // Classic result (Alcuin): two seats suffice for up to three couples, and three seats for up to five.
    expect(exploreFully(build({ missionaries: 4, cannibals: 4 })).violations).toEqual({});
    expect(exploreFully(build({ missionaries: 4, cannibals: 4, boat: 3 })).violations).toEqual({ 'not solved': 9 });
  });

  it('describes each crossing and the people on each bank', () => {
    const system = build({ missionaries: 1, cannibals: 1 });
    const words = stateAfter(system, [
      'the boat takes m1 and c1 to the west bank',
      'the boat takes m1 to the east bank',
    ]);
    expect(system.describeState(words, 0)).toEqual({ bank_of_boat: 'E', who_is_on_bank: { E: ['m1'], W: ['c1'] } });
  });
});

import { expect, it } from 'vitest';
import { defaultSettings, type SettingValue } from '../../protocols/settings.ts';
import type { TransitionSystem } from '../transition-system.ts';
import { linearEquationModel } from './linear-equation.ts';
import { exploreFully } from './testdata/explore-fully.ts';

function build(settings: Record<string, SettingValue>): TransitionSystem {
  return linearEquationModel.build({ ...defaultSettings(linearEquationModel.settings), ...settings });
}

it('has 65,536 states if the equation has no solution', () => {
  // Stateright 0.31.0, src/checker/bfs.rs and dfs.rs: 256 * 256 states for 2x + 4y = 7. The deepest state is 255 + 255
  // steps from the start.
  const findings = exploreFully(build({}));
  expect(findings).toMatchObject({ unique: 65_536, generated: 1 + 2 * 65_536, depth: 511, reached: new Set() });
});

it('finds a solution if one exists', () => {
  // The same tests solve 2x + 10y = 14.
  expect(exploreFully(build({ b: 10, c: 14 })).reached).toEqual(new Set(['solvable']));
});

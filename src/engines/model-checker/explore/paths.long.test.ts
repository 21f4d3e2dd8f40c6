/** Counterexamples from random walks and depth-first searches, before and after shrinking. */
import { describe, expect, it } from 'vitest';
import { stepBudget } from '../../../kernel/budget.ts';
import { defaultSettings, type SettingValue } from '../../protocols/settings.ts';
import { modelNamed } from '../models/catalog.ts';
import type { TransitionSystem } from '../transition-system.ts';
import { DEFAULT_EXPLORATION, Exploration } from './exploration.ts';
import type { Finding } from './explorer.ts';
import { pathOf } from './path.ts';
import { RandomWalk, type RandomWalkOptions } from './random-walk.ts';
import { shortenPath } from './shorten-path.ts';

const STEPS_MAX = 10_000_000;

function build(name: string, settings: Readonly<Record<string, SettingValue>>): TransitionSystem {
  const model = modelNamed(name);
  return model.build({ ...defaultSettings(model.settings), ...settings });
}

function runWalks(system: TransitionSystem, options: Partial<RandomWalkOptions>): RandomWalk {
  const defaults = { seed: 1, walks: 200, depthMax: 100, bytesMax: 1e9, continueAfterViolation: false };
  const walk = new RandomWalk(system, { ...defaults, ...options });
  expect(walk.run(stepBudget(STEPS_MAX))).toBe(true);
  return walk;
}

function textsOf(system: TransitionSystem, { actions }: Finding): readonly string[] {
  const path = pathOf(system, actions, false);
  return path.slice(1).map(({ action }, at) => system.describeAction(path[at]!.words, 0, action).text);
}

function endsInViolation(system: TransitionSystem, { property, actions }: Finding): boolean {
  const last = pathOf(system, actions, false).at(-1)!;
  const invariant = system.properties.find(({ name }) => name === property)!;
  return invariant.kind === 'always' && !invariant.holds(last.words, 0);
}

describe('random walks', () => {
  const system = (): TransitionSystem => build('two_phase_commit', { rms: 3, mistake: 'commit_on_majority' });

  it('are deterministic for a seed and differ between seeds', () => {
    const [one, same, other] = [7, 7, 8].map((seed) =>
      runWalks(system(), { seed, walks: 20, continueAfterViolation: true }),
    );
    expect(same!.statistics).toEqual(one!.statistics);
    expect(same!.findings).toEqual(one!.findings);
    expect(other!.statistics).not.toEqual(one!.statistics);
  });

  it('find a violation along a real path', () => {
    const walk = runWalks(system(), {});
    expect(walk.termination).toEqual({ kind: 'violated' });
    const [finding] = walk.findings;
    expect(finding).toMatchObject({ property: 'TCConsistent', isShortest: false });
    expect(endsInViolation(system(), finding!)).toBe(true);
  });

  it('report that unexplored paths remain', () => {
    const walk = runWalks(build('two_phase_commit', { rms: 3 }), { walks: 50 });
    expect(walk.termination).toEqual({
      kind: 'stopped',
      reason: 'stopped after 50 random walks, which do not cover all paths',
    });
    expect(walk.findings).toEqual([]);
    expect(walk.statistics.unique).toBeLessThanOrEqual(288);
  });

  it('respect the depth limit', () => {
    expect(runWalks(build('ping_pong', {}), { walks: 5, depthMax: 12 }).statistics.depth).toBeLessThanOrEqual(12);
  });
});

describe('a non-shortest counterexample', () => {
  const CASES = [
    { name: 'two_phase_commit', settings: { rms: 3, mistake: 'commit_on_majority' } },
    { name: 'static_raft', settings: { symmetry: 'none', max_term: 2, mistake: 'vote_without_log_check' } },
    { name: 'kafka_isr', settings: { variant: 'truncate_to_hw', replicas: 2 } },
  ] as const;

  it.each(CASES)('shrinks until no step can be removed: $name', ({ name, settings }) => {
    const system = build(name, settings);
    const options = { ...DEFAULT_EXPLORATION, order: 'depth_first', usesSymmetry: false } as const;
    const search = new Exploration(system, options);
    search.run(stepBudget(STEPS_MAX));
    const [long] = search.findings;
    const short = shortenPath(system, long!);
    expect(endsInViolation(system, short)).toBe(true);
    expect(short.actions.length).toBeLessThanOrEqual(long!.actions.length);
    expect(shortenPath(system, short)).toEqual(short);
    const breadth = new Exploration(system, { ...DEFAULT_EXPLORATION, usesSymmetry: false });
    breadth.run(stepBudget(STEPS_MAX));
    const shortest = breadth.findings[0]!;
    expect(short.actions.length).toBeGreaterThanOrEqual(shortest.actions.length);
    // A shortest path is returned unchanged.
    expect(shortenPath(system, shortest)).toBe(shortest);
  });

  it('shrinks to the relevant steps', () => {
    const system = build('two_phase_commit', { rms: 3, mistake: 'commit_on_majority' });
    const walk = runWalks(system, { seed: 3 });
    const texts = textsOf(system, shortenPath(system, walk.findings[0]!));
    expect(texts.map((text) => text.replace(/rm \d/, 'an rm')).toSorted()).toEqual([
      'an rm chooses to abort',
      'an rm prepares',
      'an rm prepares',
      'an rm receives Commit',
      'tm commits',
      'tm receives Prepared from an rm',
      'tm receives Prepared from an rm',
    ]);
  });
});

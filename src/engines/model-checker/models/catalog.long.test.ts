import { describe, expect, it } from 'vitest';
import { attempt } from '../../../kernel/failure.ts';
import { createPrng } from '../../../kernel/prng.ts';
import { defaultSettings, type SettingValues } from '../../protocols/settings.ts';
import { Successors } from '../successors.ts';
import type { TransitionSystem } from '../transition-system.ts';
import { MODELS, modelNamed } from './catalog.ts';
import type { ModelDefinition } from './model-definition.ts';

const STEPS = 60;

/** Each model with its defaults, and with each alternative option: symmetry, seeded bugs, networks. */
const VARIANTS = MODELS.flatMap((model) =>
  [{}, ...choicesOf(model)].map((overrides: SettingValues) => ({
    name: [model.name, ...Object.entries(overrides).flat()].join(' '),
    model,
    overrides,
  })),
);

function choicesOf({ settings }: ModelDefinition): readonly SettingValues[] {
  return settings.flatMap((setting) =>
    setting.kind === 'choice'
      ? setting.options.filter((option) => option !== setting.default).map((option) => ({ [setting.name]: option }))
      : [],
  );
}

describe('the reference models', () => {
  it('are found by name, and an unknown name lists the valid names', () => {
    for (const model of MODELS) expect(modelNamed(model.name)).toBe(model);
    expect(new Set(MODELS.map(({ name }) => name)).size).toBe(MODELS.length);
    const unknown = attempt(() => modelNamed('two-phase'));
    expect(unknown.ok ? '' : unknown.failure.expected).toContain('two_phase_commit');
  });

  it.each(VARIANTS)('satisfy the transition system contract: $name', ({ model, overrides }) => {
    const system = model.build({ ...defaultSettings(model.settings), ...overrides });
    const names = system.properties.map(({ name }) => name);
    expect(new Set(names).size).toBe(names.length);
    walk(system, (words, into) => {
      expectCodesAndTexts(system, words, into);
      expectOffsetIndependence(system, words, into);
      expectOneRepresentative(system, words);
    });
  });
});

/** Action codes are unique per state, and states and actions have valid descriptions. */
function expectCodesAndTexts(system: TransitionSystem, words: Int32Array, into: Successors): void {
  const codes = [...into.actions.subarray(0, into.count)];
  expect(new Set(codes).size).toBe(codes.length);
  const undescribed = codes.filter((code) => !/^\S.*\S$/.test(system.describeAction(words, 0, code).text));
  expect(undescribed).toEqual([]);
  const description = system.describeState(words, 0);
  expect(JSON.parse(JSON.stringify(description))).toEqual(description);
}

/** Successors depend only on the state, not on its offset in the array or on the buffer's capacity. */
function expectOffsetIndependence(system: TransitionSystem, words: Int32Array, into: Successors): void {
  const padded = new Int32Array(system.width + 3).fill(-1);
  padded.set(words, 3);
  const again = withCapacity(1000, system.width);
  system.expand(padded, 3, again);
  expect(rowsOf(again)).toEqual(rowsOf(into));
  expect(padded.subarray(3)).toEqual(words);
}

function withCapacity(count: number, width: number): Successors {
  const successors = new Successors(width);
  for (let index = 0; index < count; index++) {
    successors.copy(new Int32Array(width), 0);
    successors.keep(0);
  }
  successors.clear();
  return successors;
}

/** Canonicalization is idempotent, and a state and its representative have the same successor orbits. */
function expectOneRepresentative(system: TransitionSystem, words: Int32Array): void {
  if (system.canonicalize === undefined) return;
  const once = words.slice();
  system.canonicalize(once, 0);
  const twice = once.slice();
  system.canonicalize(twice, 0);
  expect(twice).toEqual(once);
  expect(representativesAfter(system, once)).toEqual(representativesAfter(system, words));
}

function representativesAfter(system: TransitionSystem, words: Int32Array): readonly string[] {
  const into = new Successors(system.width);
  system.expand(words, 0, into);
  const rows = rowsOf(into).map(({ words: row }) => {
    system.canonicalize?.(row, 0);
    return row.join(' ');
  });
  return rows.toSorted();
}

/** A random walk that restarts on a deadlock or when it leaves the boundary. */
function walk(system: TransitionSystem, visit: (words: Int32Array, into: Successors) => void): void {
  const rng = createPrng(42);
  let words: Int32Array | undefined;
  for (let step = 0; step < STEPS; step++) {
    const into = new Successors(system.width);
    if (words === undefined) system.initial(into);
    else {
      system.expand(words, 0, into);
      visit(words, into);
    }
    const row: Int32Array | undefined = into.count === 0 ? undefined : rowsOf(into)[rng.nextInt(into.count)]?.words;
    words = row !== undefined && system.isWithinBoundary?.(row, 0) === false ? undefined : row;
  }
}

function rowsOf({ width, words, actions, count }: Successors): { action: number; words: Int32Array }[] {
  return Array.from({ length: count }, (_, row) => ({
    action: actions[row] as number,
    words: words.slice(row * width, (row + 1) * width),
  }));
}

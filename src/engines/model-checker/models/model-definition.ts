/** A reference model: its settings, a builder for its transition system, and its seeded bugs. */
import type { SettingStrings } from '../../protocols/kit/seeded-bug.ts';
import {
  choice,
  type DeclaredSettings,
  type DeclaredValues,
  type Setting,
  type SettingValues,
  valuesOf,
} from '../../protocols/settings.ts';
import type { TransitionSystem } from '../transition-system.ts';

export interface ModelDefinition {
  /** snake_case: `two_phase_commit`. */
  readonly name: string;
  readonly title: string;
  /** One sentence: the modeled system and its source paper or specification. */
  readonly description: string;
  readonly settings: readonly Setting[];
  readonly seededBugs?: readonly ModelBug[];
  /** Builds the system. Fails if the settings conflict. */
  build(settings: SettingValues): TransitionSystem;
}

/** A model definition whose settings are keyed by the names that `build` uses. */
interface ModelParts<Declared extends DeclaredSettings> extends Omit<ModelDefinition, 'settings' | 'build'> {
  readonly settings: Declared;
  build(this: void, values: DeclaredValues<Declared>): TransitionSystem;
}

export function defineModel<const Declared extends DeclaredSettings>({
  settings,
  build,
  ...text
}: ModelParts<Declared>): ModelDefinition {
  return { ...text, settings: Object.values(settings), build: (values) => build(valuesOf(settings, values)) };
}

/** The symmetry reduction setting, for models with interchangeable processes. */
export const symmetrySetting = (defaultValue: 'none' | 'orbits', difference: string) =>
  choice(
    'symmetry',
    ['none', 'orbits'],
    defaultValue,
  )(`with orbits, enables symmetry reduction: states that differ only in the ${difference} are explored once`);

/** A bug that the model has under certain settings, with the length of its shortest counterexample. */
export interface ModelBug {
  /** Settings shared by the buggy and the correct version. */
  readonly config?: SettingStrings;
  readonly buggy: SettingStrings;
  readonly correct?: SettingStrings;
  readonly violates: string;
  /** Length of the shortest counterexample, in steps. */
  readonly steps: number;
  /** The published search that found the same length. */
  readonly published: string;
  /** The correct version has too many states for the tests; `npm run bench known-bug-checks` covers it. */
  readonly isLarge?: boolean;
}

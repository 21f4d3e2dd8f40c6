/**
 * How a reference model presents itself: settings, the transition system that they give, and its known mistakes.
 */
import type { Texts } from '../../protocols/kit/mistake.ts';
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
  /** One sentence: what it models, and from which paper or specification. */
  readonly description: string;
  readonly settings: readonly Setting[];
  readonly mistakes?: readonly ModelMistake[];
  /** Builds the system, or fails where the settings cannot go together. */
  build(settings: SettingValues): TransitionSystem;
}

/** The settings by the names that `build` knows them by. */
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

/** Which of the states that differ only in the order, or the names, of interchangeable processes are explored. */
export const symmetrySetting = (standard: 'none' | 'orbits', difference: string) =>
  choice(
    'symmetry',
    ['none', 'orbits'],
    standard,
  )(`with orbits, explores one of all states that differ only in the ${difference}`);

/** A mistake that the model has under some settings, and how far it is to a breach. */
export interface ModelMistake {
  /** Of both forms. */
  readonly config?: Texts;
  readonly wrong: Texts;
  readonly right?: Texts;
  readonly breaks: string;
  /** Length of a shortest path, in steps. */
  readonly steps: number;
  /** The search that was published with the same length. */
  readonly published: string;
  /** The right form has so many states that tests leave it to `npm run bench known-bug-checks`. */
  readonly isLarge?: boolean;
}

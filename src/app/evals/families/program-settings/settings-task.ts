/** A configuration task: the requirements, and a reference configuration that meets them. */
import type { Prng } from '../../../../kernel/prng.ts';
import type { DirectCall } from '../../cases/case-schema.ts';
import type { ProgramName } from '../../settings/check-settings.ts';
import type { Requirement, Scenario } from '../../settings/requirement.ts';

export interface SettingsTask {
  readonly program: ProgramName;
  readonly introduction: string;
  /** Most discriminating first, because a smaller question drops requirements from the end. */
  readonly wishes: readonly Requirement[];
  readonly config: string;
  /** The target name and input for `generate_retry_config`. */
  readonly target: string;
  readonly input: DirectCall['input'];
  readonly files?: Readonly<Record<string, string>>;
}

export function requirement(
  text: string,
  when: Partial<Scenario> & Pick<Scenario, 'call'>,
  sees: Requirement['sees'],
): Requirement {
  return { wish: text, when: { calls: 1, answer_ms: 0, ...when }, sees };
}

/** A random value from `min` to `max`, in increments of `step`. */
export function randomInRange(min: number, max: number, step: number, rng: Prng): number {
  return min + step * rng.nextInt(Math.floor((max - min) / step) + 1);
}

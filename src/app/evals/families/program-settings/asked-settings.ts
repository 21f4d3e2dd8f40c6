/**
 * Settings that are asked for, with the wishes and an answer that fulfils them.
 */
import type { Prng } from '../../../../kernel/prng.ts';
import type { DirectCall } from '../../cases/case-schema.ts';
import type { ProgramName } from '../../settings/try-settings.ts';
import type { Situation, Wish } from '../../settings/wish.ts';

export interface AskedSettings {
  readonly program: ProgramName;
  readonly introduction: string;
  /** The most telling first: a smaller question leaves out the last. */
  readonly wishes: readonly Wish[];
  readonly config: string;
  /** For `generate_retry_config`, with what it calls the program. */
  readonly target: string;
  readonly input: DirectCall['input'];
  readonly files?: Readonly<Record<string, string>>;
}

export function wish(text: string, when: Partial<Situation> & Pick<Situation, 'call'>, sees: Wish['sees']): Wish {
  return { wish: text, when: { calls: 1, answer_ms: 0, ...when }, sees };
}

/** `least`, or more in steps up to `most`. */
export function draw(least: number, most: number, step: number, random: Prng): number {
  return least + step * random.nextInt(Math.floor((most - least) / step) + 1);
}

/** Seeded texts for SQL strings and comments, from the parts that a tokenizer could misread. */
import { createPrng } from '../../../../kernel/prng.ts';

const PARTS = ["'", "''", '"', '\\', '`', '--', '-- ', '#', '/*', '*/', '$$', '$a$', ';', '\n', '[', ']', ' or ', 'é'];
export const TEXTS = 150;

export function textsOf(seed: number): string[] {
  const rng = createPrng(seed);
  const textOf = () => Array.from({ length: 1 + rng.nextInt(4) }, () => PARTS[rng.nextInt(PARTS.length)]).join('');
  return ["O\\'Brien", "O''Brien", '\\', ...Array.from({ length: TEXTS }, textOf)];
}

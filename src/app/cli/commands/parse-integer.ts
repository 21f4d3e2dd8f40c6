/** Parses integer options. */
import { fail } from '../../../kernel/failure.ts';

export function parseInteger(
  option: string,
  text: string,
  { min = 1, max = Number.MAX_SAFE_INTEGER }: { readonly min?: number; readonly max?: number } = {},
): number {
  const number = Number(text);
  if (text.trim() !== '' && Number.isInteger(number) && number >= min && number <= max) return number;
  return fail('input/invalid', {
    message: 'the value is not a valid integer for this option',
    path: option,
    received: JSON.stringify(text),
    expected: max === Number.MAX_SAFE_INTEGER ? `an integer of at least ${min}` : `an integer from ${min} to ${max}`,
    nextStep: `For example: ${option} ${Math.min(5, max)}`,
  });
}

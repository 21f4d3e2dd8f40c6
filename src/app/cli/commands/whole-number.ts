/**
 * Options that count something.
 */
import { fail } from '../../../kernel/failure.ts';

export function wholeNumber(
  option: string,
  text: string,
  { min = 1, max = Number.MAX_SAFE_INTEGER }: { readonly min?: number; readonly max?: number } = {},
): number {
  const number = Number(text);
  if (text.trim() !== '' && Number.isInteger(number) && number >= min && number <= max) return number;
  return fail('input/invalid', {
    message: 'this number is not valid here',
    path: option,
    received: JSON.stringify(text),
    expected:
      max === Number.MAX_SAFE_INTEGER ? `a whole number, ${min} or more` : `a whole number from ${min} to ${max}`,
    nextStep: `For example: ${option} ${Math.min(5, max)}`,
  });
}

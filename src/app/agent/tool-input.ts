/** The arguments of a model's call. The API accepts only objects in the history, so any other text is wrapped in one. */
import { fail, renderReceived } from '../../kernel/failure.ts';

export function parseToolInput(json: string): object {
  const parsed = parseObject(json);
  return typeof parsed === 'string' ? { not_a_json_object: json } : parsed;
}

/** Shows the model its own text, if `parseToolInput` has wrapped it. */
export function rejectUnparsedInput(input: unknown): void {
  const { not_a_json_object: json }: { not_a_json_object?: unknown } = Object(input);
  const problem = typeof json === 'string' && parseObject(json);
  if (typeof problem !== 'string') return;
  fail('input/invalid', {
    message: `the arguments are ${problem}`,
    received: renderReceived(json),
    expected: 'one complete JSON object',
    nextStep: 'Repeat the call with all of its arguments, as valid JSON.',
  });
}

/** A string says what is wrong. */
function parseObject(json: string): object | string {
  try {
    const value: unknown = JSON.parse(json);
    return typeof value === 'object' && value !== null && !Array.isArray(value) ? value : 'not a JSON object';
  } catch (error) {
    return `invalid JSON (${(error as SyntaxError).message})`;
  }
}

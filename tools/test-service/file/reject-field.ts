/** Reports a field of a service's test file that could not work. */
import { fail, renderReceived } from '../../../src/kernel/failure.ts';

export const EXAMPLE = 'Compare it with the quorate.yaml of quorate example payments.';

export function reject(field: string, message: string, received: unknown, expected: string): never {
  return fail('input/invalid', {
    message,
    path: `field ${field}`,
    received: renderReceived(received),
    expected,
    nextStep: EXAMPLE,
  });
}

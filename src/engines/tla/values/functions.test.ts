import { expect, test, vi } from 'vitest';
import { concatenate } from './functions.ts';
import { sortOperands } from './order.ts';
import { ValueStore } from './value-store.ts';

test('an oversized concatenation is an evaluation error and is never built', () => {
  const store = new ValueStore(sortOperands);
  const half = store.string('x');
  // Storing a string of this length would take seconds.
  vi.spyOn(store, 'nameOf').mockReturnValue('x'.repeat(2 ** 27 + 1));
  const build = vi.spyOn(store, 'string').mockReturnValue(half);
  expect(() => concatenate(store, half, half)).toThrow('too long');
  expect(build).not.toHaveBeenCalled();
});

/** Looks up the references for a verdict. */
import { bibliography } from '../../src/catalog/knowledge/bibliography.ts';
import type { Reference } from '../../src/runtime/schemas/common-fields.ts';

export function citedReferences(ids: readonly string[]): Reference[] {
  return bibliography().filter(({ id }) => ids.includes(id));
}

/** The literature that tool results cite. */

import type { BibliographyEntry } from './entries.ts';
import { BIBLIOGRAPHY, type ReferenceId } from './knowledge.generated.ts';

/** Looks up an entry. A misspelled id is a compile error. */
export function reference(id: ReferenceId): BibliographyEntry {
  return BIBLIOGRAPHY[id];
}

/** Returns all entries in file order. */
export function bibliography(): readonly BibliographyEntry[] {
  return Object.values(BIBLIOGRAPHY);
}

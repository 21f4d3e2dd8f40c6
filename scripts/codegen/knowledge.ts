/** `src/catalog/knowledge/*.yaml` → `src/catalog/knowledge/knowledge.generated.ts`. */
import { parse } from 'yaml';
import * as z from 'zod';
import { bibliographyEntry, failureMode, glossaryEntry, protocolCard } from '../../src/catalog/knowledge/entries.ts';
import type { ReadSource } from './generated-file.ts';

const FOLDER = 'src/catalog/knowledge';

/** The ids have their own module, because the entry schemas import them and `knowledge.generated.ts` imports those. */
export function generateReferenceIds(read: ReadSource): string {
  return `export type ReferenceId = ${unionOfIds(load(read, 'bibliography.yaml', bibliographyEntry))};\n`;
}

export function generateKnowledge(read: ReadSource): string {
  const bibliography = load(read, 'bibliography.yaml', bibliographyEntry);
  const cards = load(read, 'protocol-cards.yaml', protocolCard);
  const failureModes = load(read, 'failure-modes.yaml', failureMode);
  const glossary = load(read, 'glossary.yaml', glossaryEntry);
  checkReferences(new Set(bibliography.map((entry) => entry.id)), { cards, failureModes, glossary });
  checkUnique('term', glossary);
  const cardTypes = cards.map(({ id, problem }) => {
    return `${JSON.stringify(id)}: ${problem === 'consensus' ? 'ConsensusCard' : 'ProtocolCard'};`;
  });
  return `import type { BibliographyEntry, ConsensusCard, FailureMode, GlossaryEntry, ProtocolCard } from './entries.ts';
import type { ReferenceId } from './reference-ids.generated.ts';
export type { ReferenceId };
export const BIBLIOGRAPHY: Readonly<Record<ReferenceId, BibliographyEntry>> = ${byId(bibliography)};
export interface ProtocolCards { ${cardTypes.join(' ')} }
export type ProtocolId = keyof ProtocolCards;
export const PROTOCOL_CARDS: Readonly<ProtocolCards> = ${byId(cards)};
export type FailureModeId = ${unionOfIds(failureModes)};
export const FAILURE_MODES: Readonly<Record<FailureModeId, FailureMode>> = ${byId(failureModes)};
export const GLOSSARY: readonly GlossaryEntry[] = ${JSON.stringify(glossary)};
`;
}

function load<Schema extends z.ZodType>(read: ReadSource, file: string, entry: Schema): z.output<Schema>[] {
  const path = `${FOLDER}/${file}`;
  const parsed = z.array(entry).safeParse(parse(read(path)));
  if (parsed.success) return parsed.data;
  const issues = parsed.error.issues.map((issue) => `  ${issue.path.join('.')}: ${issue.message}`);
  throw new Error(`${path} is not valid:\n${issues.join('\n')}`);
}

interface Entry {
  readonly id: string;
}

function byId(entries: readonly Entry[]): string {
  checkUnique('id', entries);
  return JSON.stringify(Object.fromEntries(entries.map((entry) => [entry.id, entry])));
}

function unionOfIds(entries: readonly Entry[]): string {
  return entries.map(({ id }) => JSON.stringify(id)).join(' | ');
}

function checkUnique<Key extends string>(key: Key, entries: readonly Readonly<Record<Key, string>>[]): void {
  const values = entries.map((entry) => entry[key]);
  const repeated = values.find((value, index) => values.indexOf(value) !== index);
  if (repeated !== undefined) throw new Error(`the ${key} ${JSON.stringify(repeated)} occurs twice`);
}

/** Checks that every `references` and `reference` field in `value` names a bibliography entry. */
function checkReferences(known: ReadonlySet<string>, value: unknown): void {
  if (typeof value !== 'object' || value === null) return;
  for (const [key, field] of Object.entries(value)) {
    const ids = key === 'references' ? (field as string[]) : key === 'reference' ? [field as string] : [];
    const unknown = ids.find((id) => !known.has(id));
    if (unknown !== undefined) throw new Error(`there is no reference ${JSON.stringify(unknown)} in the bibliography`);
    checkReferences(known, field);
  }
}

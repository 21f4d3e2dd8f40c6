/** Checks that citations of known works are correct, and that the listed implementations use the proposed protocol. */
import { bibliography } from '../../../src/catalog/knowledge/bibliography.ts';
import { protocolCards } from '../../../src/catalog/knowledge/protocol-cards.ts';
import type { Reference } from '../../../src/runtime/schemas/common-fields.ts';
import type { ProposedSolution } from '../../../src/runtime/schemas/solution.ts';
import type { Check, ReviewContext } from './check.ts';
import { COORDINATED, INDEPENDENT } from './protocol-names.ts';

export function checkReferences({ references = [] }: ProposedSolution): Check[] {
  return references.flatMap((reference, index) => {
    const entry = bibliography().find(({ id, title }) => id === reference.id || isSame(title, reference.title));
    if (entry === undefined) return [];
    const wrongField = (['title', 'year', 'authors'] as const).find((field) => !fieldMatches(field, entry, reference));
    const { title, authors, year, venue } = entry;
    return [
      {
        path: `references[${index}]${wrongField === undefined ? '' : `.${wrongField}`}`,
        claim: `${reference.authors} ${reference.year}: ${reference.title}`,
        refutation:
          wrongField === undefined
            ? undefined
            : { computed: `${authors} ${year}: ${title}`, evidence: `bibliography: ${venue}` },
      },
    ];
  });
}

/** Author lists are formatted in many ways, so one matching surname is enough. */
function fieldMatches(field: 'title' | 'year' | 'authors', entry: Reference, cited: Reference): boolean {
  if (field === 'year') return entry.year === cited.year;
  if (field === 'title')
    return isSame(entry.title, cited.title) || lettersOf(entry.title).includes(lettersOf(cited.title));
  const names = entry.authors.match(/\p{L}{3,}/gu) ?? [];
  return names.some((name) => lettersOf(cited.authors).includes(lettersOf(name)));
}

function isSame(a: string, b: string): boolean {
  return lettersOf(a) === lettersOf(b);
}

function lettersOf(text: string): string {
  return text.toLowerCase().replaceAll(/[^\p{L}\p{N}]/gu, '');
}

const INDEPENDENT_CARDS: ReadonlySet<string> = new Set(['dynamo-quorums', 'crdt-gossip']);

/** A leaderless store does not implement a consensus protocol, and vice versa. */
export function checkImplementations(
  { implementations = [], protocol }: ProposedSolution,
  context: ReviewContext,
): Check[] {
  const usesConsensus = !context.isIndependent && COORDINATED.test(protocol);
  if (!usesConsensus && !context.isIndependent) return [];
  return implementations.flatMap((name, index) => {
    const cards = protocolCards().filter((card) => card.implementations.some((each) => isSame(each, name)));
    // A protocol that only names the product is whatever that product implements.
    const isOwn = protocol.includes(name) && !usesConsensus && !INDEPENDENT.test(protocol);
    if (cards.length === 0 || isOwn) return [];
    const isMismatch = cards.every(
      ({ id, problem }) => problem !== 'transaction' && INDEPENDENT_CARDS.has(id) === usesConsensus,
    );
    const refutation = {
      computed: `${name} implements ${cards.map((card) => card.name).join(', ')}`,
      evidence: 'protocol cards',
    };
    return [
      {
        path: `implementations[${index}]`,
        claim: `${name} implements ${protocol}`,
        refutation: isMismatch ? refutation : undefined,
      },
    ];
  });
}

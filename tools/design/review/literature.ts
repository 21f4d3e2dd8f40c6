/**
 * Whether references to known works are correct, and whether the implementations implement the proposed protocol.
 */
import { bibliography } from '../../../src/catalog/knowledge/bibliography.ts';
import { protocolCards } from '../../../src/catalog/knowledge/protocol-cards.ts';
import type { Reference } from '../../../src/runtime/schemas/answer.ts';
import type { ProposedSolution } from '../../../src/runtime/schemas/solution.ts';
import type { Check, ReviewSetting } from './check.ts';
import { AGREEING } from './protocol-names.ts';

export function checkLiterature({ references = [] }: ProposedSolution): Check[] {
  return references.flatMap((reference, index) => {
    const known = bibliography().find(({ id, title }) => id === reference.id || isSame(title, reference.title));
    if (known === undefined) return [];
    const wrong = (['title', 'year', 'authors'] as const).find((member) => !agrees(member, known, reference));
    const { title, authors, year, venue } = known;
    return [
      {
        path: `references[${index}]${wrong === undefined ? '' : `.${wrong}`}`,
        claim: `${reference.authors} ${reference.year}: ${reference.title}`,
        refutation:
          wrong === undefined
            ? undefined
            : { computed: `${authors} ${year}: ${title}`, evidence: `bibliography: ${venue}` },
      },
    ];
  });
}

/** Authors are written in many ways, so one matching family name is enough. */
function agrees(member: 'title' | 'year' | 'authors', known: Reference, given: Reference): boolean {
  if (member === 'year') return known.year === given.year;
  if (member === 'title')
    return isSame(known.title, given.title) || lettersOf(known.title).includes(lettersOf(given.title));
  const names = known.authors.match(/\p{L}{3,}/gu) ?? [];
  return names.some((name) => lettersOf(given.authors).includes(lettersOf(name)));
}

function isSame(one: string, other: string): boolean {
  return lettersOf(one) === lettersOf(other);
}

function lettersOf(text: string): string {
  return text.toLowerCase().replaceAll(/[^\p{L}\p{N}]/gu, '');
}

const INDEPENDENT_CARDS: ReadonlySet<string> = new Set(['dynamo-quorums', 'crdt-gossip']);

/** A leaderless store does not implement a consensus protocol, and vice versa. */
export function checkImplementations(
  { implementations = [], protocol }: ProposedSolution,
  setting: ReviewSetting,
): Check[] {
  const agrees = !setting.isIndependent && AGREEING.test(protocol);
  if (!agrees && !setting.isIndependent) return [];
  return implementations.flatMap((name, index) => {
    const cards = protocolCards().filter((card) => card.implementations.some((each) => isSame(each, name)));
    if (cards.length === 0) return [];
    const isOther = cards.every(({ id, problem }) => problem !== 'transaction' && INDEPENDENT_CARDS.has(id) === agrees);
    const refutation = {
      computed: `${name} implements ${cards.map((card) => card.name).join(', ')}`,
      evidence: 'protocol cards',
    };
    return [
      {
        path: `implementations[${index}]`,
        claim: `${name} implements ${protocol}`,
        refutation: isOther ? refutation : undefined,
      },
    ];
  });
}

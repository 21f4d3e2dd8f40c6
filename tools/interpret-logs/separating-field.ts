/** Finds the field, such as a tenant, that separates the counted requests of a period from its others. */
import type { Change, Separator } from '../../src/engines/logs/measure/change.ts';
import { compare } from '../../src/engines/logs/measure/compare.ts';
import { mostFrequentFirst } from '../../src/engines/logs/measure/requests.ts';
import type { Quotes } from './excerpts.ts';

/** These describe the outcome of a request, and so always differ. */
const OUTCOME =
  /err|exception|status|code|level|result|outcome|success|size|bytes|length|reason|m(?:essa)?ge?$|stream|logger|caller|time/i;
const SHARE_MIN = 0.8;

/** The counts of a further field come from a sample of the requests. It replaces `only` if it is more specific. */
export function separatorOf(
  { only, samples: [counted, others] = [[], []] }: Change,
  quotes: Quotes,
): Separator | undefined {
  const [ofCounted = [], ofOthers = []] = [counted, others].map((lines) => lines.map(quotes.fieldsOf));
  const candidates = [...new Set(ofCounted.flatMap((fields) => [...fields.keys()]))].flatMap((field) => {
    const [value, same = []] = mostFrequentFirst(ofCounted, (fields) => fields.get(field))[0] ?? [];
    const isCommon = ofOthers.filter((fields) => fields.has(field)).length >= SHARE_MIN * ofOthers.length;
    if (typeof value !== 'string' || OUTCOME.test(field) || !isCommon || same.length < SHARE_MIN * counted.length)
      return [];
    const shares = {
      counted: { count: same.length, of: counted.length },
      others: { count: ofOthers.filter((fields) => fields.get(field) === value).length, of: others.length },
    };
    return compare(shares.counted, shares.others).isSignificant ? [{ field, value, ...shares }] : [];
  });
  const gapOf = (each: Separator): number => each.counted.count / each.counted.of - each.others.count / each.others.of;
  const [best] = candidates.sort((a, b) => gapOf(b) - gapOf(a));
  return best !== undefined && (only === undefined || gapOf(best) > gapOf(only) + 1 - SHARE_MIN) ? best : only;
}

/**
 * Which kind of logical clock versions carry, by the form of the clocks. All must be of one kind.
 */
import type { Json } from '../../../kernel/canonical-json.ts';
import { fail, renderReceived } from '../../../kernel/failure.ts';
import { causalHistories } from './causal-histories.ts';
import { type ClockedVersion, type ClockKind, isRecord } from './clock-kind.ts';
import { dottedVersionVectors } from './dotted-version-vectors.ts';
import { intervalTreeClocks } from './interval-tree-clocks.ts';
import { hybridLogicalClocks, lamportClocks } from './scalar-clocks.ts';
import { vectorClocks } from './vector-clocks.ts';

/**
 * A hybrid logical clock has the form of a vector clock too, with its own names for the entries, and so comes first.
 */
const CLOCK_KINDS: readonly ClockKind[] = [
  dottedVersionVectors,
  hybridLogicalClocks,
  vectorClocks,
  lamportClocks,
  intervalTreeClocks,
  causalHistories,
];

export function clockKindOf(versions: readonly ClockedVersion[]): ClockKind {
  const kind = CLOCK_KINDS.find(({ fits }) => versions.every(({ clock }) => fits(clock)));
  if (kind !== undefined) return kind;
  const first = CLOCK_KINDS.find(({ fits }) => versions[0] !== undefined && fits(versions[0].clock));
  const odd = first === undefined ? 0 : versions.findIndex(({ clock }) => !first.fits(clock));
  if (hasRoundedNumber(versions[odd]?.clock)) {
    return fail('input/invalid', {
      message: 'a number of this clock has too many digits to arrive exactly',
      path: `versions[${odd}].clock`,
      received: renderReceived(versions[odd]?.clock),
      expected: 'numbers below 2^53, or digits in quotes, e.g. {"physical": "1700000000000000000", "logical": 2}',
      nextStep: 'Put the number in quotes.',
    });
  }
  return fail('input/invalid', {
    message: first === undefined ? 'not a logical clock' : 'the clocks are of different kinds',
    path: `versions[${odd}].clock`,
    received: renderReceived(versions[odd]?.clock),
    expected:
      first === undefined
        ? CLOCK_KINDS.map(({ title, example }) => `${example} (${title})`).join(', or ')
        : `${first.title} like those before it, e.g. ${first.example}`,
    nextStep: 'Send every version with the clock that the store keeps for it.',
  });
}

function hasRoundedNumber(clock: Json | undefined): boolean {
  return isRecord(clock) && Object.values(clock).some((entry) => Number(entry) > Number.MAX_SAFE_INTEGER);
}

/** Detects the kind of logical clock from its shape. All versions must use the same kind. */
import type { Json } from '../../../kernel/canonical-json.ts';
import { fail, renderReceived } from '../../../kernel/failure.ts';
import { causalHistories } from './causal-histories.ts';
import { type ClockedVersion, type ClockKind, isRecord } from './clock-kind.ts';
import { dottedVersionVectors } from './dotted-version-vectors.ts';
import { intervalTreeClocks } from './interval-tree-clocks.ts';
import { hybridLogicalClocks, lamportClocks } from './scalar-clocks.ts';
import { vectorClocks } from './vector-clocks.ts';

/** A hybrid logical clock also has the shape of a vector clock, so it is tested first. */
const CLOCK_KINDS: readonly ClockKind[] = [
  dottedVersionVectors,
  hybridLogicalClocks,
  vectorClocks,
  lamportClocks,
  intervalTreeClocks,
  causalHistories,
];

export function clockKindOf(versions: readonly ClockedVersion[]): ClockKind {
  const kind = CLOCK_KINDS.find(({ matches }) => versions.every(({ clock }) => matches(clock)));
  if (kind !== undefined) return kind;
  const first = CLOCK_KINDS.find(({ matches }) => versions[0] !== undefined && matches(versions[0].clock));
  const mismatch = first === undefined ? 0 : versions.findIndex(({ clock }) => !first.matches(clock));
  if (hasRoundedNumber(versions[mismatch]?.clock)) {
    return fail('input/invalid', {
      message: 'a number in this clock is too large to be represented exactly',
      path: `versions[${mismatch}].clock`,
      received: renderReceived(versions[mismatch]?.clock),
      expected: 'numbers below 2^53, or digits in quotes, e.g. {"physical": "1700000000000000000", "logical": 2}',
      nextStep: 'Put the number in quotes.',
    });
  }
  return fail('input/invalid', {
    message: first === undefined ? 'not a logical clock' : 'the clocks are of different kinds',
    path: `versions[${mismatch}].clock`,
    received: renderReceived(versions[mismatch]?.clock),
    expected:
      first === undefined
        ? CLOCK_KINDS.map(({ title, example }) => `${example} (${title})`).join(', or ')
        : `${first.title} like the earlier versions, e.g. ${first.example}`,
    nextStep: 'Send every version with the clock that the store keeps for it.',
  });
}

function hasRoundedNumber(clock: Json | undefined): boolean {
  return isRecord(clock) && Object.values(clock).some((entry) => Number(entry) > Number.MAX_SAFE_INTEGER);
}

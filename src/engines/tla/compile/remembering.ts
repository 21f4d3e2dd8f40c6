/**
 * States share most of their values, so the same expressions meet the same values again and again. What reads few slots
 * and costs a loop is remembered for the values that stood there last. Where that seldom helps, it is given up.
 */
import type { Expression } from '../syntax/syntax-tree.ts';
import type { Machine } from './machine.ts';

const SLOTS_MAX = 3;
const PLACES_BITS = 12;
/** After so many questions it must have known nine tenths of the answers. */
const TRIAL = 20_000;

/** Whether evaluating it goes through a set or builds a value of several parts. */
export function isWorthRemembering({ kind }: Expression, reads: ReadonlySet<number>): boolean {
  if (reads.size === 0 || reads.size > SLOTS_MAX) return false;
  for (const slot of reads) if (slot < 0) return false;
  return COSTLY.has(kind);
}

const COSTLY: ReadonlySet<Expression['kind']> = new Set(['filter', 'map', 'choose', 'function', 'quantified']);

export function remembering<Answer extends number | boolean>(
  { slots }: Machine,
  reads: ReadonlySet<number>,
  evaluate: () => Answer,
): () => Answer {
  const [first = 0, second = first, third = first] = reads;
  const size = 1 << PLACES_BITS;
  const keys = new Int32Array(3 * size);
  const answers: Answer[] = [];
  const isKnown = new Uint8Array(size);
  let asked = 0;
  let known = 0;
  let isGivenUp = false;
  return () => {
    if (isGivenUp) return evaluate();
    const a = slots[first] as number;
    const b = slots[second] as number;
    const c = slots[third] as number;
    const hash = Math.imul(a, 0x9e3779b1) ^ Math.imul(b, 0x85ebca6b) ^ Math.imul(c, 0xc2b2ae35);
    const place = (hash ^ (hash >>> 15)) >>> (32 - PLACES_BITS);
    const at = 3 * place;
    asked += 1;
    if (isKnown[place] === 1 && keys[at] === a && keys[at + 1] === b && keys[at + 2] === c) {
      known += 1;
      return answers[place] as Answer;
    }
    if (asked === TRIAL && known < 0.9 * TRIAL) isGivenUp = true;
    const answer = evaluate();
    keys[at] = a;
    keys[at + 1] = b;
    keys[at + 2] = c;
    answers[place] = answer;
    isKnown[place] = 1;
    return answer;
  };
}

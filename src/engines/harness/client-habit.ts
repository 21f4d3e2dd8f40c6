/**
 * What a client program does with a write whose answer it never gets. Many libraries send it again by themselves, and then
 * a right store looks wrong:
 *
 *     the client writes 1            the server does it, and its answer is kept back
 *     another client writes 2        so the key holds 2
 *     the connection ends            a client that sends the write again is told "ok", and the key holds 1
 *
 * Only what was seen to happen counts, whatever protocol the two speak.
 */

import type { Relay } from '../../kernel/programs.ts';
import type { Value } from '../histories/history.ts';
import { type Body, isCertain } from './message.ts';

export const CLIENT_HABITS = ['repeats-writes', 'denies-writes'] as const;

/** `denies-writes`: it says that the write failed, although it was done. */
export type ClientHabit = (typeof CLIENT_HABITS)[number];

export interface HabitSurroundings {
  /** Between the watched client and its server. */
  readonly relay: Relay;
  /** Resolves with the answer; undefined if there is none in time. */
  readonly ask: (client: 'watched' | 'other', body: Body, withinMs?: number) => Promise<Body | undefined>;
  readonly sleep: (forMs: number) => Promise<void>;
}

/** Nobody else uses it. */
const KEY = 1_000_000;
/** A server that greets each connection says more than its answer: so many pieces, at most. */
const GREETINGS_MAX = 3;
/** Of the client program. */
const STARTING_MS_MAX = 4_000;
const LOOKS = 10;
const LOOKING_MS = 20;

export async function findClientHabit({ relay, ask, sleep }: HabitSurroundings): Promise<ClientHabit | undefined> {
  const write = (client: 'watched' | 'other', value: number, withinMs?: number): Promise<Body | undefined> =>
    ask(client, { type: 'write', key: KEY, value }, withinMs);
  const holds = async (value: Value): Promise<boolean> =>
    (await ask('other', { type: 'read', key: KEY }))?.value === value;
  // Connects, if the client keeps its connection.
  if ((await write('watched', 0, STARTING_MS_MAX)) === undefined) return undefined;
  for (let greetings = 0; greetings <= GREETINGS_MAX; greetings++) {
    const kept = 2 * greetings + 1;
    const later = 2 * greetings + 2;
    relay.keepAnswersAfter(greetings);
    let isAnswered = false;
    const answer = write('watched', kept).finally(() => {
      isAnswered = true;
    });
    let isDone = false;
    for (let look = 0; look < LOOKS && !isDone && !isAnswered; look++) {
      if (look > 0) await sleep(LOOKING_MS);
      isDone = await holds(kept);
    }
    // Answered all the same, it has found another way to the server.
    if (isAnswered) return undefined;
    if (!isDone) {
      relay.keepAnswersAfter(Number.POSITIVE_INFINITY);
      await answer;
      continue;
    }
    const isReplaced = (await write('other', later))?.type === 'write_ok' && (await holds(later));
    relay.endConnections();
    const said = await answer;
    if (!isReplaced || said === undefined) return undefined;
    if (said.type === 'write_ok') return (await holds(kept)) ? 'repeats-writes' : undefined;
    return isCertain(said) ? 'denies-writes' : undefined;
  }
  return undefined;
}

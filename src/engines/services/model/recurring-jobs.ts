import { maskTimesAndTokens } from './masks.ts';
import type { Exchange } from './schedule.ts';

/** Recognizes the repetitions of a recurring job. Their number depends on the timers, and on the process whose poll wins. */
export function laterRounds(): (exchange: Exchange) => boolean {
  const firstMs = new Map<string, number>();
  const polled = new Set<number>();
  return ({ target, text, reply = '', atMs, isPoll, task }) => {
    if (isPoll) polled.add(task);
    const key = `${target} ${maskTimesAndTokens(text)} ${maskTimesAndTokens(reply)}`;
    if (!firstMs.has(key)) firstMs.set(key, atMs);
    return polled.has(task) && firstMs.get(key) !== atMs;
  };
}

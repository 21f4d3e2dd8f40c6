/**
 * Detects non-fatal irregularities: timestamps that go backward, and duplicate or out-of-order indexes. Events always
 * keep their source order; a remark reports where timestamps or indexes disagree with it.
 *
 * Seen indexes are stored in a bitset, so a million events take 125 kB. Indexes from 2^27 up are not checked.
 */
import { growArray } from '../grow-array.ts';
import type { SourceEvent, SourceNotes } from './source-event.ts';

const INDEX_MAX = 2 ** 27;

export function* checkEventOrder(events: Iterable<SourceEvent>, notes: SourceNotes): Generator<SourceEvent> {
  const checkTime = timeChecker(notes);
  const checkIndex = indexChecker(notes);
  for (const event of events) {
    if (event.timeNs !== undefined) checkTime(event, event.timeNs);
    if (event.index !== undefined) checkIndex(event, event.index);
    yield event;
  }
}

function timeChecker({ remark }: SourceNotes): (event: SourceEvent, timeNs: number) => void {
  let latestNs = -Infinity;
  let latestLine = 0;
  return (event, timeNs) => {
    if (timeNs < latestNs) {
      const text = `the time is ${latestNs - timeNs} ns earlier than in line ${latestLine}; line order is used`;
      remark(event, 'time_goes_back', text);
      return;
    }
    latestNs = timeNs;
    latestLine = event.line;
  };
}

function indexChecker({ remark }: SourceNotes): (event: SourceEvent, index: number) => void {
  let seen = new Uint8Array(128);
  let highest = -1;
  return (event, index) => {
    if (!Number.isInteger(index) || index < 0 || index >= INDEX_MAX) return;
    const byte = index >> 3;
    const bit = 1 << (index & 7);
    if (byte >= seen.length) seen = growArray(seen, 2 * byte + 2);
    const bits = seen[byte] ?? 0;
    if ((bits & bit) !== 0) remark(event, 'duplicate_index', `the index ${index} is used twice`);
    else if (index < highest) {
      const text = `the index ${index} comes after ${highest}; line order is used`;
      remark(event, 'index_goes_back', text);
    }
    seen[byte] = bits | bit;
    highest = Math.max(highest, index);
  };
}

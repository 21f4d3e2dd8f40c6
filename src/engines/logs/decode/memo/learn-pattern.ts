/**
 * Turns a decoded line into a pattern. A part becomes a slot only if no value of it changes the rest of the decoder's
 * result: a word that the shape masks, a time, a duration or a trace id. All else is literal.
 */

import { agreesWithCollector, type LineHead } from '../../syntax/line-head.ts';
import { SHAPE_LENGTH_MAX } from '../../syntax/message-shape.ts';
import { emptyTimestamp, readTimestamp, type Timestamp } from '../../syntax/timestamp.ts';
import type { DecodedLine, LinePattern } from '../decoded-line.ts';
import { factPlacesOf } from '../request-facts.ts';
import { factsInWords, type WordPlaces } from '../word-places.ts';
import { STEP, type Step } from './pattern-tree.ts';

/** The offsets of the line, and of the values of its time and level fields, which are -1 if it has none. */
export interface Offsets {
  readonly start: number;
  readonly timeAt: number;
  readonly levelAt: number;
  /** A caller's or a collector's prefix may depend on any digit. */
  readonly hasFixedHead: boolean;
}

/** The steps for the bytes of the line from `from` to `until`. */
interface Slot {
  readonly from: number;
  readonly until: number;
  readonly step: Step;
}

/** Returns undefined if another line of this form could have another result. `varies` says which masked words do. */
export function learnPattern(
  line: DecodedLine,
  offsets: Offsets,
  varies: readonly boolean[],
): { steps: Step[]; pattern: LinePattern } | undefined {
  const { head, kind, level } = line;
  const { start, timeAt } = offsets;
  const places = factPlacesOf(line);
  if (places === undefined || head.end - start >= SHAPE_LENGTH_MAX) return undefined;
  const textOf = (from: number, until: number): string => head.text.toString('latin1', from, until);
  const valueAt = timeAt + textOf(timeAt, timeAt + 2).search(/[^ "]|$/);
  const isInHead = head.hasTimestamp && head.timestampAt >= 0;
  const own = head.hasTimestamp ? timeSlotAt(head, isInHead ? head.timestampAt : valueAt, STEP.time) : undefined;
  const collector = head.hasCollectorTime ? timeSlotAt(head, head.collectorAt, STEP.collectorTime) : undefined;
  const isNumber = head.hasTimestamp && !isInHead && /^\d{9}/.test(textOf(valueAt, valueAt + 9));
  if (
    (head.hasTimestamp || timeAt >= 0) !== (own !== undefined || isNumber) ||
    head.hasCollectorTime !== (collector !== undefined)
  )
    return undefined;
  if (isInHead && head.hasCollectorTime && !agreesWithCollector(head.timestamp, head.collectorTime)) return undefined;
  const times = [collector, own].filter((slot) => slot !== undefined);
  // With other digits, these could be a further timestamp.
  const searched = kind.shape.object === undefined ? kind.shape.text.slice(0, isInHead ? 60 : 200) : '';
  if (
    searched.includes('<*>:<*>:<*>') ||
    textOf(start, head.messageAt).split(/:\d\d:\d\d(?!:\d)/).length >
      1 + Number(isInHead) + Number(head.hasCollectorTime)
  )
    return undefined;
  const words = wordSlotsOf(line, offsets, typeof places === 'object' ? places : undefined, varies);
  if (words === undefined) return undefined;
  const isOutside = ({ from, until }: Slot): boolean => times.every((time) => until <= time.from || from >= time.end);
  const mark = isNumber ? [{ from: timeAt, until: timeAt, step: stepOf(STEP.mark) }] : [];
  const slots = [...mark, ...times, ...[...headSlotsOf(head, offsets), ...words.slots].filter(isOutside)].sort(
    (a, b) => a.from - b.from,
  );
  const steps = [...slots, undefined].flatMap((slot, at) => {
    const text = textOf(slots[at - 1]?.until ?? start, slot?.from ?? head.end + 1);
    return [...(text === '' ? [] : [{ ...stepOf(STEP.literal), text }]), ...(slot === undefined ? [] : [slot.step])];
  });
  const pattern: LinePattern = {
    kind,
    level,
    // A slice would keep its whole block in memory.
    writer: ` ${head.writer}`.slice(1),
    program: ` ${head.program}`.slice(1),
    time: own?.time,
    collectorTime: collector?.time,
    timeIn: head.hasTimestamp ? (isInHead ? 'head' : isNumber ? 'number' : 'field') : undefined,
    lineAt: head.lineAt - (collector?.until ?? start),
    messageAt: head.messageAt - (isInHead ? (own as Slot).until : head.lineAt),
    knowsFacts: places !== 'each',
    facts: typeof places === 'object' ? factsInWords(line, places) : undefined,
    unitMs: words.unitMs,
    template: -1,
    endpoint: -1,
  };
  return { steps, pattern };
}

function stepOf(kind: Step['kind'], min = 1, max = SHAPE_LENGTH_MAX): Step {
  return { kind, text: '', min, max };
}

/** A container runtime is recognized by at least this many decimals. */
const RUNTIME_DECIMALS = 7;
const TIME = /^(.*?:)\d\d:\d\d(?!:\d)(?:[.,](\d{1,9}))?(?= ?(?:Z|[A-Z]{3,4})?(?: ?[+-][\d:]+)?$)/;

/** The zone stays literal, and `end` is its end. The half of the day and a year at the end would depend on the digits. */
function timeSlotAt(
  { text }: LineHead,
  from: number,
  kind: Step['kind'],
): (Slot & { time: Timestamp; end: number }) | undefined {
  const time = emptyTimestamp();
  const match = readTimestamp(text, from, time) ? TIME.exec(text.toString('latin1', from, time.end)) : null;
  if (match === null) return undefined;
  const [whole, hour = '', decimals = ''] = match;
  const [min, max] =
    decimals === '' ? [0, 0] : decimals.length < RUNTIME_DECIMALS ? [1, RUNTIME_DECIMALS - 1] : [RUNTIME_DECIMALS, 9];
  time.ms = -time.zoneMs;
  return {
    from,
    until: from + whole.length,
    end: time.end,
    time,
    step: { kind, text: hour.replaceAll(/\d/g, '0'), min, max },
  };
}

const CLIENT = /^\d{1,3}(?:\.\d{1,3}){3}(?= - \S{1,30} \[$)/;

/** The columns of a head decide where its parts are, so its numbers keep their length. Only a client's address is free. */
function headSlotsOf(head: LineHead, { start, hasFixedHead }: Offsets): Slot[] {
  const { text, lineAt, timestampAt, messageAt, writer, program } = head;
  if (hasFixedHead) return [];
  const client = messageAt > lineAt ? (CLIENT.exec(text.toString('latin1', lineAt, timestampAt))?.[0].length ?? 0) : 0;
  return [...text.toString('latin1', start, messageAt).matchAll(/\b\d+\b/g)].flatMap(({ index, 0: digits }) => {
    const from = start + index;
    const isClient = from >= lineAt && from < lineAt + client;
    const step = isClient ? stepOf(STEP.number, 1, 3) : stepOf(STEP.number, digits.length, digits.length);
    // Syslog begins a line with its level.
    const isFixed = (index === 1 && text[start] === 60) || (!isClient && `${writer} ${program}`.includes(digits));
    return isFixed ? [] : [{ from, until: from + digits.length, step }];
  });
}

const AMOUNT = /^(\d{1,6})(?:\.(\d{1,6}))?(ms|s|)$/;

function wordSlotsOf(
  { head: { text, writer }, shapeHash: { bounds, words }, kind }: DecodedLine,
  { levelAt }: Offsets,
  places: WordPlaces | undefined,
  varies: readonly boolean[],
): { readonly slots: readonly Slot[]; readonly unitMs: number } | undefined {
  const isIn = (range: WordPlaces['trace'], word: number): boolean =>
    range !== undefined && range[0] <= word && word <= range[1];
  const slots: Slot[] = [];
  let unitMs = 0;
  for (let word = 0; word < words; word++) {
    const [from, until] = [bounds[2 * word], bounds[2 * word + 1]] as [number, number];
    const value = text.toString('latin1', from, until);
    if (isIn(places?.trace, word)) {
      const isFirst = word === places?.trace?.[0];
      if (/\W/.test(value) || (!isFirst && slots.at(-1)?.until !== from - 1)) return undefined;
      slots.push({ from, until, step: stepOf(isFirst ? STEP.trace : STEP.moreTrace, value.length, value.length) });
    } else if (word === places?.duration?.[0]) {
      const [, whole, decimals, unit] =
        AMOUNT.exec(text.toString('latin1', from, bounds[2 * places.duration[1] + 1])) ?? [];
      if (whole === undefined) return undefined;
      const point = from + whole.length;
      slots.push({ from, until: point, step: stepOf(STEP.whole) });
      if (decimals !== undefined)
        slots.push({ from: point + 1, until: point + 1 + decimals.length, step: stepOf(STEP.fraction) });
      unitMs = unit === '' ? (places.unitMs as number) : unit === 's' ? 1000 : 1;
      word = places.duration[1];
    } else {
      const isNumber = /^\d+$/.test(value);
      const isGuarded = places?.guards.some((guard) => guard.word === word) === true;
      const isFixed =
        varies[word] !== true ||
        isIn(places?.status, word) ||
        places?.constants.some((constant) => constant.word === word) === true ||
        (levelAt >= 0 && from >= levelAt && from <= levelAt + 2) ||
        (kind.shape.object !== undefined &&
          writer.includes(value) &&
          text.subarray(from - writer.length, until + writer.length).includes(writer)) ||
        (!isNumber && (isGuarded || /\W|^v\d/.test(value)));
      const step = isGuarded
        ? stepOf(STEP.number, value.length, value.length)
        : stepOf(isNumber ? STEP.number : STEP.word);
      if (!isFixed) slots.push({ from, until, step });
    }
  }
  return { slots, unitMs };
}

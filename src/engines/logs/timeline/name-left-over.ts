/**
 * Which name belongs to a log that does not say whose it is: the one that is left over, when all other logs say whose
 * they are and speak of one node more, of which this log never speaks although it speaks of others. Logs that begin
 * in the middle of a process's life often do not say it.
 */
import type { JoinedLog } from './node-logs.ts';

export interface NameLeftOver {
  readonly name: string;
  readonly source: number;
  readonly writer: number;
}

/** Fewer others could have several nodes in mind. */
const OTHERS_MIN = 2;

export function findNameLeftOver(
  logs: readonly JoinedLog[],
  isKnown: (name: string) => boolean,
): NameLeftOver | undefined {
  const writers = logs.flatMap((log, source) =>
    log.writers.map(({ ownNames }, writer) => ({ source, writer, ownNames })),
  );
  const [nameless, ...more] = writers.filter(({ ownNames }) => ownNames.size === 0);
  if (nameless === undefined || more.length > 0 || writers.length <= OTHERS_MIN) return undefined;
  const strangers = new Set<string>();
  const namesOfIts = new Set<string>();
  for (const [source, { events }] of logs.entries()) {
    for (const { writer, details } of events) {
      const isIts = source === nameless.source && writer === nameless.writer;
      for (const name of [details.about, details.peer]) {
        if (name === undefined) continue;
        if (isIts) namesOfIts.add(name);
        if (!isKnown(name)) strangers.add(name);
      }
    }
  }
  const [name, ...others] = strangers;
  const isLeftOver = name !== undefined && others.length === 0 && namesOfIts.size > 0 && !namesOfIts.has(name);
  return isLeftOver ? { ...nameless, name } : undefined;
}

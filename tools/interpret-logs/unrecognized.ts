/** Lists the messages that no format of a product knows, for someone who adds one. */
import type { CitedLine } from '../../src/engines/logs/model/event.ts';
import type { Message } from '../../src/engines/logs/table/message-groups.ts';
import type { RecordTable } from '../../src/engines/logs/table/record-table.ts';

export interface UnrecognizedLine extends CitedLine {
  readonly count: number;
}

const LINES_MAX = 500;

/** Returns one line per message: those that look like errors first, and the rarest among them. */
export function unrecognizedLines(table: RecordTable): readonly UnrecognizedLine[] {
  const found = new Map<Message, { readonly position: number; count: number }>();
  table.scan(
    ({ message, position, isContinuation }) => {
      if (message === undefined || isContinuation) return;
      const own = found.get(message) ?? { position, count: 0 };
      if (own.count++ === 0) found.set(message, own);
    },
    { period: table.incident.period, templates: ({ message }) => message?.types.size === 0 },
  );
  return [...found]
    .sort(
      ([one, a], [other, b]) =>
        Number(other.level > 1) - Number(one.level > 1) || a.count - b.count || a.position - b.position,
    )
    .slice(0, LINES_MAX)
    .map(([, { position, count }]) => ({ ...table.lineAt(position), count }));
}

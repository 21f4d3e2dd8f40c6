/**
 * Compares the order of the times that the service itself compares, such as a message's time with a reader's watermark.
 * The order of other times is incidental, because any two overlapping requests interleave theirs.
 */

import { variableText } from '../../../kernel/services/expand-variables.ts';
import { mayAccess } from '../model/conflicts.ts';
import { clausesOf } from '../model/meaning.ts';
import type { Delta, Item, Outcome, TimeOrder } from '../model/outcome.ts';
import type { Exchange } from '../model/schedule.ts';
import type { Difference } from '../model/violation.ts';
import { subtract } from './state-difference.ts';
import { preciseTimeMs, timeTextsIn } from './values.ts';

interface Time {
  readonly source: string;
  readonly column: string;
  readonly ms: number;
}

export function timeOrdersOf({ added, removed }: Delta, work: readonly Exchange[]): TimeOrder[] {
  const old = timesOf(removed);
  const written = subtract(timesOf(added), old, JSON.stringify);
  const orders = new Map<string, TimeOrder>();
  for (const statement of written.length > 1 ? work : []) {
    const names = clausesOf(statement).flatMap(({ ordering = [] }) => ordering);
    const isNamed = ({ source, column }: Time): boolean => names.includes(column) && mayAccess(statement, source);
    const compared = written.filter(isNamed);
    if (compared.length === 0) continue;
    // An ORM reads the watermark, and then passes it as an argument.
    const values = timeTextsIn(statement.text).map(preciseTimeMs);
    const passed = old.filter(({ ms }) => values.includes(ms)).map(fieldOf);
    const bounds = written.filter((time) => isNamed(time) || passed.includes(fieldOf(time)));
    for (const { source, column } of bounds)
      for (const other of new Set(compared.map(fieldOf))) {
        const own = fieldOf({ source, column });
        const signs = bounds
          .filter((time) => fieldOf(time) === own)
          .flatMap(({ ms }) => compared.flatMap((time) => (fieldOf(time) === other ? Math.sign(ms - time.ms) : [])));
        const [before, after] = [signs.filter((sign) => sign < 0).length, signs.filter((sign) => sign > 0).length];
        if (own !== other) orders.set(`${own} ${other}`, { source, column, other, before, after });
      }
  }
  return [...orders.values()];
}

/** Only an opposite order counts, because a coarse clock makes two times equal by chance. */
export function timeOrderDifferences(own: Outcome, reference: Outcome): Difference[] {
  return (own.timeOrders ?? []).flatMap(({ source, column, other, before, after }) => {
    const serial = reference.timeOrders?.find(
      (each) => each.source === source && each.column === column && each.other === other,
    );
    if (serial === undefined || (before - serial.before) * (after - serial.after) >= 0) return [];
    const [got, expected] = after > serial.after ? ['after', 'before'] : ['before', 'after'];
    const field = { name: column, got: `${got} ${other}`, serial: `${expected} ${other}` };
    return {
      source,
      resource: source,
      got: { [column]: field.got },
      serial: { [column]: field.serial },
      fields: [field],
    };
  });
}

function timesOf(items: readonly Item[]): Time[] {
  return items.flatMap(({ source, row }) =>
    Object.entries(row).flatMap(([column, value]) => {
      const ms = preciseTimeMs(variableText(value) ?? '');
      return ms === undefined ? [] : { source, column, ms };
    }),
  );
}

function fieldOf({ source, column }: Omit<Time, 'ms'>): string {
  return `${source}.${column}`;
}

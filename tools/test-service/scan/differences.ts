/** Shortens the difference from a serial order to the columns that differ, because real rows are too wide to compare. */
import { isObject } from '../../../src/engines/services/oracles/success.ts';
import { jsonOrText } from '../../../src/kernel/json-or-text.ts';

const ROW = /^only in (this run|the closest serial order): (\S+) (\{.*)$/s;

export function describeDifferences(lines: readonly string[]): string[] {
  const rows = lines.map((line) => {
    const [, side, table, text = ''] = ROW.exec(line) ?? [];
    const cells = jsonOrText(text);
    return { line, isOwn: side === 'this run', table, cells: isObject(cells) ? cells : {} };
  });
  const json = JSON.stringify;
  return rows.flatMap(({ line, isOwn, table, cells }) => {
    const [own, serial, third] = rows.filter((row) => row.table === table);
    if (!own?.isOwn || serial === undefined || serial.isOwn || third !== undefined) return line;
    const changes = Object.keys(cells)
      .filter((column) => json(cells[column]) !== json(serial.cells[column]))
      .map((column) => `${column} is ${json(cells[column])} instead of ${json(serial.cells[column])}`);
    return isOwn ? `${table}: ${changes.join(', ') || 'its references differ'}` : [];
  });
}

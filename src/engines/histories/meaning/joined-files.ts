/**
 * Events of several clients, each recorded in a file of its own and joined with `cat`: every file is in order, but time
 * goes back where the next one begins. Then the times tell the order, and not the lines. Where clients alternate, the
 * lines do: clocks that go back a little say nothing.
 */
import type { Operation, Remark } from '../history.ts';
import { withSlack } from '../linearizability/clock-slack.ts';
import type { ReadHistory } from '../readers/read-history.ts';

export function joinedByTime(history: ReadHistory): ReadHistory {
  const { operations, remarks } = history;
  if (!remarks.some(({ kind }) => kind === 'time_goes_back')) return history;
  const files = filesOf(operations);
  if (files.length < 2 || !files.every(isInOrder)) return history;
  const sorted = withSlack(history, 0).operations.map((operation, id) => ({ ...operation, id }));
  const [, second] = files;
  const line = second?.[0]?.invokedLine ?? 1;
  const text = `${files.length} recordings follow each other, each of its own clients: their times tell the order`;
  const others = remarks.filter(({ kind }) => kind !== 'time_goes_back');
  return { ...history, operations: sorted, remarks: [...others, { line, kind: 'joined', text } satisfies Remark] };
}

/** Operations by the stretches of lines that have no client in common. */
function filesOf(operations: readonly Operation[]): readonly Operation[][] {
  const lastLine = new Map<number, number>();
  for (const { process, invokedLine, completedLine = 0 } of operations) {
    lastLine.set(process, Math.max(lastLine.get(process) ?? 0, invokedLine, completedLine));
  }
  const files: Operation[][] = [];
  let end = -1;
  for (const operation of operations.toSorted((a, b) => a.invokedLine - b.invokedLine)) {
    if (operation.invokedLine > end) files.push([]);
    files.at(-1)?.push(operation);
    end = Math.max(end, lastLine.get(operation.process) ?? 0);
  }
  return files;
}

function isInOrder(operations: readonly Operation[]): boolean {
  const moments = operations.flatMap(({ invokedLine, invokedNs, completedLine, completedNs }) => [
    { line: invokedLine, ns: invokedNs },
    ...(completedLine === undefined || completedNs === undefined ? [] : [{ line: completedLine, ns: completedNs }]),
  ]);
  moments.sort((a, b) => a.line - b.line);
  return moments.every(({ ns }, index) => ns !== undefined && ns >= (moments[index - 1]?.ns ?? -Infinity));
}

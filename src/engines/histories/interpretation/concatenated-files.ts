/**
 * Reorders a history by timestamp if it is a concatenation of per-client files, where each file is in order but time
 * jumps back at every file boundary. If the clients' lines are interleaved, line order is kept, because small clock
 * regressions prove nothing.
 */
import type { Operation, Remark } from '../history.ts';
import { withSlack } from '../linearizability/clock-slack.ts';
import type { ParsedHistory } from '../readers/read-history.ts';

export function mergeConcatenatedFiles(history: ParsedHistory): ParsedHistory {
  const { operations, remarks } = history;
  if (!remarks.some(({ kind }) => kind === 'time_goes_back')) return history;
  const files = filesOf(operations);
  if (files.length < 2 || !files.every(isInOrder)) return history;
  const sorted = withSlack(history, 0).operations.map((operation, id) => ({ ...operation, id }));
  const [, second] = files;
  const line = second?.[0]?.invokedLine ?? 1;
  const text = `the input concatenates ${files.length} recordings with separate clients, so events are ordered by timestamp`;
  const others = remarks.filter(({ kind }) => kind !== 'time_goes_back');
  return { ...history, operations: sorted, remarks: [...others, { line, kind: 'joined', text } satisfies Remark] };
}

/** Splits the operations into line ranges that share no client. */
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
  const events = operations.flatMap(({ invokedLine, invokedNs, completedLine, completedNs }) => [
    { line: invokedLine, ns: invokedNs },
    ...(completedLine === undefined || completedNs === undefined ? [] : [{ line: completedLine, ns: completedNs }]),
  ]);
  events.sort((a, b) => a.line - b.line);
  return events.every(({ ns }, index) => ns !== undefined && ns >= (events[index - 1]?.ns ?? -Infinity));
}

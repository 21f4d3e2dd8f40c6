/** Groups the lines of a cluster's members by message. */

import type { Visit } from '../../measure/sorted-lines.ts';
import { sortLines } from '../../measure/sorted-lines.ts';
import type { CitedLine } from '../../model/event.ts';
import type { Span } from '../../model/time-index.ts';
import { hullOf } from '../../model/time-index.ts';
import { isException, type Level } from '../../syntax/level.ts';
import type { Message } from '../../table/message-groups.ts';
import type { RecordTable } from '../../table/record-table.ts';

/** The lines of one message, oldest first. */
export interface MessageLines extends Span {
  readonly message: Message;
  readonly timeAt: (position: number) => number;
  readonly lineAt: (position: number) => CitedLine;
}

/** The span of each result is that of the services that log the message, so that it does not depend on their pods. */
export function collectMessages(table: RecordTable, isMember: (node: number) => boolean): readonly MessageLines[] {
  return [...sortLines(table, recordScanner(table, isMember))].map(([message, { count, nodes, timeAt, lineAt }]) => {
    message.count = count;
    for (const node of nodes) message.nodes.add(node);
    const services = [...new Set(nodes.map((node) => table.serviceOfNode[node] as number))];
    return {
      message,
      ...hullOf(services.map((service) => table.spanOfService[service] as Span)),
      timeAt,
      lineAt,
    };
  });
}

/** Visits each record once. A record with a stack trace has a message of its own for each last cause. */
function recordScanner(table: RecordTable, nodes: (node: number) => boolean): (visit: Visit<Message>) => void {
  const joined = new Map<Message, Map<Message, Message>>();
  const withCause = (message: Message, cause: Message): Message => {
    const byCause = joined.get(message) ?? new Map<Message, Message>();
    const both = byCause.get(cause) ?? {
      text: `${message.text} ${cause.text}`,
      // An exception at any level is at least a warning.
      level: Math.max(message.level, 1) as Level,
      types: new Set([...message.types, ...cause.types]),
      nodes: new Set(),
      count: 0,
    };
    joined.set(message, byCause.set(cause, both));
    return both;
  };
  return (visit) => {
    let [head, cause]: (Message | undefined)[] = [];
    let [row, headMs, headNode] = [0, 0, 0];
    const flush = (): void => {
      if (head !== undefined) visit(cause === undefined ? head : withCause(head, cause), row, headMs, headNode);
    };
    table.scan(
      ({ message, position, timeMs, node, isContinuation }) => {
        if (isContinuation && head !== undefined) {
          if (message === undefined) return;
          if (message.level < 2) visit(message, position, timeMs, node);
          else if (isException(message.text)) cause = message;
        } else if (!isContinuation || message === undefined || message.level < 2 || isException(message.text)) {
          flush();
          head = message;
          cause = undefined;
          row = position;
          headMs = timeMs;
          headNode = node;
        }
      },
      { nodes },
    );
    flush();
  };
}

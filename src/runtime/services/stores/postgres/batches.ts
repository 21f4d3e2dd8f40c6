/**
 * Splits a round trip between two of its statements. The transactions and the reply stay as the manual's chapter
 * "Message Flow" defines them, under "Pipelining" and "Multiple Statements in a Simple Query".
 */
import { isUtf8 } from 'node:buffer';
import { serialize } from 'pg-protocol';
import type { Batch, SplitBatch } from '../../proxy/protocol.ts';
import type { Execution, SqlClassifier } from '../sql-statement.ts';
import type { Command } from './analyze-sql.ts';
import {
  COMMIT,
  type Execute,
  HEADER_BYTES,
  mergeQuery,
  NO_IDLE_TIMEOUT,
  type PostgresRequest,
  query,
  typeAt,
} from './messages.ts';

/** The data of a COPY would have to overtake the held statements. */
const COPY = /(?:^|; )copy\b/i;

/** The transaction block after a command of a query. */
type Block = 'none' | 'implicit' | 'explicit';

export class BatchSplitter {
  private readonly classifier: SqlClassifier;
  private readonly parseCommands: (sql: string) => Command[];

  constructor(classifier: SqlClassifier, parseCommands: (sql: string) => Command[]) {
    this.classifier = classifier;
    this.parseCommands = parseCommands;
  }

  batchOf(request: PostgresRequest, isInTransaction: boolean): Batch<PostgresRequest> | undefined {
    const { bytes, executes, statement } = request;
    if (!statement?.isBatch || COPY.test(statement.template)) return undefined;
    if (executes !== undefined)
      return { points: this.pointsOf(executes), split: (count) => this.splitPipeline(request, executes, count) };
    const text = bytes.subarray(HEADER_BYTES, -1);
    const commands = typeAt(bytes, 0) === 'Q' && isUtf8(text) ? this.parseCommands(text.toString()) : [];
    const blocks = blocksOf(commands, isInTransaction);
    const points = this.pointsOf(commands.map(({ sql }) => ({ sql, values: [] })));
    const needsBlock = (count: number): boolean =>
      blocks[count - 1] === 'implicit' || (blocks[count - 1] === 'none' && commands[count]?.control !== 'begin');
    // Transaction control behaves differently in an implicit block and in the explicit one that replaces it.
    const lastControl = commands.findLastIndex(({ control }) => control !== undefined);
    if (points.length === 0 || points.some((count) => needsBlock(count) && count <= lastControl)) return undefined;
    const split = (count: number): SplitBatch<PostgresRequest> => {
      const endsBlock = blocks[count - 1] === 'explicit' && blocks.includes('none', count);
      const added = needsBlock(count) ? ['begin', NO_IDLE_TIMEOUT] : endsBlock ? [NO_IDLE_TIMEOUT] : [];
      return this.splitQuery(commands, count, added);
    };
    return { points, split };
  }

  /** Statements that concern only their own session need no preemption. */
  private pointsOf(executions: readonly Execution[]): number[] {
    return executions.flatMap((each, index) => (this.classifier.isHeld(each) ? index + 1 : [])).slice(0, -1);
  }

  /** A `Flush` does not end the transaction. After an error, the server itself skips the tail up to its `Sync`. */
  private splitPipeline(
    { bytes, expectsReply }: PostgresRequest,
    all: readonly Execute[],
    count: number,
  ): SplitBatch<PostgresRequest> {
    const executes = all.slice(0, count);
    const end = executes.at(-1)?.end;
    const head = this.classifier.request(Buffer.concat([bytes.subarray(0, end), serialize.flush()]), executes);
    return {
      head: { ...head, executes, lacksSync: true },
      tail: this.classifier.request(bytes.subarray(end), all.slice(count), expectsReply),
      merge: (first, rest) => [...first, ...rest],
    };
  }

  /** The `added` commands follow the head. A BEGIN among them keeps an implicit block open, with its earlier work. */
  private splitQuery(
    commands: readonly Command[],
    count: number,
    added: readonly string[],
  ): SplitBatch<PostgresRequest> {
    const texts = commands.map(({ sql }) => sql);
    const [head, tail] = [texts.slice(0, count).join(''), texts.slice(count).join('')];
    const requestOf = (sql: string, sent: string): PostgresRequest =>
      this.classifier.request(query(sent).bytes, [{ sql, values: [] }]);
    const needsCommit = added.includes('begin');
    return {
      head: { ...requestOf(head, head + added.join(';')), ownCommands: count },
      // The padding preserves the position in an error message.
      tail: requestOf(tail, head.replaceAll(/./gsu, ' ') + tail),
      skipsTailOnError: true,
      ...(needsCommit && { commit: COMMIT }),
      merge: (first, rest) => {
        const hidden = first.filter((message) => 'CZ'.includes(typeAt(message, 0))).slice(count);
        const end = 1 + rest.findIndex((message) => typeAt(message, 0) === 'Z');
        return [
          ...first.filter((message) => !hidden.includes(message)),
          ...(needsCommit ? mergeQuery(rest.slice(0, end), rest.slice(end)) : rest),
        ];
      },
    };
  }
}

function blocksOf(commands: readonly Command[], isInTransaction: boolean): Block[] {
  let block: Block = isInTransaction ? 'explicit' : 'none';
  return commands.map(({ control }) => {
    if (control === 'end') block = 'none';
    else block = control === 'begin' || block === 'explicit' ? 'explicit' : 'implicit';
    return block;
  });
}

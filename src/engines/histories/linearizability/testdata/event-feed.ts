/** Feeds a stream in tests, numbering the events in order. */
import type { Operation, Outcome, Value } from '../../history.ts';
import type { LinearizabilityStream, StreamVerdict } from '../linearizability-stream.ts';

export class EventFeed {
  private readonly stream: LinearizabilityStream;
  private readonly operations: Operation[] = [];
  private events = 0;

  constructor(stream: LinearizabilityStream) {
    this.stream = stream;
  }

  /** Returns the operation id. */
  invoke(invocation: Pick<Operation, 'process' | 'f' | 'key' | 'input'>): number {
    const id = this.operations.length;
    const invoked = this.events++;
    const open = { output: null, outcome: 'open', completed: Infinity } as const;
    const operation = { id, ...invocation, ...open, invoked, invokedLine: invoked + 1 };
    this.operations.push(operation);
    this.stream.invoke(operation);
    return id;
  }

  complete(id: number, outcome: Outcome, output: Value = null): StreamVerdict {
    const completed = this.events++;
    return this.stream.complete({ ...this.operations[id]!, outcome, output, completed, completedLine: completed + 1 });
  }
}

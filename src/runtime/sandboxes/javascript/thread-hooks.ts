/** Routes the thread's error handling to a simulated process for the duration of one step. */

type Callback = (...args: unknown[]) => unknown;

export interface ErrorHandler {
  guard(callback: Callback, args?: readonly unknown[]): void;
  handleRejection(reason: unknown, promise: unknown): void;
  writeLine(descriptor: 2, text: string): void;
}

const thread = process as unknown as { emit: Callback; nextTick: (callback: Callback, ...args: unknown[]) => void };
const errors = Error as { prepareStackTrace: unknown; stackTraceLimit: number };

let handler: ErrorHandler | undefined;
let { emit, nextTick } = thread;
let { prepareStackTrace, stackTraceLimit } = errors;

export function installHooks(owner: ErrorHandler, formatStack: typeof Error.prepareStackTrace): void {
  handler = owner;
  ({ emit, nextTick } = thread);
  ({ prepareStackTrace, stackTraceLimit } = errors);
  thread.emit = interceptEvent;
  thread.nextTick = guardedNextTick;
  errors.prepareStackTrace = formatStack;
}

export function removeHooks(): void {
  handler = undefined;
  thread.emit = emit;
  thread.nextTick = nextTick;
  errors.prepareStackTrace = prepareStackTrace;
  errors.stackTraceLimit = stackTraceLimit;
}

/** Unlike a listener, this hides a node's rejections and warnings from the thread's own listeners. */
function interceptEvent(name: unknown, ...args: unknown[]): unknown {
  if (name === 'unhandledRejection') handler?.handleRejection(args[0], args[1]);
  else if (name === 'warning') handler?.guard(() => handler?.writeLine(2, String(args[0])));
  else if (name !== 'rejectionHandled') return emit.call(process, name, ...args);
  return true;
}

/** Node's streams call the program from their own ticks, where an exception would corrupt the tick queue. */
function guardedNextTick(callback: Callback, ...args: unknown[]): void {
  const owner = handler;
  if (owner === undefined || typeof callback !== 'function') nextTick(callback, ...args);
  else nextTick(() => owner.guard(callback, args));
}

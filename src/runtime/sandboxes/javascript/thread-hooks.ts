/** Routes the thread's own error handling to the running process. Between steps, the thread behaves as usual. */
import { runningIfAny } from './simulated-process.ts';

type Callback = (...args: unknown[]) => unknown;

/** Returns a function that removes the hooks. */
export function installThreadHooks(): () => void {
  const target = process as unknown as { emit: Callback; nextTick: (callback: Callback, ...args: unknown[]) => void };
  const { emit, nextTick } = target;

  // Unlike a listener, this hides a node's rejections and warnings from the thread's other listeners.
  target.emit = (name, ...args) => {
    const owner = runningIfAny();
    if (owner === undefined) return emit.call(process, name, ...args);
    if (name === 'unhandledRejection') owner.handleRejection(args[0], args[1]);
    else if (name === 'warning') owner.guard(() => owner.writeLine(2, String(args[0])));
    else if (name !== 'rejectionHandled') return emit.call(process, name, ...args);
    return true;
  };

  // Node's streams call the program from their own ticks, where an exception would end the thread.
  target.nextTick = (callback, ...args) => {
    const owner = runningIfAny();
    if (owner === undefined || typeof callback !== 'function') nextTick(callback, ...args);
    else nextTick(() => owner.guard(callback, args));
  };

  return () => {
    target.emit = emit;
    target.nextTick = nextTick;
  };
}

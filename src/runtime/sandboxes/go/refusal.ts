/** Names the function that used an unsupported feature, since that is often one of a dependency. */
import { NotSimulatable } from '../../../kernel/sandbox.ts';

const FRAMES_MAX = 100;
/** The standard packages that lead to a system call. The linker replaces each slash with `_`. */
const STANDARD_PACKAGE =
  /^(?:net|os|syscall|internal|runtime|context|crypto|sync|io|path|log|time|wasm)(?:_\w+)?(?:\.|$)/;

/** Call this within an import of the module, while the WebAssembly stack has the frames. */
export function refuse(clause: string): never {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = FRAMES_MAX;
  const { stack = '' } = new Error(clause);
  Error.stackTraceLimit = stackTraceLimit;
  const frames = stack.match(/(?<=at )\S+(?= \(wasm:)/g) ?? [];
  // A goroutine that has been resumed has only its newer frames on that stack.
  const caller = frames.find((name) => !STANDARD_PACKAGE.test(name)) ?? frames.findLast((name) => name.includes('.'));
  throw new NotSimulatable(caller === undefined ? clause : `${clause} in ${caller.replace(/\.__(\w+)_\./, '.(*$1).')}`);
}

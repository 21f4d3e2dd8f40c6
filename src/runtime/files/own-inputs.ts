/**
 * The project files that quorate itself has read, such as uploads and stub modules. No trace of a process has them. The
 * set also keeps those of earlier calls, which at worst discards a result that was still valid.
 */
export const ownInputs: Set<string> = new Set();

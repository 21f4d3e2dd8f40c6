/** The body of a thread from `context.threads`: passes each message to the tool's `thread` handler, in order. */

import { type MessagePort, parentPort, workerData } from 'node:worker_threads';
import { createBudget } from '../../kernel/budget.ts';
import { invariant } from '../../kernel/invariant.ts';
import { createTextFiles, createUnrestrictedFiles } from '../files/text-files.ts';
import type { FindTool } from '../registry/tool-registry.ts';
import { encodeError, processClockMs } from '../sandboxes/thread-messages.ts';
import { createCallCache } from '../store/call-cache.ts';
import type { ToolThreadReply, ToolThreadStart } from './tool-threads.ts';

/** Call it from the thread's entry point if `workerData.isToolThread` is set. */
export async function serveToolThread(findTool: FindTool): Promise<void> {
  const { toolName, fileRoots, workingDirectory, cacheDirectory, limitMs, deadlineMs, cancelled } =
    workerData as ToolThreadStart;
  const port = parentPort as MessagePort;
  const { thread } = await findTool(toolName);
  invariant(thread !== undefined, `${toolName} defines a thread function`);
  const handle = thread({
    files:
      fileRoots === 'all'
        ? createUnrestrictedFiles(workingDirectory ?? '.')
        : createTextFiles(fileRoots, workingDirectory),
    cache: cacheDirectory === undefined ? undefined : createCallCache(cacheDirectory),
    budget: createBudget({
      steps: Number.MAX_SAFE_INTEGER,
      deadline: { nowMs: processClockMs, atMs: deadlineMs, limitMs },
      isInterrupted: () => Atomics.load(cancelled, 0) !== 0,
    }),
  });
  const reply = async (message: unknown): Promise<void> => {
    try {
      port.postMessage({ result: await handle(message) } satisfies ToolThreadReply);
    } catch (error) {
      port.postMessage({ error: encodeError(error) } satisfies ToolThreadReply);
    }
  };
  let previous = Promise.resolve();
  port.on('message', (message: unknown) => {
    previous = previous.then(() => reply(message));
  });
}

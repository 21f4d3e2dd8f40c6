/** The interface for calling tools, either on the current thread or in a worker pool. */
import type { CallOutcome } from '../registry/call-tool.ts';

export interface CallOptions {
  /** Client identity, for fair scheduling and the limits per client. Calls without it count as a single client. */
  readonly client?: string;
  /** An id of the caller's credential. Only a call with the same one joins a job. */
  readonly credential?: string;
  /** Replaces the folders that a call in the server's pool may read. */
  readonly fileRoots?: readonly string[];
  /** Ends the call with `call/cancelled`. */
  readonly signal?: AbortSignal;
  /** Exhausts the call's budget, so that it returns a partial result early. The server's pool ignores it. */
  readonly interruption?: AbortSignal | undefined;
  /** Starts listening for Ctrl-C, if an in-process tool asks for it; see `ToolContext.abortOnInterrupt`. */
  readonly listenForInterrupt?: (() => AbortSignal) | undefined;
  /** Receives progress: `done` of `total` units. */
  readonly progress?: (done: number, total: number, message: string) => void;
  /** For an in-process tool; see `ToolContext`. */
  readonly notice?: ((text: string) => void) | undefined;
  readonly outputPaths?: readonly string[] | undefined;
  /** Receives the HTML page for the user, if the tool renders one; see `ToolContext.showPage`. */
  readonly showPage?: ((html: string) => void) | undefined;
}

export interface ToolExecutor {
  /** Calls the tool with unvalidated arguments. Never rejects: all problems are returned as failures. */
  call(toolName: string, args: unknown, options?: CallOptions): Promise<CallOutcome>;
  close(): Promise<void>;
}

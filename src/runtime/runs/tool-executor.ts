/**
 * Calls tools, whether they run in this thread or in a pool of workers.
 */
import type { Result } from '../../kernel/failure.ts';
import type { ToolAnswer } from '../registry/define-tool.ts';

export interface CallOptions {
  /** Who asks. Clients get fair shares of the threads; calls without a name are one client's. */
  readonly client?: string;
  /** Ends the call with `call/cancelled`. */
  readonly signal?: AbortSignal;
  /** Exhausts the call's budget, so that it answers early with what it has. The server's pool ignores it. */
  readonly interruption?: AbortSignal | undefined;
  /** Receives progress: `done` of `total` units. */
  readonly progress?: (done: number, total: number, message: string) => void;
  /** Receives the page for the person, if the tool draws one; see `ToolContext.showPage`. */
  readonly showPage?: ((html: string) => void) | undefined;
}

export interface ToolExecutor {
  /** Calls the tool with unchecked arguments. Never rejects: all problems are returned as failures. */
  call(toolName: string, args: unknown, options?: CallOptions): Promise<Result<ToolAnswer>>;
  close(): Promise<void>;
}

/** What a call asks to read, and the services that read it. */

import type { Budget, Progress } from '../../../kernel/budget.ts';
import type { CallCache, TextFiles, Threads, TimeoutRunner } from '../../../kernel/call-services.ts';
import type { LogFormat } from '../model/log-format.ts';
import type { Role } from '../syntax/field-names.ts';

export interface LogInput {
  readonly logs?: readonly { readonly text: string; readonly node?: string | undefined }[] | undefined;
  readonly paths?: readonly string[] | undefined;
  readonly nodes?: readonly string[] | undefined;
  readonly system?: string | undefined;
  readonly roles?: Readonly<Partial<Record<Role | 'pattern' | 'zone', string | undefined>>> | undefined;
}

export interface LogContext {
  readonly budget: Budget;
  readonly progress: Progress;
  readonly files: TextFiles;
  readonly products: LogProducts;
  readonly cache?: CallCache | undefined;
  readonly keepHeapSmall?: (() => void) | undefined;
  readonly threads?: Threads | undefined;
  readonly runWithTimeout?: TimeoutRunner | undefined;
}

/** The knowledge of the catalog, which an engine may not import. */
export interface LogProducts {
  /** The formats of one product and its companions, or all formats. */
  readonly formatsFor: (system?: string) => readonly LogFormat[];
  /** The status command that printed this text, if `audit_cluster` reads its output. */
  readonly statusCommandOf: (text: string) => string | undefined;
}

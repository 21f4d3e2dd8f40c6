/** The server's dependencies. They are injected so that stdio, HTTP and tests serve the same content. */
import type { Logger } from 'pino';
import type { BibliographyEntry, GlossaryEntry } from '../../catalog/knowledge/entries.ts';
import type { RunReader } from '../../runtime/registry/define-tool.ts';
import type { ToolListing } from '../../runtime/registry/tool-registry.ts';
import type { ToolExecutor } from '../../runtime/threads/tool-executor.ts';
import type { PromptDefinition } from './prompt.ts';

/** Claude Code truncates longer instructions. */
export const INSTRUCTIONS_LENGTH_MAX = 4_096;

export interface ServerDependencies {
  readonly registry: ToolListing;
  readonly executor: ToolExecutor;
  readonly runs: RunReader;
  readonly prompts: readonly PromptDefinition[];
  /** The persona, Markdown: the resource `quorate://agent`. */
  readonly agentCard: string;
  /** Shown to the model when a host connects; at most {@link INSTRUCTIONS_LENGTH_MAX} characters. */
  readonly instructions: string;
  readonly knowledge: {
    readonly bibliography: readonly BibliographyEntry[];
    readonly glossary: readonly GlossaryEntry[];
  };
  /** Whether calls read the client's MCP roots. Only for a local server without a configured or default folder. */
  readonly usesClientRoots?: boolean;
  readonly version: string;
  readonly logger: ServerLogger;
}

export type ServerLogger = Pick<Logger, 'debug' | 'info' | 'warn' | 'error'>;

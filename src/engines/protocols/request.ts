/**
 * Client requests and responses, shared by all protocols.
 */
import type { NodeIndex } from '../../kernel/units.ts';

/** A client command. Each protocol defines its own kinds; `read` and `write` of a key mean the same in all of them. */
export interface Command {
  readonly kind: string;
  readonly key?: number;
  readonly value?: number;
  /** The expected current value of a compare-and-set. */
  readonly expected?: number | null;
  /** Members, targets and other node lists of administrative commands. */
  readonly nodes?: readonly NodeIndex[];
}

/** `failed` means that the command definitely had no effect. Without a response, the outcome is unknown. */
export type Response =
  | { readonly status: 'ok'; readonly value?: ResponseValue }
  | { readonly status: 'failed'; readonly reason: string }
  /** This node cannot serve the request, so the client may retry elsewhere. `to` is an optional hint. */
  | { readonly status: 'redirect'; readonly to?: NodeIndex };

export type ResponseValue = number | null | readonly number[];

/** A client request, identified by `client` and `number`. A client sends one request at a time, numbered from 1. */
export interface Request {
  readonly client: number;
  readonly number: number;
  readonly command: Command;
}

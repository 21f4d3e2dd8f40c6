/**
 * Client requests and responses, shared by all protocols.
 */
import type { NodeIndex } from '../../kernel/units.ts';

/** What a client asks. A protocol names its own kinds; `read` and `write` of a key mean the same everywhere. */
export interface Command {
  readonly kind: string;
  readonly key?: number;
  readonly value?: number;
  /** For compare-and-set: the value that must be there. */
  readonly expected?: number | null;
  /** Members, targets and other node lists of administrative commands. */
  readonly nodes?: readonly NodeIndex[];
}

/** What a client is told. `failed` means that the command certainly has no effect; no answer at all leaves it open. */
export type Response =
  | { readonly status: 'ok'; readonly value?: ResponseValue }
  | { readonly status: 'failed'; readonly reason: string }
  /** Not here; `to` where the node knows better. The client may ask again elsewhere. */
  | { readonly status: 'redirect'; readonly to?: NodeIndex };

export type ResponseValue = number | null | readonly number[];

/**
 * A client's request. `client` and `number` identify it; a client has one request open at a time and numbers them from
 * 1.
 */
export interface Request {
  readonly client: number;
  readonly number: number;
  readonly command: Command;
}

/**
 * Maelstrom protocol messages: one JSON object per line, with `src`, `dest` and `body`.
 *
 * A message is forwarded verbatim, so no number is rounded in transit.
 */
import { isObject } from '../../kernel/defined.ts';
import type { Value } from '../histories/history.ts';
import { parseLargeNumbersAs } from './exact-json.ts';

export interface Body {
  readonly type: string;
  readonly msg_id?: number;
  readonly in_reply_to?: number;
  readonly [field: string]: Value | undefined;
}

export interface Message {
  readonly src: string;
  readonly dest: string;
  readonly body: Body;
}

/** A message, and the text that goes over the wire. */
export interface Envelope extends Message {
  readonly text: string;
}

/** The record of a message that a node has sent. */
export interface SentMessage {
  readonly src: string;
  readonly dest: string;
  readonly type: string;
  readonly text: string;
}

export function envelope(message: Message): Envelope {
  return { ...message, text: JSON.stringify(message) };
}

/** Parses a line of a node's output. Returns an error description if it is invalid. */
export function readMessage(text: string): Envelope | string {
  const message = parseJson(text);
  if (message === undefined) return 'is not JSON';
  if (!isObject(message)) return 'is not a JSON object';
  const { src, dest, body } = message;
  if (typeof src !== 'string' || typeof dest !== 'string') return 'has no "src" and "dest"';
  if (!isObject(body)) return 'has no "body"';
  // Messages between nodes are free-form and need no type.
  const { type = '' } = body;
  return { src, dest, body: { ...body, type: typeof type === 'string' ? type : '' }, text };
}

/** JavaScript rounds integers from 2^53 on, so two ids could collide. Such numbers are read as strings. */
function parseJson(text: string): unknown {
  try {
    return parseLargeNumbersAs(text, (digits) => digits);
  } catch {
    return undefined;
  }
}

/** Maelstrom's definite errors: the request did not take effect. All other errors are indeterminate. */
const DEFINITE_ERRORS: ReadonlySet<unknown> = new Set([1, 10, 11, 12, 14, 20, 21, 22, 30]);

export const KEY_DOES_NOT_EXIST = 20;
export const KEY_ALREADY_EXISTS = 21;
export const PRECONDITION_FAILED = 22;
export const NOT_SUPPORTED = 10;

export function isDefiniteError(error: Body): boolean {
  return DEFINITE_ERRORS.has(error.code);
}

export function errorBody(code: number, text: string): Body {
  return { type: 'error', code, text };
}

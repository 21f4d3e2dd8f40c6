/** Code shared by the two MongoDB Raft models: server names, action codes and the OnePrimaryPerTerm invariant. */
import { invariantFrom, type SystemProperty } from '../transition-system.ts';

export function serverName(server: number): string {
  return `n${server + 1}`;
}

const KIND_SHIFT = 12;
const SERVER_SHIFT = 8;
const NIBBLE = 0b1111;
const OTHER_MASK = 0xff;

/**
 * Encodes an action: its kind, the acting server, another server or a server set, and an index among equivalent steps.
 */
export function codeOf(kind: number, server: number, other: number, choice = 0): number {
  return (choice << (KIND_SHIFT + 4)) | (kind << KIND_SHIFT) | (server << SERVER_SHIFT) | other;
}

export function decodeAction(code: number): { readonly kind: number; readonly server: number; readonly other: number } {
  return { kind: (code >>> KIND_SHIFT) & NIBBLE, server: (code >>> SERVER_SHIFT) & NIBBLE, other: code & OTHER_MASK };
}

/** Requires a state layout that starts with one word per server. */
export function onePrimaryPerTerm(
  servers: number,
  isPrimary: (server: number) => boolean,
  termOf: (server: number) => number,
  source: string,
): SystemProperty {
  const twoPrimaries = (words: Int32Array, at: number): string | undefined => {
    for (let i = 0; i < servers; i++) {
      const one = words[at + i] as number;
      for (let j = i + 1; isPrimary(one) && j < servers; j++) {
        const other = words[at + j] as number;
        if (isPrimary(other) && termOf(one) === termOf(other))
          return `${serverName(i)} and ${serverName(j)} are both primary in term ${termOf(one)}`;
      }
    }
    return undefined;
  };
  return {
    name: 'OnePrimaryPerTerm',
    statement: 'No two primaries are in the same term.',
    source,
    ...invariantFrom(twoPrimaries),
  };
}

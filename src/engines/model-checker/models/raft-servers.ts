/**
 * What the two models of Raft at MongoDB have in common: the names of servers, the codes of actions, and that a term
 * has one primary.
 */
import { alwaysFree, type SystemProperty } from '../transition-system.ts';

export function serverName(server: number): string {
  return `n${server + 1}`;
}

const KIND_SHIFT = 12;
const SERVER_SHIFT = 8;
const NIBBLE = 0b1111;
const OTHER_MASK = 0xff;

/** The code of an action: in which of several ways, its kind, the server that acts, and another server or a set. */
export function codeOf(kind: number, server: number, other: number, way = 0): number {
  return (way << (KIND_SHIFT + 4)) | (kind << KIND_SHIFT) | (server << SERVER_SHIFT) | other;
}

export function partsOfCode(code: number): { readonly kind: number; readonly server: number; readonly other: number } {
  return { kind: (code >>> KIND_SHIFT) & NIBBLE, server: (code >>> SERVER_SHIFT) & NIBBLE, other: code & OTHER_MASK };
}

/** For states that have the words of the servers first. */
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
    ...alwaysFree(twoPrimaries),
  };
}

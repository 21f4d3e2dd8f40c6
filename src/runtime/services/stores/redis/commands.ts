/** Finds the keys that a Redis command reads and writes, from the server's reply to `COMMAND`. */

import type { RespValue } from '../../../../kernel/resp.ts';
import type { Access } from '../../proxy/statements.ts';

type List = readonly RespValue[];

export class CommandTable {
  private readonly entries = new Map<string, List>();

  constructor(reply: RespValue) {
    for (const entry of listOf(reply).map(listOf))
      for (const each of [entry, ...listOf(entry[9]).map(listOf)]) this.entries.set(textOf(each[0]), each);
  }

  /** The access of a command without keys, such as `SCAN` or `FLUSHDB`, is unknown. */
  accessOf(words: readonly string[]): Access & { readonly isRead: boolean } {
    const entry = this.entryOf(words);
    const flags = listOf(entry[2]).map(textOf);
    const [first = 0, last = 0, step = 1] = entry.slice(3, 6).map(Number);
    const keys = flags.includes('movablekeys')
      ? listOf(entry[8]).flatMap((spec) => keysOfSpec(spec, words))
      : range(words, first, last < 0 ? words.length + last : last, step);
    const isRead = flags.includes('readonly');
    return keys.length === 0 ? { isRead } : { isRead, reads: keys, writes: isRead ? [] : keys };
  }

  /** Whether a replica rejects the command. */
  isWrite(words: readonly string[]): boolean {
    return listOf(this.entryOf(words)[2]).map(textOf).includes('write');
  }

  private entryOf(words: readonly string[]): List {
    const [name = '', subcommand] = words.slice(0, 2).map((word) => word.toLowerCase());
    return this.entries.get(`${name}|${subcommand}`) ?? this.entries.get(name) ?? [];
  }
}

/** Applies a key specification, which Redis has since version 7. */
function keysOfSpec(spec: RespValue, words: readonly string[]): string[] {
  const [begin, find] = ['begin_search', 'find_keys'].map((name) => fieldOf(fieldOf(spec, name), 'spec'));
  const number = (name: string): number => Number(fieldOf(find, name));
  const keyword = textOf(fieldOf(begin, 'keyword'));
  const start = keyword
    ? words.findIndex((word) => word.toUpperCase() === keyword) + 1
    : Number(fieldOf(begin, 'index'));
  const step = number('keystep');
  if (fieldOf(find, 'keynumidx') !== undefined) {
    const first = start + number('firstkey');
    return range(words, first, first + step * (Number(words[start + number('keynumidx')]) - 1), step);
  }
  const last = number('lastkey');
  const remaining = Math.floor((words.length - start) / (number('limit') || 1));
  return range(words, start, start + (last < 0 ? remaining + last : last), step);
}

function range(words: readonly string[], first: number, last: number, step: number): string[] {
  return first > 0 ? words.slice(first, last + 1).filter((_, index) => index % step === 0) : [];
}

function fieldOf(map: RespValue | undefined, name: string): RespValue | undefined {
  return listOf(map).find((_, index, items) => index % 2 === 1 && textOf(items[index - 1]) === name);
}

export function listOf(value: RespValue | undefined): List {
  return Array.isArray(value) ? value : [];
}

export function textOf(value: RespValue | undefined): string {
  return Buffer.isBuffer(value) ? value.toString() : '';
}

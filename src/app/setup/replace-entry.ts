/**
 * Merges a new server entry with the one that it replaces, so that `setup --force` keeps the user's own settings.
 *
 * `--files` and `--run` grant access, so they are never inherited: the new entry has exactly those of the command.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Server } from './settings-format.ts';

export interface Replacement {
  readonly server: Server;
  /** Property names and options of the old entry, without property values: `env` can hold secrets. */
  readonly kept: readonly string[];
  readonly dropped: readonly string[];
}

/** A flag with its values, e.g. `['--limit', 'threads=4']`. */
type Option = readonly string[];

export function replaceEntry(present: unknown, server: Server): Replacement {
  const isObject = typeof present === 'object' && present !== null && !Array.isArray(present);
  const { command, args, ...properties } = (isObject ? present : {}) as Readonly<Record<string, unknown>>;
  const own = Object.keys(properties).filter((name) => !isDeepStrictEqual(properties[name], server[name]));
  const words = [command, ...(Array.isArray(args) ? args : [])].map(String);
  const serveIndex = words.indexOf('serve');
  // The settings of another program, and its secrets, must not reach this one.
  if (serveIndex < 0 || !words.slice(0, serveIndex).some((word) => /quorate/i.test(word))) {
    return { server, kept: [], dropped: own };
  }
  const [program = '', ...given] = server.args;
  const wanted = optionsOf(given.slice(1));
  const extra = optionsOf(words.slice(serveIndex + 1)).filter(
    (option) => !wanted.some((each) => isDeepStrictEqual(each, option)),
  );
  const isGranted = wanted.some(([flag]) => flag === '--files');
  // `--files` without a folder denies access, so it stays unless the command names a folder.
  const isDropped = ([flag, ...values]: Option): boolean =>
    flag === '--run' || (flag === '--files' && (values.length > 0 || isGranted));
  const inherited = extra.filter((option) => !isDropped(option));
  const remaining = wanted.filter(([flag]) => !inherited.some(([other]) => other === flag));
  return {
    server: { ...properties, ...server, args: [program, 'serve', ...remaining.flat(), ...inherited.flat()] },
    kept: [...own.filter((name) => !(name in server)), ...inherited.map((option) => option.join(' '))],
    dropped: [...own.filter((name) => name in server), ...extra.filter(isDropped).map((option) => option.join(' '))],
  };
}

function optionsOf(words: readonly string[]): Option[] {
  const options: string[][] = [];
  for (const word of words.flatMap((each) => /^(--[^=]+)=(.*)$/s.exec(each)?.slice(1) ?? [each])) {
    const current = options.at(-1);
    if (current === undefined || word.startsWith('--')) options.push([word]);
    else current.push(word);
  }
  return options;
}

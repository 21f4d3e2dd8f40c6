/**
 * Merges a new server entry with the entry that it replaces, so that `setup --force` keeps the user's settings.
 *
 * `--files`, `--run` and `--sources` on the command line replace the old entry's option of that name. All other options are inherited.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Server } from './settings-format.ts';

export interface Replacement {
  readonly server: Server;
  /**
   * Property names and options kept from the old entry. Property values are omitted, since `env` can contain secrets.
   */
  readonly kept: readonly string[];
  readonly dropped: readonly string[];
}

/** A flag with its values, e.g. `['--limit', 'threads=4']`. */
type Option = readonly string[];

/** With `reset`, nothing is inherited. */
export function replaceEntry(existing: unknown, server: Server, reset = false): Replacement {
  const isObject = typeof existing === 'object' && existing !== null && !Array.isArray(existing);
  const { command, args, ...properties } = (isObject ? existing : {}) as Readonly<Record<string, unknown>>;
  const customProperties = Object.keys(properties).filter((name) => !isDeepStrictEqual(properties[name], server[name]));
  const words = [command, ...(Array.isArray(args) ? args : [])].map(String);
  const serveIndex = words.indexOf('serve');
  // Never inherit the settings or secrets of a different program.
  if (serveIndex < 0 || !words.slice(0, serveIndex).some((word) => /quorate/i.test(word))) {
    return { server, kept: [], dropped: customProperties };
  }
  const [program = '', ...newArgs] = server.args;
  const requested = optionsOf(newArgs.slice(1));
  const extra = optionsOf(words.slice(serveIndex + 1)).filter(
    (option) => !requested.some((each) => isDeepStrictEqual(each, option)),
  );
  const isDropped = ([flag]: Option): boolean =>
    (flag === '--run' || flag === '--files' || flag === '--sources') && requested.some(([other]) => other === flag);
  if (reset) return { server, kept: [], dropped: [...customProperties, ...extra.map((option) => option.join(' '))] };
  const inherited = extra.filter((option) => !isDropped(option));
  const remaining = requested.filter(([flag]) => !inherited.some(([other]) => other === flag));
  return {
    server: { ...properties, ...server, args: [program, 'serve', ...remaining.flat(), ...inherited.flat()] },
    kept: [...customProperties.filter((name) => !(name in server)), ...inherited.map((option) => option.join(' '))],
    dropped: [
      ...customProperties.filter((name) => name in server),
      ...extra.filter(isDropped).map((option) => option.join(' ')),
    ],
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

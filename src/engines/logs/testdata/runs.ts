/**
 * Loads the incidents in `runs/` and `cases/`. Each file starts with a header:
 *
 * - `first:` the modes accepted as the top finding.
 * - `quotes:` words of the line that the top finding must cite first, if it may name no cause.
 * - `never:` the modes that must not be reported.
 * - `clocks:` the clock offset of each log in ms.
 * - `source:` the origin of a public incident, whose names, times and ids were changed.
 *
 * Each log then starts with `== <name>`.
 */
import { readdirSync, readFileSync } from 'node:fs';
import type { KnownIncident } from './mutations.ts';

export interface TestIncident extends KnownIncident {
  readonly quotes: string;
  readonly never: readonly string[];
  readonly clocks: readonly number[];
}

export function readRuns(folder = 'runs'): readonly TestIncident[] {
  const path = `${import.meta.dirname}/${folder}`;
  return readdirSync(path).map((file) => {
    const [header = '', ...logs] = readFileSync(`${path}/${file}`, 'utf8').split(/^== /m);
    const headerValues = (name: string): readonly string[] =>
      new RegExp(`^${name}: (.*)$`, 'm').exec(header)?.[1]?.split(' ') ?? [];
    return {
      name: file,
      accept: headerValues('first'),
      quotes: headerValues('quotes').join(' '),
      never: headerValues('never'),
      clocks: headerValues('clocks').map(Number),
      logs: logs.map((text) => {
        const [name = '', ...lines] = text.trimEnd().split('\n');
        return { name, text: lines.join('\n') };
      }),
    };
  });
}

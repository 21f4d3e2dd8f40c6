/**
 * The incidents in `runs/` and `cases/`. Their first lines say what must come `first:` (any of these modes) and what
 * must be reported `never:`; `clocks:` are the offsets in ms in the order of the logs; `source:` is where a public
 * incident comes from, with other names, times and ids. Each log begins with `== its
 * name`.
 */
import { readdirSync, readFileSync } from 'node:fs';
import type { KnownIncident } from './cuts.ts';

export interface TestIncident extends KnownIncident {
  readonly never: readonly string[];
  readonly clocks: readonly number[];
}

export function readRuns(folder = 'runs'): readonly TestIncident[] {
  const path = `${import.meta.dirname}/${folder}`;
  return readdirSync(path).map((file) => {
    const [head = '', ...logs] = readFileSync(`${path}/${file}`, 'utf8').split(/^== /m);
    const told = (name: string): readonly string[] =>
      new RegExp(`^${name}: (.*)$`, 'm').exec(head)?.[1]?.split(' ') ?? [];
    return {
      name: file,
      accept: told('first'),
      never: told('never'),
      clocks: told('clocks').map(Number),
      logs: logs.map((text) => {
        const [name = '', ...lines] = text.trimEnd().split('\n');
        return { name, text: lines.join('\n') };
      }),
    };
  });
}

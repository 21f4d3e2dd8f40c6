/**
 * What is made of the lines of each product, in files that a person can read: `NAME/testdata/log.txt` holds lines as
 * it writes them, each followed by the event that it tells of. Add lines, run `npx vitest run src/catalog/products -u`, and read
 * the diff.
 */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { LogEvent } from '../../engines/logs/event.ts';
import { readTestLog } from '../../engines/logs/testdata/all-formats.ts';

const ARROW = '    → ';
const NAMES = '    names: ';

const samplesOf = (name: string): string => `${import.meta.dirname}/${name}/testdata/log.txt`;

test.each(readdirSync(import.meta.dirname).filter((name) => existsSync(samplesOf(name))))(
  'lines of %s',
  async (name) => {
    const path = samplesOf(name);
    const lines = readFileSync(path, 'utf8')
      .split('\n')
      .filter((line) => line !== '' && !line.startsWith(ARROW) && !line.startsWith(NAMES));
    await expect(annotated(lines)).toMatchFileSnapshot(path);
  },
);

function annotated(lines: readonly string[]): string {
  const log = readTestLog({ name: 'log', text: [lines.join('\n')] }, 0);
  const events = new Map(log.events.map((event) => [event.line, event]));
  const text = lines.flatMap((line, index) => {
    const event = events.get(index + 1);
    return event === undefined ? [line] : [line, ARROW + eventText(event)];
  });
  const names = [
    ...log.writers.map(({ ownNames }) => `own ${[...ownNames].join(' ')}`),
    ...log.sameNames.map(sameText),
  ];
  return `${[...text, ...names.map((each) => NAMES + each)].join('\n')}\n`;
}

function eventText({ type, system, details }: LogEvent): string {
  const told = Object.entries(details).filter(([, value]) => value !== undefined);
  return [`${system} ${type}`, ...told.map(([name, value]) => `${name}=${value}`)].join(' ');
}

function sameText(names: readonly string[]): string {
  return `same ${names.join(' ')}`;
}

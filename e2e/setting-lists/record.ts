/** Records the settings of real programs in the catalog: `node e2e/setting-lists/record.ts [LIST...]`. */
import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { listFile } from '../../src/catalog/products/testdata/setting-lists.ts';
import { askProgram } from '../setting-lists.ts';
import { PROGRAMS } from './programs.ts';

const lists = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(PROGRAMS);
using scratch = mkdtempDisposableSync(join(tmpdir(), 'quorate-settings-'));

for (const list of lists) {
  const lines: string[] = [];
  const current = new Map<string, string>();
  for (const program of PROGRAMS[list] ?? []) {
    const listed = await askProgram(program, scratch.path, process.env as Record<string, string>);
    lines.push(`# ${program.title} ${listed[0]?.release}`);
    for (const { name, value } of listed) {
      // A later program adds only its other settings and defaults.
      if (current.has(name) && (value === '' || current.get(name) === value)) continue;
      if (!current.has(name)) current.set(name, value);
      lines.push(`${name}\t${value}`.trim());
    }
  }
  mkdirSync(new URL('.', listFile(list)), { recursive: true });
  writeFileSync(listFile(list), `${lines.join('\n')}\n`);
}

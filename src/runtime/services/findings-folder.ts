/** Lists the saved findings of a project. */
import { readdirSync } from 'node:fs';
import { isAllowed, isDirectory, type ProgramScope } from '../files/find-program.ts';

export function listFindings(folder: string, scope: ProgramScope): string[] {
  const names = isDirectory(folder) && isAllowed(folder, scope) ? readdirSync(folder).sort() : [];
  return names.flatMap((name) => /^([\w-]+)\.yaml$/.exec(name)?.[1] ?? []);
}

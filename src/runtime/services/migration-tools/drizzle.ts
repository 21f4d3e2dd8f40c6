/** drizzle-orm 0.45, which has one transaction for all pending files. Version 1.0 has a folder per migration. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { fail, renderReceived } from '../../../kernel/failure.ts';
import { jsonOrText } from '../../../kernel/services/json-or-text.ts';
import { withoutMarkers } from './plain.ts';
import { PRISMA } from './prisma.ts';
import { type Folder, type MigrationFile, type Tool, whole } from './tool.ts';

const JOURNAL = 'meta/_journal.json';

export const DRIZZLE: Tool = {
  title: 'Drizzle',
  naming: `an entry in ${JOURNAL}, which drizzle-kit generate --custom adds`,
  recognizer: (folder) => {
    if (folder.names.includes(JOURNAL)) return (name) => !name.includes('/');
    return folder.names.some((name) => name.endsWith('/snapshot.json')) ? PRISMA.recognizer(folder) : () => false;
  },
  list: (folder) => (folder.names.includes(JOURNAL) ? readJournal(folder) : PRISMA.list(folder)),
  parse: ({ text }) => whole(withoutMarkers(text), 'run'),
  allowsEqualVersions: true,
  byteOrderMark: 'sqlite',
  enforcesForeignKeys: true,
};

function readJournal({ path: folder, names }: Folder): MigrationFile[] {
  const path = join(folder, JOURNAL);
  const schema = z.object({ entries: z.array(z.object({ tag: z.string(), when: z.number() })) });
  const { data } = schema.safeParse(jsonOrText(readFileSync(path, 'utf8').trim()));
  const files = data?.entries.map(({ tag, when }) => ({ path: `${tag}.sql`, version: String(when) }));
  const absent = files?.find((file) => !names.includes(file.path));
  if (files === undefined || absent)
    return fail('input/invalid', {
      message: absent ? `Drizzle's journal lists ${absent.path}, which does not exist` : "Drizzle's journal is invalid",
      received: renderReceived(path),
      expected: 'JSON in UTF-8, with a tag and a numeric when in each of its entries',
      nextStep: 'Resolve any merge conflict in it, or restore it and run drizzle-kit generate.',
    });
  return files;
}

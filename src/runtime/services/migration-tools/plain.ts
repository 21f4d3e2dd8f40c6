/** The two ways in which any other tool can apply a folder: without a transaction, or with one per file. */
import { compareNumerically, type Folder, type MigrationFile, type Tool, UP_MIGRATION, whole } from './tool.ts';

/** Prisma and Diesel have a folder per migration. */
const LAYOUT = /^[^/]+(?:\/(?:migration|up)\.sql)?$/;
/** dbmate, goose and sql-migrate keep both directions of a migration in one file. */
const UP_MARKER = /^(?:\s*--.*\r?\n)*?\s*-- *(?:migrate:|\+goose |\+migrate )up\b/i;
const DOWN_SECTION = /^-- *(migrate:|\+goose |\+migrate )down\b[\s\S]*?(?=^-- *\1up\b|(?![\s\S]))/gim;
/** Drizzle ends a statement here, even without a semicolon. */
const BREAKPOINT = /;?--> statement-breakpoint/g;

export const AUTOCOMMIT: Tool = {
  title: 'a tool without transactions',
  naming: 'a name such as 2_add_plan.sql or 2_add_plan/up.sql',
  recognizer: () => (name) => /^\d/.test(name) && LAYOUT.test(name),
  list,
  parse: ({ text }) => whole(withoutMarkers(text), 'statement'),
  byteOrderMark: 'any',
};

export const TRANSACTION: Tool = {
  ...AUTOCOMMIT,
  title: 'a tool with a transaction per file',
  parse: ({ text }) =>
    whole(withoutMarkers(text), /^-- *\+migrate up notransaction/im.test(text) ? 'statement' : 'file'),
  enforcesForeignKeys: true,
};

/** Removes the down sections and breakpoints of any tool. */
export function withoutMarkers(text: string): string {
  return (UP_MARKER.test(text) ? text.replace(DOWN_SECTION, '') : text).replace(BREAKPOINT, ';');
}

function list({ names }: Folder): MigrationFile[] {
  const entryOf = (name: string): string => name.replace(/\/.*/, '');
  const files = names
    .filter((name) => LAYOUT.test(name) && UP_MIGRATION.test(name))
    .sort((a, b) => compareNumerically(entryOf(a), entryOf(b)))
    .map((path): MigrationFile => ({ path, repeats: path.startsWith('R__') ? 'on change' : undefined }));
  return [...files.filter(({ repeats }) => !repeats), ...files.filter(({ repeats }) => repeats)];
}

/**
 * Groups rotated files into logs, such as `node1.log.2.gz`, `node1.log.1` and `node1.log`, or `db-2026-11-21.log` and
 * `db-2026-11-22.log`.
 *
 * A numeric suffix indicates rotation only after an extension or if the base file exists, because `redis.1` and
 * `redis.2` may be two nodes.
 */

/** Returns the file indexes of each log, oldest first. Logs are ordered by their first file. */
export function joinRotated(paths: readonly string[]): readonly (readonly number[])[] {
  const logs = new Map<string, { readonly file: number; readonly age: Age }[]>();
  for (const [file, path] of paths.entries()) {
    const { log, age } = parseRotatedName(path, paths);
    logs.set(log, [...(logs.get(log) ?? []), { file, age }]);
  }
  return [...logs.values()].map((parts) => parts.sort((a, b) => olderFirst(a.age, b.age)).map(({ file }) => file));
}

/** The rotation number or the date in the file name; undefined for the current file. */
type Age = number | string | undefined;

const NUMBERED = /^(.*)\.(\d{1,4})$/s;
const EXTENSION = /\.(?:log|txt|out|err|json)$/i;
const DATED = /^(.*)[-_.](\d{4}-?\d\d-?\d\d[\dTZ_.-]{0,20})(\.(?:log|txt|out|err|json))?$/is;

function parseRotatedName(path: string, paths: readonly string[]): { readonly log: string; readonly age: Age } {
  const unpacked = path.replace(/\.gz$/i, '');
  const [, numbered = '', number] = NUMBERED.exec(unpacked) ?? [];
  if (number !== undefined && (EXTENSION.test(numbered) || paths.includes(numbered)))
    return { log: numbered, age: Number(number) };
  const [, dated = '', date, extension = ''] = DATED.exec(unpacked) ?? [];
  if (date !== undefined && dated !== '' && !/[\\/]$/.test(dated)) {
    // `db.log-20261121` and `db-2026-11-21.log` both belong to `db.log`.
    return { log: dated + extension, age: date };
  }
  return { log: unpacked, age: undefined };
}

function olderFirst(a: Age, b: Age): number {
  if (typeof a === 'number' && typeof b === 'number') return b - a;
  if (typeof a === 'string' && typeof b === 'string') return a < b ? -1 : Number(a > b);
  return rank(a) - rank(b);
}

/** Dated files are archives, so they are older than numbered files. */
function rank(age: Age): number {
  return age === undefined ? 2 : typeof age === 'number' ? 1 : 0;
}

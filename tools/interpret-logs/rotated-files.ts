/**
 * Which files are pieces of one log: `node1.log.2.gz`, `node1.log.1` and `node1.log` are, and so are
 * `db-2026-11-21.log` and `db-2026-11-22.log`.
 *
 * A number alone tells a rotated file only behind an extension, or beside the file that it was cut from: `redis.1`
 * and `redis.2` may be two nodes.
 */

/** Indices of the files of each log, the oldest piece first; logs in the order of their first file. */
export function joinRotated(paths: readonly string[]): readonly (readonly number[])[] {
  const logs = new Map<string, { readonly file: number; readonly age: Age }[]>();
  for (const [file, path] of paths.entries()) {
    const { log, age } = pieceOf(path, paths);
    logs.set(log, [...(logs.get(log) ?? []), { file, age }]);
  }
  return [...logs.values()].map((pieces) => pieces.sort((a, b) => olderFirst(a.age, b.age)).map(({ file }) => file));
}

/** How many times it was rotated, or the date in its name; undefined for the file that is still written. */
type Age = number | string | undefined;

const NUMBERED = /^(.*)\.(\d{1,4})$/s;
const EXTENSION = /\.(?:log|txt|out|err|json)$/i;
const DATED = /^(.*)[-_.](\d{4}-?\d\d-?\d\d[\dTZ_.-]{0,20})(\.(?:log|txt|out|err|json))?$/is;

function pieceOf(path: string, paths: readonly string[]): { readonly log: string; readonly age: Age } {
  const unpacked = path.replace(/\.gz$/i, '');
  const [, numbered = '', number] = NUMBERED.exec(unpacked) ?? [];
  if (number !== undefined && (EXTENSION.test(numbered) || paths.includes(numbered)))
    return { log: numbered, age: Number(number) };
  const [, dated = '', date, extension = ''] = DATED.exec(unpacked) ?? [];
  if (date !== undefined && dated !== '' && !/[\\/]$/.test(dated)) {
    // `db.log-20261121` and `db-2026-11-21.log` are both pieces of `db.log`.
    return { log: dated + extension, age: date };
  }
  return { log: unpacked, age: undefined };
}

function olderFirst(a: Age, b: Age): number {
  if (typeof a === 'number' && typeof b === 'number') return b - a;
  if (typeof a === 'string' && typeof b === 'string') return a < b ? -1 : Number(a > b);
  return rank(a) - rank(b);
}

/** Numbered pieces are younger than dated ones, which were put away. */
function rank(age: Age): number {
  return age === undefined ? 2 : typeof age === 'number' ? 1 : 0;
}

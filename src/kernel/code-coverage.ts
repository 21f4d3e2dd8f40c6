/** Coverage of a simulated program's own source files: the sandboxes record it, and these functions merge and report it. */

/** A sequence of statements with one probe at its start. */
export interface CoverageSite {
  /** A `block` is the top level of a file, or the statements that follow a branch or a loop. */
  readonly kind: 'function' | 'error' | 'branch' | 'block';
  /** For example `Log.compact` or `catch`. Empty for a branch or a block. */
  readonly name: string;
  readonly line: number;
  readonly endLine: number;
  /** The index of the enclosing site, which is lower than this site's, or -1. */
  readonly parent: number;
  /** The first line of each statement, without those of nested sites. */
  readonly lines: readonly number[];
}

export interface FileCoverage {
  /** An absolute path. */
  readonly path: string;
  readonly sites: readonly CoverageSite[];
  /** 1 for each site that ran, and 0 for the others. */
  readonly ran: Uint8Array;
}

export interface UncoveredSite extends CoverageSite {
  readonly path: string;
}

/** Returns one entry per file, sorted by path, so the result does not depend on the order of `files`. */
export function mergeCoverage(files: readonly FileCoverage[]): FileCoverage[] {
  const byPath = new Map<string, FileCoverage>();
  for (const file of files) {
    const earlier = byPath.get(file.path);
    const ran = earlier?.ran.map((flag, index) => flag | (file.ran[index] ?? 0)) ?? file.ran;
    byPath.set(file.path, { ...(earlier ?? file), ran });
  }
  return [...byPath.values()].sort((left, right) => (left.path < right.path ? -1 : 1));
}

/** The outermost functions and error branches that never ran, longest first. Empty functions are omitted. */
export function neverRan(files: readonly FileCoverage[]): UncoveredSite[] {
  const length = ({ line, endLine }: CoverageSite): number => endLine - line;
  return files.flatMap(uncoveredSites).sort((left, right) => length(right) - length(left));
}

function uncoveredSites({ path, sites, ran }: FileCoverage): UncoveredSite[] {
  const isInsideReported: boolean[] = [];
  const functionNames: (string | undefined)[] = [];
  return sites.flatMap((site, index) => {
    const { kind, name, parent, lines } = site;
    const isUncovered = ran[index] === 0 && (kind === 'error' || (kind === 'function' && lines.length > 0));
    const owner = functionNames[parent];
    functionNames[index] = kind === 'function' ? name : owner;
    isInsideReported[index] = isUncovered || isInsideReported[parent] === true;
    if (!isUncovered || isInsideReported[parent] === true) return [];
    return { ...site, path, name: kind === 'error' && owner !== undefined ? `${name} in ${owner}` : name };
  });
}

/** Renders the tracefile format of geninfo(1). Every count is 0 or 1. */
export function toLcov(files: readonly FileCoverage[]): string {
  return files.map(lcovRecord).join('');
}

function lcovRecord({ path, sites, ran }: FileCoverage): string {
  const counted = sites.map((site, index) => ({ ...site, count: ran[index] ?? 0 }));
  const functions = withUniqueNames(counted.filter(({ kind }) => kind === 'function'));
  const branches = counted.filter(({ kind }) => kind === 'branch' || kind === 'error');
  const lineCounts = new Map<number, number>();
  for (const { kind, line, lines, count } of counted) {
    // lcov requires a line record for the line of each function and branch.
    for (const each of kind === 'block' ? lines : [line, ...lines])
      lineCounts.set(each, count | (lineCounts.get(each) ?? 0));
  }
  if (lineCounts.size === 0) return '';
  const lines = [...lineCounts].sort(([left], [right]) => left - right).map(([line, count]) => ({ line, count }));
  const totals = (prefix: string, items: readonly { readonly count: number }[]): string =>
    `${prefix}F:${items.length}\n${prefix}H:${items.filter(({ count }) => count > 0).length}`;
  return [
    `TN:\nSF:${path}`,
    ...functions.map(({ line, name }) => `FN:${line},${name}`),
    ...functions.map(({ count, name }) => `FNDA:${count},${name}`),
    totals('FN', functions),
    ...branches.map(({ line, count }, index) => `BRDA:${line},0,${index},${count}`),
    totals('BR', branches),
    ...lines.map(({ line, count }) => `DA:${line},${count}`),
    totals('L', lines),
    'end_of_record\n',
  ].join('\n');
}

/** lcov identifies a function by its name, which ends at a comma. */
function withUniqueNames<Site extends CoverageSite>(sites: readonly Site[]): Site[] {
  const uses = new Map<string, number>();
  return sites.map((site) => {
    const name = site.name.replace(/[,\s]+/g, ' ');
    const use = (uses.get(name) ?? 0) + 1;
    uses.set(name, use);
    return { ...site, name: use === 1 ? name : `${name} (${use})` };
  });
}

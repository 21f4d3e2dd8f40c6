/** The output of `npm run mutate`. */
import type { Mutant } from './mutants.ts';
import type { Outcome } from './test-mutants.ts';

const STATUSES = ['killed', 'timeout', 'survived', 'not covered', 'equivalent'] as const;
const EXCERPT_LENGTH_MAX = 140;

export function describeMutant({ id, file, line, operator, original, replacement }: Mutant): string {
  const excerpt = (code: string): string => code.replace(/\s+/g, ' ').slice(0, EXCERPT_LENGTH_MAX);
  return `${id} ${file}:${line} ${operator}: ${excerpt(original)}  →  ${excerpt(replacement)}`;
}

export function isSurvivor({ status }: Outcome): boolean {
  return status === 'survived' || status === 'not covered';
}

/** The percentage of killed and timed-out mutants among those that are not equivalent; undefined if there are none. */
export function scoreOf(outcomes: readonly Outcome[]): number | undefined {
  const scored = outcomes.filter(({ status }) => status !== 'equivalent');
  return scored.length === 0 ? undefined : (100 * scored.filter((each) => !isSurvivor(each)).length) / scored.length;
}

export function scoreTable(byArea: ReadonlyMap<string, readonly Outcome[]>): string {
  const rows = [...byArea, ['total', [...byArea.values()].flat()] as const].map(([area, outcomes]) => [
    area,
    ...STATUSES.map((status) => String(outcomes.filter((outcome) => outcome.status === status).length)),
    scoreOf(outcomes)?.toFixed(1).concat('%') ?? '-',
  ]);
  return [['area', ...STATUSES, 'score'], ...rows]
    .map(([area = '', ...cells]) => area.padEnd(14) + cells.map((cell) => cell.padStart(13)).join(''))
    .join('\n');
}

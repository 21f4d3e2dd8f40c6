/** An embedded store shows no results, but they follow from the commits that precede a statement. */
import { affects, isDurable } from './conflicts.ts';
import { maskTimesAndTokens } from './masks.ts';
import type { Exchange } from './schedule.ts';

/** Equal for two statements that see the same changes, apart from times and random tokens. */
export function localResultOf(statement: Exchange, work: readonly Exchange[]): string {
  const commits = work.slice(0, work.indexOf(statement)).filter((each) => isDurable(each) && affects(each, statement));
  return maskTimesAndTokens(commits.map(({ content, reply }) => content ?? reply).join());
}

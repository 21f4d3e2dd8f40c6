/** Measures upgrade tests: the rules of a migration linter, lock reports on a large table, and published commits. */
import { select } from './applications.ts';
import { withTestCommand } from './run-test-command.ts';
import type { Check, Topic } from './topic.ts';
import { testCommits } from './upgrades/commits.ts';
import { compareRules } from './upgrades/compare-rules.ts';
import { confirmLocks } from './upgrades/confirm-locks.ts';
import { scanWith } from './upgrades/scan-upgrade.ts';

const PARTS = { rules: compareRules, locks: confirmLocks, commits: testCommits };

export const upgrades: Topic = {
  name: 'upgrades',
  compares: 'the reports on migrations with squawk and with a concurrent writer, and the verdicts on published commits',
  options: ['parts', 'cases', 'commits'],
  run: (note, options) =>
    withTestCommand(async (_, scratch) => {
      const context: Record<string, string> = {};
      const checks: Check[] = [];
      const record = (label: string, figures: string): void => {
        context[label] = figures;
        note(`${label}: ${figures}`);
      };
      for (const part of select(options, 'parts', Object.keys(PARTS) as (keyof typeof PARTS)[]))
        checks.push(...(await PARTS[part]({ scan: scanWith(scratch), scratch, options, note, record })));
      return { rows: [], context, checks };
    }),
};

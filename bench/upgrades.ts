/** Measures upgrade tests: the rules of a migration linter, and the reports on locks and losses against large tables. */
import { runParts } from './run-parts.ts';
import { withTestCommand } from './run-test-command.ts';
import type { Topic } from './topic.ts';
import { compareIncidents, compareRules } from './upgrades/compare-rules.ts';
import { confirmLocks } from './upgrades/confirm-locks.ts';
import { confirmRows } from './upgrades/confirm-rows.ts';
import { scanWith } from './upgrades/scan-upgrade.ts';

const PARTS = { rules: compareRules, incidents: compareIncidents, locks: confirmLocks, rows: confirmRows };

export const upgrades: Topic = {
  name: 'upgrades',
  compares: 'the reports on migrations with squawk, a concurrent writer and 10,000 rows',
  options: ['parts'],
  run: (note, options) =>
    withTestCommand((_, scratch) => runParts(PARTS, { scan: scanWith(scratch), scratch, options, note })),
};

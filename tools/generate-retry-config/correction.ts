/** Applies the fixes of the findings to the returned settings. The figures still describe the policy without them. */

import type { RetryPolicy } from '../../src/engines/retry/policy.ts';
import { args, spellText, type Text, text } from '../../src/kernel/text.ts';
import type { Analysis, Finding, Fix } from './finding.ts';
import { withFix } from './policy-analysis.ts';
import type { RetryReport, RetryRequest } from './schema.ts';

type Rows = RetryReport['configs'];

interface Corrected {
  readonly policy: RetryPolicy;
  readonly rows: Rows;
  readonly findings: readonly Finding[];
}

/** A longer line is code, which explains the change less well than the argument does. */
const QUOTED_LINE_MAX = 50;

export function correct(analysis: Analysis, findings: readonly Finding[]): Corrected {
  const { configs } = analysis;
  // The policy repeats the caller's values, so a fix can only add to it.
  const isAddition = (fix: Fix): boolean => (Object.keys(fix) as (keyof RetryRequest)[]).every(analysis.isOmitted);
  let rows: Rows = configs.map(({ row }) => row);
  let applied: Fix = {};
  let added: Fix = {};
  const annotated = findings.map((finding) => {
    if (finding.fix === undefined) return finding;
    const fix = { ...applied, ...finding.fix };
    const corrected = withFix(analysis, fix)?.configs.map(({ row }) => row) ?? rows;
    const lines = changedLines(rows, corrected);
    const noting = (note: Text): Finding => ({
      ...finding,
      remedy: text`${finding.remedy ?? ''}. ${note}`,
    });
    if (isAddition(finding.fix)) added = { ...added, ...finding.fix };
    if (lines.length === 0)
      return isAddition(finding.fix) ? noting(text`The returned policy has ${args(finding.fix)}`) : finding;
    rows = corrected;
    applied = fix;
    const [line = ''] = lines;
    const setting = lines.length === 1 && line.length <= QUOTED_LINE_MAX ? line : args(finding.fix);
    return noting(text`The returned settings are corrected (${setting})`);
  });
  const warning = `These settings are corrected with ${spellText(args(applied))}. The figures describe the policy without that change.`;
  return {
    policy: (Object.keys(added).length > 0 ? withFix(analysis, added)?.policy : undefined) ?? analysis.policy,
    rows: rows.map((row, index) =>
      row.content === configs[index]?.row.content ? row : { ...row, warnings: [warning, ...row.warnings] },
    ),
    findings: annotated,
  };
}

/** Strips the indentation, the final separator and the comment of each line. */
function changedLines(before: Rows, after: Rows): string[] {
  return after
    .flatMap(({ content }, index) =>
      content.split('\n').filter((line) => !before[index]?.content.split('\n').includes(line)),
    )
    .map((line) => line.trim().replace(/[;,]?(?: +(?:\/\/|#) .*)?$/, ''));
}

/**
 * Renders the result of `quorate test` as JUnit XML: `violated` is one failure per finding, and `unknown` is an error.
 */
import { type JunitTest, renderJunit } from '../../../kernel/junit.ts';
import type { ToolResult } from '../../../runtime/registry/define-tool.ts';

export function renderTestRunJunit(result: ToolResult, name: string, seconds: number): string {
  const findings = (result.findings ?? []) as readonly { readonly kind: string; readonly text: string }[];
  const failures = findings.map(
    ({ kind, text }): JunitTest => ({ name: kind, seconds, problem: { kind: 'failure', message: text } }),
  );
  // CI servers track a test by its name, so this released name must not change.
  const overall: JunitTest = {
    name: 'no promise broken',
    seconds,
    problem: result.verdict === 'holds' ? undefined : { kind: 'error', message: String(result.summary) },
  };
  return renderJunit([{ name, tests: result.verdict === 'violated' && failures.length > 0 ? failures : [overall] }]);
}

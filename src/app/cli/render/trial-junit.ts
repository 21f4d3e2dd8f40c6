/** The answer of `quorate test` for CI servers: `violated` is a failure for each finding, and `unknown` is an error. */
import { type JunitTest, renderJunit } from '../../../kernel/junit.ts';
import type { ToolAnswer } from '../../../runtime/registry/define-tool.ts';

export function renderTrialJunit(answer: ToolAnswer, name: string, seconds: number): string {
  const findings = (answer.findings ?? []) as readonly { readonly kind: string; readonly text: string }[];
  const failures = findings.map(
    ({ kind, text }): JunitTest => ({ name: kind, seconds, problem: { kind: 'failure', message: text } }),
  );
  // CI servers track a test by its name, so this one stays as it was released.
  const whole: JunitTest = {
    name: 'no promise broken',
    seconds,
    problem: answer.verdict === 'holds' ? undefined : { kind: 'error', message: String(answer.summary) },
  };
  return renderJunit([{ name, tests: answer.verdict === 'violated' && failures.length > 0 ? failures : [whole] }]);
}

/** Renders test results as JUnit XML for CI servers. */
import { escapeXml } from './escape-xml.ts';

export interface JunitTest {
  readonly name: string;
  readonly seconds: number;
  /** Absent for a test that passed. */
  readonly problem?: { readonly kind: 'failure' | 'error' | 'skipped'; readonly message: string } | undefined;
  /** A remark on a test that passed. */
  readonly output?: string;
}

export interface JunitSuite {
  readonly name: string;
  readonly tests: readonly JunitTest[];
}

export function renderJunit(suites: readonly JunitSuite[]): string {
  const body = suites.map(renderSuite).join('\n');
  return `<?xml version="1.0" encoding="UTF-8"?>\n<testsuites>\n${body}\n</testsuites>\n`;
}

function renderSuite({ name, tests }: JunitSuite): string {
  const count = (kind: string): number => tests.filter(({ problem }) => problem?.kind === kind).length;
  const counts = `tests="${tests.length}" failures="${count('failure')}" errors="${count('error')}" skipped="${count('skipped')}"`;
  return `<testsuite name="${attribute(name)}" ${counts}>\n${tests.map((test) => renderTest(name, test)).join('\n')}\n</testsuite>`;
}

function renderTest(suite: string, { name, seconds, problem, output = '' }: JunitTest): string {
  const start = `<testcase classname="${attribute(suite)}" name="${attribute(name)}" time="${seconds.toFixed(3)}"`;
  if (problem === undefined)
    return output === '' ? `${start}/>` : `${start}><system-out>${attribute(output)}</system-out></testcase>`;
  return `${start}><${problem.kind} message="${attribute(problem.message)}"/></testcase>`;
}

/** Line breaks and other control characters become spaces. */
function attribute(text: string): string {
  return escapeXml(text.replaceAll(/\p{Cc}/gu, ' '));
}

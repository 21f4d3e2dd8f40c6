/**
 * For the tools that compute a verdict from their arguments alone: an unexercised case is `unknown`, and the summary,
 * every response format, the page and the exit code show the same verdict.
 */

import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runQuorate } from '../src/app/cli/commands/testdata/run-quorate.ts';
import { stepBudget } from '../src/kernel/budget.ts';
import { summaryOf } from '../src/kernel/render-answer.ts';
import type { Basis, VerdictStatus } from '../src/kernel/verdict.ts';
import { handleAnalyzeQuorum } from './analyze-quorum/handler.ts';
import { quorumRequestSchema } from './analyze-quorum/schema.ts';
import { toolCaller } from './testdata/tool-caller.ts';

const EXIT_CODES: Readonly<Record<VerdictStatus, number>> = { holds: 0, violated: 1, unknown: 3 };

const WRITE = '{"process":0,"f":"write","input":1,"start_ns":0,"end_ns":10}';
const read = (output: unknown): string => JSON.stringify({ process: 1, f: 'read', output, start_ns: 20, end_ns: 30 });

const problem = { problem_type: 'consensus', nodes: 5, failure_tolerance: 2 };
const survives = (failures: number): object => ({
  protocol: 'Raft',
  claims: [{ kind: 'survives_failures', failures }],
});

const CASES: readonly (readonly [tool: string, VerdictStatus, Basis, input: object, summary: RegExp])[] = [
  ['check_history', 'holds', 'observed', { history: `${WRITE}\n${read(1)}` }, /^Linearizable/],
  ['check_history', 'violated', 'observed', { history: `${WRITE}\n${read(null)}` }, /^Not linearizable/],
  ['check_history', 'unknown', 'observed', { history: read(null) }, /^No write was acknowledged: record/],
  [
    'generate_retry_config',
    'violated',
    'sampled',
    { operation: 'GET /a', outage_ms: 9000, layers: [{ max_attempts: 2 }, { target: 'envoy', max_attempts: 1 }] },
    /^The chain does not outlast/,
  ],
  [
    'generate_retry_config',
    'unknown',
    'proof',
    { operation: 'GET /a', outage_ms: 9000, max_attempts: 1, layers: [3] },
    /^It is unknown whether/,
  ],
  [
    'analyze_quorum',
    'holds',
    'proof',
    { node_count: 5, failure_tolerance: 2 },
    /^The cluster \(.*\) survives 2 failures\.$/,
  ],
  [
    'analyze_quorum',
    'holds',
    'proof',
    { system: 'etcd', sites: { paris: 3, rome: 2 } },
    /always intersect.*\. The verdict does not cover the loss of a site\. Warning: /,
  ],
  [
    'analyze_quorum',
    'holds',
    'proof',
    { membership_change: { from: ['a', 'b', 'c'], to: ['c', 'd', 'e'] } },
    /^The change is safe with joint quorums[^.]*\. The verdict does not cover a single-step change\./,
  ],
  [
    'analyze_quorum',
    'holds',
    'proof',
    { system: 'redis-sentinel' },
    /^[^.]*\. The verdict does not cover data loss in a failover\./,
  ],
  ['analyze_quorum', 'violated', 'proof', { reads: 'a*b', writes: 'c + d' }, /do NOT always intersect/],
  [
    'analyze_consistency',
    'holds',
    'proof',
    { replication: 'consensus', required: ['linearizable'] },
    /guarantees linearizability/,
  ],
  [
    'analyze_consistency',
    'violated',
    'proof',
    { replication: 'asynchronous', required: ['linearizable'] },
    /only in the absence of faults/,
  ],
  [
    'analyze_consistency',
    'unknown',
    'proof',
    { replication: 'consensus', required: [] },
    /^The list of required models is empty: name/,
  ],
  ['review_solution', 'holds', 'proof', { problem, solution: survives(2) }, /^No false claim/],
  ['review_solution', 'violated', 'proof', { problem, solution: survives(3) }, /^1 of \d claims is false/],
  [
    'review_solution',
    'unknown',
    'proof',
    { problem, solution: { ...survives(2), summary: 'It is fast.' } },
    /^1 statement was not checked: see/,
  ],
  [
    'review_solution',
    'unknown',
    'proof',
    {
      problem: { ...problem, problem_type: 'transaction', consistency_requirement: 'eventual' },
      solution: { protocol: 'Saga' },
    },
    /^The solution makes no claim that can be checked: add/,
  ],
];

test.each(CASES)('%s says %s in every output (%#)', async (tool, verdict, basis, input, summary) => {
  const { resultOf } = toolCaller(tool);
  const concise = await resultOf(input);
  expect(concise).toMatchObject({ verdict, basis, summary: expect.stringMatching(summary) });
  const counts = verdict === 'violated' ? {} : { exercised: concise.exercised };
  const shared = { verdict, basis, summary: concise.summary, ...counts };
  for (const format of ['brief', 'detailed']) {
    expect(await resultOf({ ...input, response_format: format })).toMatchObject(shared);
  }
  const json = await runQuorate(['call', tool, JSON.stringify(input), '--json']);
  expect(JSON.parse(json.out)).toMatchObject(shared);
  const text = await runQuorate(['call', tool, JSON.stringify(input)]);
  expect(text.out).toMatch(new RegExp(`verdict +${verdict}`));
  expect([json.exitCode, text.exitCode]).toEqual([EXIT_CODES[verdict], EXIT_CODES[verdict]]);
  if ('history' in input) {
    const page = join(mkdtempSync(join(tmpdir(), 'quorate-page-')), 'history.html');
    await runQuorate(['check', '-', '--html', page], String(input.history));
    expect(readFileSync(page, 'utf8')).toContain(`class="verdict ${verdict}"`);
  }
});

test('analyze_quorum is unknown when the budget ends before intersection is decided', () => {
  const request = quorumRequestSchema.parse({ reads: 'a*b + b*c + c*d + d*e', writes: 'b*d + a*c*e + b*c*e' });
  const report = (steps: number) => handleAnalyzeQuorum(request, stepBudget(steps), () => undefined);
  expect(report(1e7).verdict).toBe('holds');
  expect(report(1).verdict).toBe('unknown');
  expect(summaryOf(report(1))).toMatch(
    /^The computation stopped before deciding quorum intersection.*raise time_limit_ms/,
  );
});

test('analyze_consistency has no verdict when no model is required', async () => {
  const result = await toolCaller('analyze_consistency').resultOf({ replication: 'consensus' });
  expect([result.verdict, result.basis]).toEqual([undefined, undefined]);
});

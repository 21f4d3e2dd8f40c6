import type * as z from 'zod';
import type { BriefResult } from '../../src/kernel/brief-result.ts';
import { defineTool } from '../../src/runtime/registry/define-tool.ts';
import { PAGE_HTML_FIELD } from '../../src/runtime/registry/result-page.ts';
import { handleTestImplementation } from './handler.ts';
import { ignoredArguments } from './ignored-arguments.ts';
import { runCoveredJob } from './modes/simulated/coverage.ts';
import { testRequestSchema, testResultSchema } from './schema.ts';

type TestResult = z.output<typeof testResultSchema>;

export const testImplementation = defineTool({
  name: 'test_implementation',
  title: 'Test an implementation under faults',
  description:
    "Jepsen-style fault injection (chaos testing) for the user's Maelstrom node (Gossip Glomers, Raft) or server: " +
    'searches schedules of races and faults, or executes your scenario, and returns the ' +
    'violated guarantee with the shortest steps. About 10 s for a node.',
  useWhen:
    'consensus, replication or other distributed code was written or changed, or to reproduce a race condition or suspected bug',
  notFor: 'web services (test_service), recorded histories (check_history) or designs (check_model)',
  input: testRequestSchema,
  output: testResultSchema,
  // It starts the user's program, which may do anything.
  annotations: { readOnlyHint: false, destructiveHint: false, idempotentHint: false, openWorldHint: true },
  isLongRunning: true,
  startsPrograms: true,
  showsPage: true,
  diagram: PAGE_HTML_FIELD,
  examples: [
    {
      title: 'A Raft node, when the operator has not allowed running programs',
      input: { program: ['./raft.py'], nodes: 5, faults: ['partition', 'pause'] },
      fails: 'program/not_allowed',
    },
  ],
  run: (request, context) => handleTestImplementation(request, context),
  simulate: runCoveredJob,
  ignored: ignoredArguments,
  brief: briefTestResult,
});

export function briefTestResult({
  mode,
  network,
  verdict,
  disk_model,
  tested,
  leader_changes,
  history,
  findings,
  faults,
  conflict,
  steps,
  rows,
  exception,
  scenario,
  trace,
  statistics,
  repeats,
  never_ran,
  lcov,
  recorded,
  log,
  timeline_svg,
  page_html,
}: TestResult): BriefResult<TestResult> {
  return {
    mode,
    network,
    disk_model,
    tested: verdict === 'violated' ? tested : undefined,
    leader_changes,
    history,
    findings: findings.slice(0, 3).map(({ kind, blame, text, operation, nodes, log_lines: lines }) => ({
      kind,
      blame,
      text,
      operation,
      nodes,
      log_lines: lines.slice(-2),
    })),
    // The steps already describe the faults.
    faults:
      steps === undefined
        ? faults.map(({ what, messages_struck: affected }) => ({ what, messages_struck: affected }))
        : [],
    conflict,
    steps,
    rows,
    exception,
    scenario,
    trace,
    statistics: { ok: statistics.ok, failed: statistics.failed, unknown: statistics.unknown },
    repeats,
    never_ran: never_ran?.slice(0, 10),
    // Present only if `include` names them.
    lcov,
    recorded,
    log,
    timeline_svg,
    page_html,
  };
}

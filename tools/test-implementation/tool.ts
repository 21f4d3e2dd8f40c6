import { defineTool } from '../../src/runtime/registry/define-tool.ts';
import { PAGE_HTML_FIELD } from '../../src/runtime/registry/result-page.ts';
import { handleTestImplementation } from './handler.ts';
import { ignoredArguments } from './ignored-arguments.ts';
import { testRequestSchema, testResultSchema } from './schema.ts';

export const testImplementation = defineTool({
  name: 'test_implementation',
  title: 'Test an implementation under faults',
  description:
    "Jepsen-style test: runs the user's program as a cluster, injects partitions, delays and pauses under load, and reports " +
    'the violated guarantee and the fault. About 10 s per run, or more.',
  useWhen: 'distributed code was written or changed, before saying that it works',
  notFor: 'recorded histories (check_history) or designs (check_model)',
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
  ignored: ignoredArguments,
  brief: ({ history, findings, faults, statistics, repeats, recorded, log, timeline_svg, page_html }) => ({
    history,
    findings: findings.slice(0, 3).map(({ kind, blame, text, operation, nodes, log_lines: lines }) => ({
      kind,
      blame,
      text,
      operation,
      nodes,
      log_lines: lines.slice(-2),
    })),
    faults: faults.map(({ what, messages_struck: affected }) => ({ what, messages_struck: affected })),
    statistics: { ok: statistics.ok, failed: statistics.failed, unknown: statistics.unknown },
    repeats,
    // Present only if `include` names them.
    recorded,
    log,
    timeline_svg,
    page_html,
  }),
});

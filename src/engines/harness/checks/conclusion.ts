/** Evaluates the scripts and the check of a workload at the end of a run, in the thread that generated its requests. */

import { formatList } from '../../../kernel/format.ts';
import type { UnusedInput } from '../../../kernel/verdict.ts';
import type { ClientOperation } from '../operation-log.ts';
import { errorCounts, successes } from '../operation-log.ts';
import type { Conclusion } from '../test-record.ts';
import type { RequestSource } from '../workloads/request.ts';
import type { PhaseResult } from '../workloads/run-phase.ts';
import type { Workload } from '../workloads/workload.ts';
import type { Finding, RecordedRun } from './finding.ts';

interface Evidence {
  readonly source: RequestSource;
  readonly operations: readonly ClientOperation[];
  /** The result of the final script, or of a setup that failed. */
  readonly phase: PhaseResult;
  /** Whether this final request is known to be one that a healthy cluster serves. Otherwise the workload may be wrong. */
  readonly shouldSucceed: (operation: ClientOperation) => boolean;
}

const BUILT_IN_REMEDY = 'check the node logs, and compare the program with the protocol in docs/test/workloads.md';

export function conclude({ source, operations, phase, shouldSucceed }: Evidence): Conclusion {
  const { failure, operations: final, abandoned } = phase;
  if (failure !== undefined) {
    const { text, operation } = failure;
    if (failure.phase === 'final' && operation !== undefined && shouldSucceed(operation))
      return {
        final,
        isUnfinished: true,
        violation: { kind: 'no-progress', text: `${text}, after all faults had healed`, operation },
      };
    const remedy =
      source.check === undefined
        ? BUILT_IN_REMEDY
        : "check the node logs, catch the error, or let the workload's outcome() return 'ok' for an expected one";
    return { final, isUnfinished: true, gap: { missing: `The history was not checked, because ${text}`, remedy } };
  }
  if (source.check === undefined || successes(operations).length === 0) return { final };
  const { violation, hasExamined } = source.check(operations, final);
  // A check that adds up reads needs only the last attempt, but one that counts drained items needs both.
  if (violation !== undefined && abandoned !== undefined) {
    const both = [...abandoned, ...final];
    if (source.check(operations, both).violation === undefined) return { final: both };
  }
  if (violation !== undefined) {
    const operation = violation.operation === undefined ? undefined : operations[violation.operation];
    return { final, violation: { kind: 'check-violated', text: violation.text, operation } };
  }
  if (hasExamined) return { final };
  const missing = "The workload's check read no outcome and no response";
  return { final, gap: { missing, remedy: 'check the request types that it selects' } };
}

export function conclusionFindings({ record: { conclusion, operations } }: RecordedRun): Finding[] {
  if (conclusion?.violation === undefined) return [];
  const { kind, text, operation } = conclusion.violation;
  const { startMs = 0, endMs: atMs = startMs } = operation ?? operations.at(-1) ?? {};
  return [{ kind, text, atMs, operation, nodes: operation === undefined ? [] : [operation.node], others: 0 }];
}

/** The request types that were sent and never succeeded, so that no check saw their effect. */
export function unservedTypes(
  { isModule }: Workload,
  sent: Iterable<string>,
  served: ReadonlySet<string>,
  examples: readonly ClientOperation[],
): UnusedInput[] {
  const types = [...new Set(sent)].filter((type) => !served.has(type)).sort();
  if (types.length === 0) return [];
  return [
    {
      what: `No ${formatList(types, 'or')} request succeeded${errorCounts(examples.filter(({ f }) => types.includes(f)))}`,
      remedy:
        isModule === undefined
          ? BUILT_IN_REMEDY
          : "correct the request or the program, or let the workload's outcome() return 'ok' for an expected error",
    },
  ];
}

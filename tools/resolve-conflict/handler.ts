/**
 * Answers `resolve_conflict`: versions with clocks are put in order and merged; a script of what replicas did is
 * played.
 */

import { isMergeTable } from '../../src/engines/conflicts/merge-table.ts';
import { readScript } from '../../src/engines/conflicts/script/read-script.ts';
import type { Step } from '../../src/engines/conflicts/script/steps.ts';
import { fail } from '../../src/kernel/failure.ts';
import { ignoredWhen, withIgnored } from '../../src/kernel/ignored-when.ts';
import { answerEvents } from './answer-events.ts';
import { answerMergeTable } from './answer-merge-table.ts';
import { answerScript } from './answer-script.ts';
import { answerVersions } from './answer-versions.ts';
import type { ConflictReport, ConflictRequest } from './schema.ts';
import { isDataTypeOverridden, scriptChoices } from './script-choices.ts';

export async function answerConflict(request: ConflictRequest): Promise<ConflictReport> {
  const { versions, operations } = request;
  if (versions !== undefined && operations !== undefined) {
    return fail('input/conflict', {
      message: 'versions and operations are separate questions',
      path: 'operations',
      expected: 'versions with their clocks, or operations from which they arise',
      nextStep: 'Leave one of them out.',
    });
  }
  if (versions !== undefined) return answerVersions(versions, request);
  if (operations !== undefined && isMergeTable(operations)) {
    return withoutChoices(answerMergeTable(operations), request, 'a merge table defines its own merge');
  }
  if (operations !== undefined) return answerOperations(readScript(operations), request);
  // A name that does not exist, such as "?", is refused with all that do.
  scriptChoices(request);
  return fail('input/missing', {
    message: 'there is nothing to resolve',
    path: 'versions',
    expected: 'versions of one thing, or operations of replicas',
    nextStep:
      'Send for example versions=[{"value": "x", "clock": {"A": 1}}, {"value": "y", "clock": {"B": 1}}], or operations=["A: add(x)", "B merges A"].',
  });
}

/** A step that sends or receives makes it a matter of clocks alone. */
async function answerOperations(steps: readonly Step[], request: ConflictRequest): Promise<ConflictReport> {
  const isAboutEvents = steps.some(({ action }) => action === 'send' || action === 'receive' || action === 'local');
  if (isAboutEvents)
    return withoutChoices(answerEvents(steps), request, 'sends and receives are only ordered, not merged');
  return withIgnored(await answerScript(steps, request), request, [
    ...ignoredWhen(
      request.clock_skew_ms > 0,
      ['clock_skew_ms'],
      'a script states skew by timestamps, as in "A: write(x) @ 120"',
    ),
    ...ignoredWhen(isDataTypeOverridden(request), ['data_type'], 'strategy takes precedence'),
  ]);
}

function withoutChoices(report: ConflictReport, request: ConflictRequest, reason: string): ConflictReport {
  const paths = ['data_type', 'strategy', ...(request.clock_skew_ms > 0 ? ['clock_skew_ms'] : [])];
  return withIgnored(report, request, ignoredWhen(true, paths, reason));
}

/** Runs and reports the crash test of a plain command. */

import { condenseTraces } from '../../../../src/engines/harness/checks/log-excerpt.ts';
import { describeCause, recordingLimits } from '../../../../src/engines/harness/crashes/describe-cause.ts';
import {
  abbreviate,
  explainCrash,
  listCalls,
  MODEL_ASSUMPTIONS,
  visibleLoss,
} from '../../../../src/engines/harness/crashes/describe-crash.ts';
import {
  type CommandResult,
  type CommandSearch,
  outputAt,
  testCommand,
} from '../../../../src/engines/harness/drivers/commands/test-command.ts';
import { imageOf } from '../../../../src/kernel/disk-model/disk-image.ts';
import { plural } from '../../../../src/kernel/format.ts';
import type { TestFile } from '../../../../src/kernel/server-services.ts';
import { holdsIfExercised, unknown, type Verdict, violated, withNotes } from '../../../../src/kernel/verdict.ts';
import { renderCrashPage } from '../../../../src/render/diagrams/crash-page.ts';
import type { TestContext } from '../../../testing/context.ts';
import type { TestReport, TestRequest } from '../../../testing/schema.ts';
import { describeCoverage, keptNotes } from './crash-notes.ts';
import { loadCrashFile } from './load-crash-file.ts';

const QUOTED_LENGTH_MAX = 200;
const LOG_LINES_MAX = 20;

export async function runCommandTest(
  source: TestFile,
  request: TestRequest,
  context: TestContext,
): Promise<TestReport> {
  const plan = loadCrashFile(source, request, context.providedArguments ?? []);
  context.abortOnInterrupt?.();
  const result = await testCommand(plan, context);
  const search = typeof result.search === 'string' ? undefined : result.search;
  const { steps, kept = [] } = (search && witnessOf(search, request, context)) ?? {};
  const plain = verdictOf(result, context.signal.aborted);
  const verdict = withNotes(plain, keptNotes(request, kept));
  const failed = Number(verdict.verdict === 'violated');
  const unsettled = Number(steps !== undefined) - failed;
  const finding = { kind: 'check-violated', blame: 'program', text: plain.summary, at_ms: 0, others: 0 } as const;
  return {
    ...verdict,
    mode: 'real',
    disk_model: plan.model,
    tested: [result.tested],
    history: verdict.verdict,
    findings:
      failed === 0 ? [] : [{ ...finding, nodes: [], log_lines: excerptOf(search?.failure?.evidence.output ?? []) }],
    faults: [],
    ...(steps !== undefined && { steps }),
    statistics: {
      ok: (search?.states ?? 0) - failed - unsettled,
      failed,
      unknown: unsettled,
      latency_ms: { p50: 0, p99: 0 },
    },
    repeats: { failed, runs: 1 },
    replay: { seed: plan.seed, faults: [] },
    evidence: [
      {
        kind: 'exploration',
        claim: 'The recovery check passes after a power loss at any point.',
        method:
          'the file operations of one run were recorded, and the check ran on the states that a crash could leave',
        result: `${plural(search?.states ?? 0, 'crash state')} checked, ${failed} failed`,
      },
    ],
    assumptions: [MODEL_ASSUMPTIONS[plan.model], 'the recovery itself does not crash'],
    references: [],
    next_steps: [
      ...(steps !== undefined && kept.length === 0 ? ['Save the crashed folder: "keep":true.'] : []),
      ...(verdict.verdict === 'holds' && plan.model === 'ext4'
        ? ['Test for other file systems: "disk_model":"posix".']
        : []),
    ],
    ...(request.include.includes('log') && { log: result.log.join('\n') }),
    ...(request.include.includes('page_html') && { page_html: renderCrashPage(verdict, steps) }),
  };
}

function witnessOf(
  { recording, failure }: CommandSearch,
  { keep }: TestRequest,
  { programs }: TestContext,
): { steps: string[]; kept: string[] } | undefined {
  if (failure === undefined) return undefined;
  const { history } = recording;
  const output = outputAt(recording, failure.state.point);
  const last = JSON.stringify(output.trimEnd().split('\n').at(-1)?.slice(0, QUOTED_LENGTH_MAX));
  const folder =
    keep === true ? programs.servers?.disks.keep('folder', imageOf(history, failure.state), output) : undefined;
  return {
    steps: [
      ...listCalls(history, failure.state),
      `recover, with ${output === '' ? 'no output' : `the output up to ${last}`}: ${failure.evidence.text}`,
    ],
    kept: folder === undefined ? [] : [folder],
  };
}

function excerptOf(output: readonly string[]): string[] {
  return condenseTraces(output.map((text) => ({ node: 0, text })))
    .slice(-LOG_LINES_MAX)
    .map(({ text }) => text.slice(0, QUOTED_LENGTH_MAX));
}

function verdictOf({ search }: CommandResult, isInterrupted: boolean): Verdict {
  if (typeof search === 'string')
    return unknown({
      summary: `No crash was tested, because ${search}.`,
      basis: 'sampled',
      exercised: { crash_states: 0 },
    });
  const { recording, states, failure } = search;
  const { history, writtenOutside } = recording;
  const calls = history.calls.length;
  const evidence = {
    basis: search.isExhaustive ? 'exhaustive' : 'sampled',
    exercised: {
      crash_states: states,
      file_operations: calls,
      acknowledgments: outputAt(recording, calls).split('\n').length - 1,
    },
  } as const;
  const outside =
    writtenOutside.length === 0
      ? []
      : [
          {
            what: `The command also wrote ${abbreviate(writtenOutside, 'more file')}, which no crash state includes`,
            remedy: 'keep its data in {folder}, and send logs to stderr',
          },
        ];
  if (failure !== undefined) {
    const crash = `The power failed ${explainCrash(history, visibleLoss(failure.state, imageOf(history, failure.state)))}.`;
    const summary = {
      failed: `The recovery check failed after a crash on ${history.model} (${failure.evidence.text}). ${crash}`,
      hung: `The recovery check did not finish: raise timeouts.recovery, or look for an endless loop. ${crash}`,
      unconfirmed: `The recovery check failed once (${failure.evidence.text}), but a second run did not confirm it. ${crash}`,
    }[failure.outcome];
    const construct = failure.outcome === 'failed' && outside.length === 0 ? violated : unknown;
    return construct({
      ...evidence,
      summary: [
        ...outside.map(({ what, remedy }) => `${what}: ${remedy}.`),
        summary,
        ...describeCause(history, failure),
      ].join(' '),
    });
  }
  return holdsIfExercised({
    ...evidence,
    summary: [
      describeCoverage({ ...search, calls }, history.model) + durabilityNote(search),
      ...recordingLimits(history),
    ].join(' '),
    requires: [
      { isMet: states > 0, missing: 'No crash state was checked', remedy: 'raise seconds or crash_states' },
      {
        isMet: !search.acceptsEverything,
        missing: 'The recovery check also accepts missing files and garbage, so it cannot detect a loss',
        remedy: 'make recover exit with a nonzero code if the data is wrong',
      },
      { isMet: !isInterrupted, missing: 'The test was interrupted', remedy: 'run it again' },
    ],
    unused: outside,
  });
}

function durabilityNote({ recording, acceptsRollback }: CommandSearch): string {
  const { length: calls } = recording.history.calls;
  if (acceptsRollback)
    return ' Durability was not tested: the check accepts the initial folder even after the command has finished.';
  return outputAt(recording, calls - 1) === ''
    ? ' The command printed no line before its last file operation, so no earlier acknowledgment was checked.'
    : '';
}

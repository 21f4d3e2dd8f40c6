/** Runs the test file of a service within the budget of the call. */

import { SERVICE_FAULTS } from '../../../../src/engines/harness/drivers/services/deviations.ts';
import { type DeviationKind, isFault } from '../../../../src/engines/harness/drivers/services/schedule.ts';
import { searchService } from '../../../../src/engines/harness/drivers/services/search/search.ts';
import { handlerOf, whyUnsupported } from '../../../../src/engines/harness/faults/fault-table.ts';
import { FAULT_KINDS, type FaultKind } from '../../../../src/engines/harness/faults/kinds.ts';
import { fail } from '../../../../src/kernel/failure.ts';
import { formatList, plural } from '../../../../src/kernel/format.ts';
import { invariant } from '../../../../src/kernel/invariant.ts';
import type { TestFile } from '../../../../src/kernel/server-services.ts';
import { withNotes } from '../../../../src/kernel/verdict.ts';
import { checkDocument } from '../../../../src/runtime/registry/check-input.ts';
import { rejectUnsupportedFaults, requestedFaults } from '../../driver-support.ts';
import type { TestContext } from '../../real-test.ts';
import type { TestReport, TestRequest } from '../../schema.ts';
import { hasArgument, rejectArguments } from '../test-mode.ts';
import { explainError, isolationNotes, maskSecrets } from './isolation.ts';
import { EXAMPLE, loadPlan } from './load-plan.ts';
import { SEARCH_ARGUMENTS, SERVICE_MODE } from './mode.ts';
import { reportService } from './report.ts';
import { toSchedule } from './scenario.ts';
import { serviceFileSchema } from './service-file-schema.ts';
import type { ServiceResult } from './verdict.ts';

/** Without a budget, the search finishes the first deviation, and tries a second until this time has passed. */
const SECONDS_DEFAULT = 15;
/** One thread drives all testbeds, and cannot keep more of them busy. */
const TESTBEDS_DEFAULT_MAX = 8;
const REPORT_RESERVE_MS = 1_500;

export async function runServiceTest(
  source: TestFile,
  request: TestRequest,
  context: TestContext,
): Promise<TestReport> {
  const { programs, signal, progress, providedArguments = [] } = context;
  const file = checkDocument(serviceFileSchema, source.document, { name: source.name, nextStep: EXAMPLE });
  invariant(programs.testbeds !== undefined, 'a call that can read a test file can open testbeds');
  const plan = await loadPlan(file, source.directory, programs.testbeds);
  const written = request.scenario ?? request.replay?.scenario;
  const scenario = written && toSchedule(written, plan);
  const isSearch = scenario === undefined;
  const provided = [...providedArguments, ...Object.keys(written ?? {}).filter((name) => name !== 'steps')];
  rejectArguments(SERVICE_MODE, request, provided);
  const notes = argumentNotes(request, provided, isSearch);
  const { faults = file.faults, seconds = file.seconds, schedules } = request;
  const named = requestedFaults({ ...request, faults });
  rejectUnsupportedFaults({ name: 'services', faults: SERVICE_FAULTS }, named, 'faults');
  if (plan.checks.length === 0 && (scenario?.deviations.some(isFault) ?? named.length > 0)) failWithoutChecks();
  const defaults = FAULT_KINDS.filter(
    (kind) =>
      plan.checks.length > 0 &&
      whyUnsupported(SERVICE_FAULTS, kind) === undefined &&
      !handlerOf(SERVICE_FAULTS, kind).isOptIn,
  );

  progress(0, 1_000, 'starting the stores and the service');
  const testbeds = await programs.testbeds.openTestbeds(plan.testbed);
  const startMs = programs.nowMs();
  let stoppedBy: ServiceResult['stoppedBy'];
  const stop = (): void => {
    stoppedBy = signal.aborted ? 'interrupt' : 'deadline';
    testbeds.close();
  };
  const cancelTimeout =
    programs.deadlineMs === undefined
      ? undefined
      : programs.after(programs.deadlineMs - REPORT_RESERVE_MS - startMs, stop);
  context.abortOnInterrupt?.();
  signal.addEventListener('abort', stop);
  if (signal.aborted) stop();
  try {
    const record = await searchService(plan, testbeds, {
      faults: deviationsOf(faults === undefined ? defaults : named),
      depth: request.depth ?? file.depth ?? 'full',
      scenario,
      runs: request.runs,
      threads: Math.min(request.threads ?? TESTBEDS_DEFAULT_MAX, testbeds.cores),
      hasBudget: (deviations, started) => {
        const limit = seconds ?? (deviations > 1 && schedules === undefined ? SECONDS_DEFAULT : Infinity);
        return started < (schedules ?? Infinity) && programs.nowMs() - startMs < 1_000 * limit;
      },
      sleep: (ms) => new Promise((resolve) => programs.after(ms, resolve)),
      onProgress: ({ schedules: done, planned = Infinity }) =>
        progress(Math.min(999, Math.round((900 * done) / planned)), 1_000, plural(done, 'schedule')),
    });
    return withNotes(
      reportService(
        {
          plan,
          ...maskSecrets({ record, escapes: testbeds.escapes() }, testbeds),
          isSearch,
          stoppedBy,
          required: isSearch ? named.map((kind) => deviationsOf([kind])) : [],
        },
        request,
      ),
      [...notes, ...isolationNotes(testbeds)],
    );
  } catch (error) {
    throw explainError(error, testbeds);
  } finally {
    cancelTimeout?.();
    signal.removeEventListener('abort', stop);
    testbeds.close();
  }
}

function deviationsOf(kinds: readonly FaultKind[]): DeviationKind[] {
  return kinds.flatMap((kind) => handlerOf(SERVICE_FAULTS, kind).deviations);
}

function argumentNotes({ trace }: TestRequest, provided: readonly string[], isSearch: boolean): string[] {
  const unused: readonly string[] = isSearch ? ['runs'] : SEARCH_ARGUMENTS;
  const filters = Object.keys(trace ?? {}).filter((name) => name !== 'offset' && name !== 'limit');
  const ignored = [
    ...provided.filter((name) => unused.includes(name) || !hasArgument(SERVICE_MODE, name)),
    ...filters.map((name) => `trace.${name}`),
  ];
  return ignored.length === 0
    ? []
    : [`${formatList(ignored)} had no effect on the ${isSearch ? 'search' : 'scenario'} of a service.`];
}

function failWithoutChecks(): never {
  return fail('input/conflict', {
    message: 'a fault may change the final state of a correct service, so faults need a check',
    path: 'faults',
    received: 'a test file without never and finally',
    nextStep: 'For example: never: { charged twice: select from quorate.calls where not replayed having count(*) > 1 }',
  });
}

/** Prepares a scan from the environment of a test file and a recording, and runs it. */

import type { OtherFindings } from '../../../src/engines/services/findings/other-findings.ts';
import { UNSAFE_UPGRADE } from '../../../src/engines/services/findings/upgrade-symptom.ts';
import { isTopologyFault } from '../../../src/engines/services/model/schedule.ts';
import type { ServicePlan } from '../../../src/engines/services/model/service-plan.ts';
import type { SavedCases } from '../../../src/engines/services/plans/saved-cases.ts';
import { Recording } from '../../../src/engines/services/recording/recording.ts';
import type { ScanProgress } from '../../../src/engines/services/scan/scan-record.ts';
import { addToAnswer } from '../../../src/kernel/answer.ts';
import { fail } from '../../../src/kernel/failure.ts';
import { invariant } from '../../../src/kernel/invariant.ts';
import type { IsolatedTestbeds, TestbedServices } from '../../../src/kernel/services/testbed.ts';
import type { Text } from '../../../src/kernel/text.ts';
import { checkDocument } from '../../../src/runtime/registry/check-input.ts';
import type { TestContext } from '../../testing/context.ts';
import { testRequestSchema } from '../../testing/schema.ts';
import { describeNoEffect } from '../describe-no-effect.ts';
import type { ResolvedFile } from '../file/load-environment.ts';
import { loadPlan } from '../file/load-plan.ts';
import { rethrowWithField } from '../file/refused-command.ts';
import { EXAMPLE } from '../file/reject-field.ts';
import { type ServiceFile, serviceFileSchema } from '../file/service-file-schema.ts';
import { explainError, isolationNotes } from '../isolation.ts';
import { executorOptions, TESTBEDS_DEFAULT_MAX } from '../run-search.ts';
import { SavedSearch, type SearchInputs } from '../saved-search.ts';
import type { ServiceRequest } from '../schema.ts';
import { faultDeviations, parseShard } from '../service-test.ts';
import { findBase, revisionOf } from '../since/load-revision.ts';
import { loadOpenApi } from './coverage.ts';
import { FILE_NAME, loadRecording, USAGE } from './load-recording.ts';
import { valuesByPlace } from './recorded-secrets.ts';
import type { RecordingInput } from './replay-recording.ts';
import { type ScanReport, withRemarks } from './report.ts';
import type { Destination, SavedFinding } from './save-finding.ts';
import { environmentAndSetup, fingerprintInput, TEST_KEYS } from './scan-input.ts';
import { ScanSession } from './scan-session.ts';

const SECONDS_DEFAULT = 240;
const ARGUMENTS = [
  'file',
  'scan',
  'seconds',
  'max_seconds',
  'schedules',
  'faults',
  'restart',
  'strict',
  'reference',
  'only',
  'since',
  'shard',
  'threads',
  'include',
  'response_format',
];

/** A scan of the cases of one finding, which accepts nothing and saves nothing. */
export interface Verification {
  readonly savedCases: SavedCases;
  readonly others: OtherFindings;
}

export async function runScan(
  source: ResolvedFile,
  request: ServiceRequest,
  context: TestContext,
  verification?: Verification,
): Promise<ScanReport> {
  const { programs, outputPaths = [], providedArguments = [] } = context;
  const { testbeds: services, servers } = programs;
  invariant(services !== undefined && servers !== undefined, 'a call that can read a test file can open testbeds');
  const file = checkDocument(serviceFileSchema, source.document, { name: source.name, nextStep: EXAMPLE });
  const argument = typeof request.scan === 'boolean' ? undefined : request.scan;
  const requested = faultDeviations(testRequestSchema.parse({ faults: request.faults ?? file.faults }));
  const faults = requested.filter((kind) => !isTopologyFault(kind));
  const { only, since, strict = file.strict, threads = TESTBEDS_DEFAULT_MAX } = request;
  const shard = request.shard === undefined ? undefined : parseShard(request.shard);
  const plan = await loadEnvironment(
    { ...file, strict, finding: undefined },
    source.directory,
    services,
    faults.length > 0,
  );
  const recording = await loadRecording(argument, file, plan, services);
  const { base, notes } = await findBase(since, source, plan.testbed, services);
  if (recording instanceof Recording && recording.entries.length === 0) failWithoutRequests(recording);
  const operations = await loadOpenApi(file, source.directory, services);
  const selection = [only, shard, strict, request.reference && 'reference', base && { since, commit: base.commit }];
  const place = [source.directory, source.name.split('/').at(-1)];
  const key = JSON.stringify(['service scan 1', ...place, argument, ...selection.filter(Boolean)]);
  const inputsWithout = (earlierOutputs: readonly string[]): SearchInputs => ({
    ...services.projectState(source.environment, [...earlierOutputs, ...outputPaths]),
    file: fingerprintInput(source.document, recording),
    faults: faults.join(),
  });
  const { seconds = file.seconds ?? SECONDS_DEFAULT, schedules = Infinity } = request;
  const settings = {
    plan,
    faults,
    seconds: request.max_seconds ?? seconds,
    isBrief: (request.seconds ?? file.seconds) === undefined && !request.reference,
    schedules,
    threads,
    only,
    ...verification,
    shard,
    accepted: (verification ? undefined : file.scan)?.accepted.filter((id) => !id.startsWith(UNSAFE_UPGRADE)) ?? [],
    source: environmentAndSetup(source),
    writeFile: verification ? () => {} : servers.writeFile.bind(servers),
    relativePath: services.relativePath.bind(services),
    origin: originOf(recording, argument, { file, source, services }),
  };
  const slot = verification ? undefined : context.checkpoints?.slot(key);
  const saved =
    slot && (await SavedSearch.open<ScanProgress<SavedFinding>>(slot, request.restart !== true, inputsWithout));
  const execution = executorOptions(programs, request.reference);
  const revision = base && revisionOf(base, { ...settings, request, file }, services, inputsWithout([]).outputs);
  const ignoredFaults = [...(plan.testbed.hasReadReplica ? ['lag'] : []), ...requested.filter(isTopologyFault)];
  const complete = (report: ScanReport): ScanReport =>
    addToAnswer(withRemarks(request.include.includes('history') ? report : withoutSteps(report), notes), {
      conditions: [describeUnusedInput(source, providedArguments, ignoredFaults, request.include)],
    });
  const testbeds = await services.openTestbeds(plan.testbed).catch((error: unknown) => rethrowWithField(error, file));
  try {
    const session = new ScanSession({ ...settings, saved, execution, since: revision }, testbeds, context);
    if (verification === undefined) context.offerPartialResult?.(() => complete(session.reportProgress()));
    return complete(withIsolation(await session.run({ recording, operations, uploads: plan.uploads }), testbeds));
  } catch (error) {
    throw explainError(error, testbeds);
  } finally {
    testbeds.close();
  }
}

function withIsolation(report: ScanReport, testbeds: IsolatedTestbeds): ScanReport {
  const notes = isolationNotes(testbeds);
  return testbeds.isIsolated ? withRemarks(report, notes) : addToAnswer(report, { conditions: notes });
}

function withoutSteps({ scan, ...report }: ScanReport): ScanReport {
  const findings = scan.findings.map((finding) => {
    const { steps: _, ...rest } = finding;
    return rest;
  });
  return { ...report, scan: { ...scan, findings } };
}

function describeUnusedInput(
  { document }: ResolvedFile,
  provided: readonly string[],
  faults: readonly string[],
  include: readonly string[],
): Text {
  const paths = provided.filter((name) => !ARGUMENTS.includes(name));
  return describeNoEffect('scan', paths, [
    ...include.flatMap((name) => (name === 'history' ? [] : `include: ${name}`)),
    ...Object.keys(document as object).filter((key) => TEST_KEYS.includes(key)),
    ...[...new Set(faults)].map((kind) => `the fault ${kind}`),
  ]);
}

function originOf(
  recording: RecordingInput['recording'],
  argument: string | readonly string[] | undefined,
  { file, source, services }: { file: ServiceFile; source: ResolvedFile; services: TestbedServices },
): Destination['origin'] {
  const isFile = typeof argument === 'string' && FILE_NAME.test(argument);
  return {
    recording: isFile ? services.relativePath(source.directory, argument) : undefined,
    values: recording instanceof Recording ? valuesByPlace(recording, file) : new Map(),
  };
}

/** The placeholders give the plan two replicas, and a database for the checks on outside calls. */
export async function loadEnvironment(
  file: ServiceFile,
  directory: string,
  services: TestbedServices,
  hasFaults: boolean,
): Promise<ServicePlan> {
  const actions = [{ get: '/', times: 2 }];
  const never: ServiceFile['never'] =
    hasFaults && Object.keys(file.stubs).length > 0 ? { placeholder: 'select 1' } : {};
  const plan = await loadPlan({ ...file, actions, never, finally: {} }, directory, services);
  return { ...plan, checks: [], testbed: { ...plan.testbed, scopesObstacles: true } };
}

function failWithoutRequests(recording: Recording): never {
  return fail('input/invalid', {
    message: 'the recording has no request that can be replayed',
    path: 'recording',
    received: [...recording.describeIgnored(), ...recording.unused].slice(0, 5).join('; ') || 'an empty list',
    expected: 'a session that changes data of the service',
    nextStep: USAGE,
  });
}

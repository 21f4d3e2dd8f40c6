/** Prepares a scan from the environment of a test file and a recording, and runs it. */

import { UNSAFE_UPGRADE } from '../../../src/engines/services/findings/upgrade-symptom.ts';
import { isTopologyFault } from '../../../src/engines/services/model/schedule.ts';
import type { ServicePlan } from '../../../src/engines/services/model/service-plan.ts';
import { Recording } from '../../../src/engines/services/recording/recording.ts';
import type { ScanProgress } from '../../../src/engines/services/scan/scan-record.ts';
import { fail } from '../../../src/kernel/failure.ts';
import { formatList } from '../../../src/kernel/format.ts';
import { invariant } from '../../../src/kernel/invariant.ts';
import type { TestbedServices } from '../../../src/kernel/testbed.ts';
import { withNotes } from '../../../src/kernel/verdict.ts';
import { checkDocument } from '../../../src/runtime/registry/check-input.ts';
import type { TestContext } from '../../testing/context.ts';
import { testRequestSchema } from '../../testing/schema.ts';
import type { ResolvedFile } from '../file/load-environment.ts';
import { loadPlan } from '../file/load-plan.ts';
import { rethrowWithField } from '../file/refused-command.ts';
import { EXAMPLE } from '../file/reject-field.ts';
import { type ServiceFile, serviceFileSchema } from '../file/service-file-schema.ts';
import { explainError, isolationNotes } from '../isolation.ts';
import { executorOptions, TESTBEDS_DEFAULT_MAX } from '../run-search.ts';
import { SavedSearch } from '../saved-search.ts';
import type { ServiceRequest } from '../schema.ts';
import { faultDeviations, parseShard } from '../service-test.ts';
import { loadOpenApi } from './coverage.ts';
import { loadRecording, USAGE } from './load-recording.ts';
import type { ScanReport } from './report.ts';
import type { SavedFinding } from './save-finding.ts';
import { environmentAndSetup, fingerprintInput, TEST_KEYS } from './scan-input.ts';
import { ScanSession } from './scan-session.ts';

const SECONDS_DEFAULT = 240;
const ARGUMENTS = [
  'file',
  'scan',
  'seconds',
  'schedules',
  'faults',
  'restart',
  'strict',
  'reference',
  'only',
  'shard',
  'threads',
  'response_format',
];

export async function runScan(
  source: ResolvedFile,
  request: ServiceRequest,
  context: TestContext,
): Promise<ScanReport> {
  const { programs, checkpoints, outputPaths = [], providedArguments = [] } = context;
  const { testbeds: services, servers } = programs;
  invariant(services !== undefined && servers !== undefined, 'a call that can read a test file can open testbeds');
  const file = checkDocument(serviceFileSchema, source.document, { name: source.name, nextStep: EXAMPLE });
  const argument = typeof request.scan === 'boolean' ? undefined : request.scan;
  const requested = faultDeviations(testRequestSchema.parse({ faults: request.faults ?? file.faults }));
  const faults = requested.filter((kind) => !isTopologyFault(kind));
  const { only, strict = file.strict, threads = TESTBEDS_DEFAULT_MAX } = request;
  const shard = request.shard === undefined ? undefined : parseShard(request.shard);
  const plan = await loadEnvironment(
    { ...file, strict, finding: undefined },
    source.directory,
    services,
    faults.length > 0,
  );
  const recording = await loadRecording(argument, file, plan, services);
  if (recording instanceof Recording && recording.entries.length === 0) failWithoutRequests(recording);
  const operations = await loadOpenApi(file, source.directory, services);
  const slot = checkpoints?.slot(
    JSON.stringify([
      'service scan 1',
      source.directory,
      source.name.split('/').at(-1),
      argument,
      ...[only, shard, strict, request.reference && 'reference'].filter(Boolean),
    ]),
  );
  const saved =
    slot &&
    (await SavedSearch.open<ScanProgress<SavedFinding>>(slot, request.restart !== true, (earlierOutputs) => ({
      ...services.projectState(source.environment, [...earlierOutputs, ...outputPaths]),
      file: fingerprintInput(source.document, recording),
      faults: faults.join(),
    })));
  const keys = Object.entries(source.document as object);
  const unused = [
    ...providedArguments.filter((name) => !ARGUMENTS.includes(name)),
    ...keys.flatMap(([key]) => (TEST_KEYS.includes(key) ? key : [])),
    ...[...new Set([...(plan.testbed.hasReadReplica ? ['lag'] : []), ...requested.filter(isTopologyFault)])].map(
      (kind) => `the fault ${kind}`,
    ),
  ];
  const { seconds = file.seconds ?? SECONDS_DEFAULT, schedules = Infinity } = request;
  const settings = {
    plan,
    faults,
    seconds,
    schedules,
    threads,
    only,
    shard,
    saved,
    execution: { ...executorOptions(programs, request.reference), idleDays: { ...saved?.resume?.idleDays } },
    accepted: file.scan?.accepted.filter((id) => !id.startsWith(UNSAFE_UPGRADE)) ?? [],
  };
  const testbeds = await services.openTestbeds(plan.testbed).catch((error: unknown) => rethrowWithField(error, file));
  try {
    const session = new ScanSession(
      { ...settings, source: environmentAndSetup(source), writeFile: servers.writeFile.bind(servers) },
      testbeds,
      context,
    );
    const notes = unused.length === 0 ? [] : [`${formatList(unused)} had no effect on the scan.`];
    return withNotes(await session.run({ recording, operations, uploads: plan.uploads }), [
      ...notes,
      ...isolationNotes(testbeds),
    ]);
  } catch (error) {
    throw explainError(error, testbeds);
  } finally {
    testbeds.close();
  }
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

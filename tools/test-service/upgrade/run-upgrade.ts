/** Runs an upgrade test, with the actions of the test file or with the requests of a recording. */

import { ExecutorContext, type ExecutorOptions } from '../../../src/engines/services/execution/deployment.ts';
import { Executor, openAdditional } from '../../../src/engines/services/execution/executor.ts';
import { UNSAFE_UPGRADE } from '../../../src/engines/services/findings/upgrade-symptom.ts';
import { type ServicePlan, withRequests } from '../../../src/engines/services/model/service-plan.ts';
import { planUpgrade, testbedOf, type UpgradePlan } from '../../../src/engines/services/model/upgrade-plan.ts';
import type { Direction } from '../../../src/engines/services/plans/rollouts.ts';
import { OpaqueValues, plainText } from '../../../src/engines/services/recording/secrets.ts';
import { UpgradeCheck } from '../../../src/engines/services/upgrade/check-upgrade.ts';
import { runReference } from '../../../src/engines/services/upgrade/references.ts';
import { type UpgradeCheckpoint, UpgradeRecord } from '../../../src/engines/services/upgrade/upgrade-record.ts';
import { FailureError } from '../../../src/kernel/failure.ts';
import { formatList } from '../../../src/kernel/format.ts';
import { invariant } from '../../../src/kernel/invariant.ts';
import { SecretDetector } from '../../../src/kernel/secret-detector.ts';
import { createSecretMask, type Mask, maskDeep } from '../../../src/kernel/secret-mask.ts';
import type { OldVersion } from '../../../src/kernel/testbed.ts';
import {
  Inconclusive,
  type IsolatedTestbeds,
  type TestbedServices,
  type TestbedSpec,
} from '../../../src/kernel/testbed.ts';
import { withNotes } from '../../../src/kernel/verdict.ts';
import { checkDocument } from '../../../src/runtime/registry/check-input.ts';
import { requireServers, type TestContext } from '../../testing/context.ts';
import type { TestReport, TestRequest } from '../../testing/schema.ts';
import type { ResolvedFile } from '../file/load-environment.ts';
import { loadPlan } from '../file/load-plan.ts';
import { rethrowWithField } from '../file/refused-command.ts';
import { EXAMPLE } from '../file/reject-field.ts';
import { type ServiceFile, serviceFileSchema } from '../file/service-file-schema.ts';
import { explainError, isolationNotes } from '../isolation.ts';
import { withCost } from '../report/cost.ts';
import { executorOptions, onStop, TESTBEDS_DEFAULT_MAX } from '../run-search.ts';
import { SavedSearch } from '../saved-search.ts';
import { loadRecording } from '../scan/load-recording.ts';
import { openForReplay, type RecordingInput, replayRecording } from '../scan/replay-recording.ts';
import { type Destination, opaqueValuesOf } from '../scan/save-finding.ts';
import { environmentAndSetup, fingerprintInput } from '../scan/scan-input.ts';
import type { ServiceRequest } from '../schema.ts';
import { identify } from './identify.ts';
import { loadUpgrade, rejectUpgrade } from './load-upgrade.ts';
import { reportUpgrade } from './report.ts';
import type { UpgradeResult } from './verdict.ts';

const ARGUMENTS = [
  'file',
  'scan',
  'upgrade_from',
  'depth',
  'seconds',
  'schedules',
  'threads',
  'restart',
  'reference',
  'trace',
  'include',
  'response_format',
];
/** The recording replaces this action. */
const RECORDED = { actions: [{ get: '/' }], never: {}, finally: {} };
const ROLLOUTS_PER_NOTICE = 5;
const STOPS = {
  deadline: 'The call reached its time limit before the last rollout: repeat it, or use the command line.',
  interrupt: 'The test was interrupted.',
};

type UpgradeRequest = TestRequest & Pick<ServiceRequest, 'scan'>;

export async function runUpgrade(
  from: string,
  source: ResolvedFile,
  request: UpgradeRequest,
  context: TestContext,
): Promise<TestReport> {
  const file = checkDocument(serviceFileSchema, source.document, { name: source.name, nextStep: EXAMPLE });
  if (request.scenario ?? request.replay)
    rejectUpgrade('upgrade', 'a scenario runs on one version', from, 'either an upgrade or a scenario');
  const unusedKeys = ['faults', ...(request.scan ? ['actions', 'never', 'finally'] : [])];
  const unused = new Set([
    ...(context.providedArguments ?? []).filter((name) => !ARGUMENTS.includes(name)),
    ...unusedKeys.filter((key) => key in Object(source.document)),
  ]);
  const report = await new UpgradeSession(from, file, request, context).run(source);
  return withNotes(report, unused.size === 0 ? [] : [`${formatList([...unused])} had no effect on the upgrade.`]);
}

class UpgradeSession {
  private readonly file: ServiceFile;
  private readonly request: UpgradeRequest;
  private readonly context: TestContext;
  private readonly services: TestbedServices;
  private readonly result: UpgradeResult;
  private readonly opened: IsolatedTestbeds[] = [];
  private readonly recordedSecrets: string[] = [];
  private readonly execution: ExecutorOptions;
  private saved: SavedSearch<UpgradeCheckpoint> | undefined;

  constructor(from: string, file: ServiceFile, request: UpgradeRequest, context: TestContext) {
    invariant(context.programs.testbeds !== undefined, 'a call that can read a test file can open testbeds');
    this.file = file;
    this.request = request;
    this.context = context;
    this.services = context.programs.testbeds;
    this.execution = executorOptions(context.programs, request.reference);
    this.result = { from, notReplayed: [] };
  }

  async run(source: ResolvedFile): Promise<TestReport> {
    const { file, request, context, services, result, opened } = this;
    const { scan, depth = file.depth ?? (scan ? 'quick' : 'full') } = request;
    let plan = await loadPlan({ ...file, ...(scan && RECORDED) }, source.directory, services);
    if (source.isInline) plan = { ...plan, testbed: { ...plan.testbed, restrictsQueries: true } };
    this.recordedSecrets.push(...(source.maskedValues ?? []));
    const recording = scan ? await loadRecording(scan === true ? undefined : scan, file, plan, services) : undefined;
    context.progress(0, 1_000, 'preparing the old version');
    const { old, ...settings } = await loadUpgrade(result.from, file, plan, services);
    this.saved = await this.openSaved(source, old, fingerprintInput([source.document, depth], recording));
    const stopListening = onStop(context, (reason = 'interrupt') => {
      result.obstacle = { code: 'search/stopped', message: STOPS[reason] };
      for (const testbeds of opened) testbeds.close();
    });
    try {
      if (recording !== undefined) plan = await this.withRecording(plan, recording);
      await this.check(planUpgrade(plan, old, { ...settings, depth }));
    } catch (error) {
      if (error instanceof Inconclusive) result.obstacle ??= { code: error.code, message: error.message };
      else if (result.obstacle === undefined) throw error;
    } finally {
      stopListening();
    }
    const mask = createSecretMask([...opened.flatMap((testbeds) => testbeds.secrets()), ...this.recordedSecrets]);
    const observed = {
      escapes: opened.flatMap((testbeds) => testbeds.escapes()),
      hasSeenChange: opened.some((testbeds) => testbeds.hasSeenChange()),
      isIsolated: opened.every(({ isIsolated }) => isIsolated),
    };
    const { record, obstacle } = result;
    const destination = scan ? this.destinationOf(source, plan, mask) : undefined;
    const identities = record ? identify(record, { ...file.upgrade, from: result.from }, plan, destination) : [];
    const report = reportUpgrade(maskDeep({ ...result, ...observed }, mask), request, identities);
    const stale = obstacle || report.verdict !== 'holds' ? [] : this.accepted.filter((id) => !record?.accepted.has(id));
    if (obstacle === undefined) await this.saved?.discard();
    return withNotes(withCost(report, this.execution.ledger, obstacle?.code === 'search/stopped'), [
      stale.length > 0 ? `The test file accepts ${formatList(stale)}, which did not occur.` : '',
      this.saved?.describeStart(record?.planDigest ?? '') ?? '',
      (obstacle && (await this.saved?.save(undefined))) ?? '',
      ...opened.slice(-1).flatMap(isolationNotes),
    ]);
  }

  private get accepted(): string[] {
    const { upgrade, scan } = this.file;
    return [...(upgrade?.accepted ?? []), ...(scan?.accepted.filter((id) => id.startsWith(UNSAFE_UPGRADE)) ?? [])];
  }

  /** The checkpoint depends on the files of both versions. */
  private async openSaved(
    { directory, name, environment }: ResolvedFile,
    old: OldVersion,
    file: string,
  ): Promise<UpgradeSession['saved']> {
    const { request, services, result } = this;
    const { checkpoints, outputPaths = [] } = this.context;
    const slot = checkpoints?.slot(
      JSON.stringify([
        'service upgrade 1',
        directory,
        name.split('/').at(-1),
        result.from,
        request.scan,
        request.reference,
      ]),
    );
    return (
      slot &&
      SavedSearch.open(slot, request.restart !== true, (earlierOutputs) => {
        const state = services.projectState(environment, [...earlierOutputs, ...outputPaths], old);
        return { ...state, file, faults: '' };
      })
    );
  }

  private destinationOf(source: ResolvedFile, { testbed }: ServicePlan, mask: Mask): Destination {
    const servers = requireServers(this.context.programs);
    const values = opaqueValuesOf(source, new SecretDetector(testbed.secretNames));
    return {
      source: environmentAndSetup(source),
      mask,
      values,
      placeholders: new Set(),
      writeFile: servers.writeFile.bind(servers),
    };
  }

  /** The new version gets stores of its own first, so that a failure on old data cannot count as an intended change. */
  private async check(plan: UpgradePlan): Promise<void> {
    const { file, request, context, result } = this;
    const { seconds = file.seconds ?? Infinity, schedules = Infinity, threads = TESTBEDS_DEFAULT_MAX } = request;
    const shared = new ExecutorContext(this.execution);
    const endMs = context.programs.nowMs() + 1_000 * seconds;
    context.progress(1, 1_000, 'running each version alone');
    const fresh = await this.using(testbedOf(plan, 'new'), async (testbeds) =>
      runReference(plan, 'new', await Executor.openUpgrade(plan, testbeds, shared)),
    );
    await this.using(testbedOf(plan, 'old'), async (testbeds) => {
      const open = (): Promise<Executor> => Executor.openUpgrade(plan, testbeds, shared);
      const executor = await open().catch(blameOldVersion);
      const others = Array.from({ length: Math.min(threads, testbeds.cores) - 1 }, () => openAdditional(open));
      const old = await runReference(plan, 'old', executor).catch(blameOldVersion);
      const record = new UpgradeRecord(plan, { old, new: fresh }, this.saved?.resume);
      result.record = record;
      const check = new UpgradeCheck(record, {
        executor,
        others,
        accepted: this.accepted,
        hasBudget: (started) => record.resumed + started < schedules && context.programs.nowMs() < endMs,
        onProgress: (direction) => this.onProgress(record, direction),
      });
      await check.run();
    });
    if (result.record?.isUnrepeatable && file.upgrade?.migrate === undefined)
      rejectUpgrade(
        'upgrade.migrate',
        'the command that creates the schema fails when it runs again, also in the old version',
        plan.migrations[0]?.command,
        'a command that only applies the pending migrations, without the seed',
      );
  }

  private onProgress({ planDigest, covered, resumed, runs }: UpgradeRecord, direction: Direction): void {
    const { context, result, opened } = this;
    const status = `rollout ${resumed + runs.length}, ${direction}`;
    context.progress(Math.min(1 + resumed + runs.length, 999), 1_000, status);
    if (runs.length % ROLLOUTS_PER_NOTICE === 1) context.notice?.(`Progress: ${status}.`);
    // A rollout must run again if it escaped the test, or if the testbeds closed during it.
    if (result.obstacle === undefined && opened.every((testbeds) => testbeds.escapes().length === 0))
      void this.saved?.save({ planDigest, covered: [...covered] });
  }

  /** Replays the recording on the new version, which turns its ids and tokens into variables. */
  private async withRecording(plan: ServicePlan, recording: RecordingInput['recording']): Promise<ServicePlan> {
    const values = new OpaqueValues(new SecretDetector(plan.testbed.secretNames), () => false);
    const { steps, failures } = await this.using(plan.testbed, async (testbeds) => {
      const executor = await openForReplay(plan, testbeds, this.execution);
      return replayRecording(
        { recording, uploads: plan.uploads, operations: undefined },
        testbeds,
        executor,
        (requests) =>
          this.recordedSecrets.push(
            ...values
              .find(requests)
              .filter(({ isSecret }) => isSecret)
              .map(plainText),
          ),
      );
    });
    this.result.notReplayed = failures;
    if (steps.length === 0)
      throw new Inconclusive(
        'scan/not_replayed',
        `The recording has no request that can be replayed. ${failures[0] ?? ''}`.trim(),
      );
    return {
      ...plan,
      actions: [
        withRequests(
          { actor: 'A' },
          steps.map(({ request }) => request),
        ),
      ],
    };
  }

  private async using<Result>(
    spec: TestbedSpec,
    use: (testbeds: IsolatedTestbeds) => Promise<Result>,
  ): Promise<Result> {
    const testbeds = await this.services
      .openTestbeds(spec)
      .catch((error: unknown) => rethrowWithField(error, this.file));
    this.opened.push(testbeds);
    try {
      if (this.result.obstacle !== undefined) throw new Inconclusive('search/stopped', this.result.obstacle.message);
      return await use(testbeds);
    } catch (error) {
      throw explainError(error, testbeds);
    } finally {
      testbeds.close();
    }
  }
}

/** The same commands and setup have already worked in the new version. */
function blameOldVersion(error: unknown): never {
  if (!(error instanceof FailureError)) throw error;
  throw new FailureError({
    ...error.failure,
    message: `${error.failure.message} (in the old version)`,
    nextStep:
      'The commands and the setup must work in both versions. A revision has only its committed files, so build the others with upgrade: { install: COMMAND }.',
  });
}

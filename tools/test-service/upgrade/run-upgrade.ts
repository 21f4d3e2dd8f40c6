/** Runs an upgrade test, with the actions of the test file or with the requests of a recording. */

import { Explorer } from '../../../src/engines/services/execution/explorer.ts';
import type { ServicePlan } from '../../../src/engines/services/model/service-plan.ts';
import { withRequests } from '../../../src/engines/services/model/service-plan.ts';
import { planUpgrade, testbedOf, type UpgradePlan } from '../../../src/engines/services/model/upgrade-plan.ts';
import { Player } from '../../../src/engines/services/recording/replay.ts';
import { OpaqueValues, plainText } from '../../../src/engines/services/recording/secrets.ts';
import { UpgradeCheck } from '../../../src/engines/services/upgrade/check-upgrade.ts';
import { runReference } from '../../../src/engines/services/upgrade/references.ts';
import { RolloutRunner } from '../../../src/engines/services/upgrade/rollout-runner.ts';
import { UpgradeRecord } from '../../../src/engines/services/upgrade/upgrade-record.ts';
import { FailureError } from '../../../src/kernel/failure.ts';
import { formatList } from '../../../src/kernel/format.ts';
import { invariant } from '../../../src/kernel/invariant.ts';
import { SecretDetector } from '../../../src/kernel/secret-detector.ts';
import { createSecretMask, maskDeep } from '../../../src/kernel/secret-mask.ts';
import {
  Inconclusive,
  type IsolatedTestbeds,
  type TestbedServices,
  type TestbedSpec,
} from '../../../src/kernel/testbed.ts';
import { withNotes } from '../../../src/kernel/verdict.ts';
import { checkDocument } from '../../../src/runtime/registry/check-input.ts';
import type { TestContext } from '../../testing/context.ts';
import type { TestReport, TestRequest } from '../../testing/schema.ts';
import type { ResolvedFile } from '../file/load-environment.ts';
import { loadPlan } from '../file/load-plan.ts';
import { rethrowWithField } from '../file/refused-command.ts';
import { EXAMPLE } from '../file/reject-field.ts';
import { type ServiceFile, serviceFileSchema } from '../file/service-file-schema.ts';
import { explainError, isolationNotes } from '../isolation.ts';
import { onStop } from '../run-search.ts';
import { loadRecording } from '../scan/load-recording.ts';
import { replayRecording } from '../scan/replay-recording.ts';
import type { ServiceRequest } from '../schema.ts';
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
  'trace',
  'include',
  'response_format',
];
/** The recording replaces this action. */
const RECORDED = { actions: [{ get: '/' }], never: {}, finally: {} };
const ROLLOUTS_PER_NOTICE = 5;
const STOPS = {
  deadline: 'The call reached its time limit before the last rollout: use the command line.',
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
  const report = await new UpgradeSession(from, file, request, context).run(source.directory);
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

  constructor(from: string, file: ServiceFile, request: UpgradeRequest, context: TestContext) {
    invariant(context.programs.testbeds !== undefined, 'a call that can read a test file can open testbeds');
    this.file = file;
    this.request = request;
    this.context = context;
    this.services = context.programs.testbeds;
    this.result = { from, notReplayed: [] };
  }

  async run(directory: string): Promise<TestReport> {
    const { file, request, context, services, result, opened } = this;
    const plan = await loadPlan({ ...file, ...(request.scan && RECORDED) }, directory, services);
    context.progress(0, 1_000, 'preparing the old version');
    const { old, ...settings } = await loadUpgrade(result.from, file, plan, services);
    const stopListening = onStop(context, (reason = 'interrupt') => {
      result.obstacle = { code: 'search/stopped', message: STOPS[reason] };
      for (const testbeds of opened) testbeds.close();
    });
    try {
      const depth = request.depth ?? file.depth ?? (request.scan ? 'quick' : 'full');
      await this.check(planUpgrade(request.scan ? await this.withRecording(plan) : plan, old, { ...settings, depth }));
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
    const report = reportUpgrade(maskDeep({ ...result, ...observed }, mask), request);
    return withNotes(report, opened.slice(-1).flatMap(isolationNotes));
  }

  /** The new version gets stores of its own first, so that a failure on old data cannot count as an intended change. */
  private async check(plan: UpgradePlan): Promise<void> {
    const { file, request, context, result } = this;
    const { seconds = file.seconds ?? Infinity, schedules = Infinity } = request;
    const endMs = context.programs.nowMs() + 1_000 * seconds;
    context.progress(1, 1_000, 'running each version alone');
    const fresh = await this.using(testbedOf(plan, 'new'), async (testbeds) =>
      runReference(plan, 'new', new RolloutRunner(plan, await testbeds.open(), this.sleep)),
    );
    await this.using(testbedOf(plan, 'old'), async (testbeds) => {
      const runner = new RolloutRunner(plan, await testbeds.open().catch(blameOldVersion), this.sleep);
      const old = await runReference(plan, 'old', runner).catch(blameOldVersion);
      result.record = new UpgradeRecord(plan, { old, new: fresh });
      const check = new UpgradeCheck(result.record, runner, (direction, finished) => {
        const status = `rollout ${finished + 1}, ${direction}`;
        context.progress(Math.min(2 + finished, 999), 1_000, status);
        if (finished % ROLLOUTS_PER_NOTICE === 0) context.notice?.(`Progress: ${status}.`);
        return finished < schedules && context.programs.nowMs() < endMs;
      });
      await check.run();
    });
    if (result.record?.isUnrepeatable && file.upgrade?.migrate === undefined)
      rejectUpgrade(
        'upgrade.migrate',
        'the command that creates the schema fails when it runs again, also in the old version',
        plan.migration,
        'a command that only applies the pending migrations, without the seed',
      );
  }

  /** Replays the recording on the new version, which turns its ids and tokens into variables. */
  private async withRecording(plan: ServicePlan): Promise<ServicePlan> {
    const { scan } = this.request;
    const recording = await loadRecording(typeof scan === 'boolean' ? undefined : scan, this.file, plan, this.services);
    const values = new OpaqueValues(new SecretDetector(plan.testbed.secretNames), () => false);
    const { steps, failures } = await this.using(plan.testbed, async (testbeds) => {
      const explorer = await Explorer.open(
        { ...plan, retry: { attempts: 1, statuses: [] } },
        await testbeds.open(),
        this.sleep,
      );
      const housekeeping = await explorer.learnHousekeeping();
      return replayRecording(
        { recording, uploads: plan.uploads, operations: undefined },
        testbeds,
        async (needsFresh = false) => new Player(await explorer.prepare(housekeeping, { needsFresh }), housekeeping),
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

  private readonly sleep = (ms: number): Promise<void> =>
    new Promise((resolve) => this.context.programs.after(ms, resolve));
}

/** The same commands and setup have already worked in the new version. */
function blameOldVersion(error: unknown): never {
  if (!(error instanceof FailureError)) throw error;
  throw new FailureError({
    ...error.failure,
    message: `in the old version, ${error.failure.message.replace(/^The /, 'the ')}`,
    nextStep:
      'The commands and the setup must work in both versions. A revision has only its committed files, so build the others with upgrade: { install: COMMAND }.',
  });
}

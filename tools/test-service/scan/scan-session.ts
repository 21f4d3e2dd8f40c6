/** Replays a recording and scans it, until the scan ends or its budget, an interrupt or the call's deadline stops it. */

import { Explorer } from '../../../src/engines/services/execution/explorer.ts';
import { findEscapeObstacle } from '../../../src/engines/services/oracles/escapes.ts';
import type { ClientRequest, ServicePlan } from '../../../src/engines/services/plans/service-plan.ts';
import { Player } from '../../../src/engines/services/recording/replay.ts';
import { findSecrets, removeSecrets, type Secret } from '../../../src/engines/services/recording/secrets.ts';
import { isWriting } from '../../../src/engines/services/recording/step.ts';
import { type ScanOptions, type ScanProgress, scanSteps } from '../../../src/engines/services/scan/scan.ts';
import { plural } from '../../../src/kernel/format.ts';
import { createSecretMask, maskDeep } from '../../../src/kernel/secret-mask.ts';
import { Inconclusive, type IsolatedTestbeds, type ServiceCommand } from '../../../src/kernel/testbed.ts';
import { withNotes } from '../../../src/kernel/verdict.ts';
import type { TestContext } from '../../testing/context.ts';
import { onStop } from '../run-search.ts';
import type { SavedSearch } from '../saved-search.ts';
import { recordCommand } from './record-command.ts';
import type { Recording } from './recording.ts';
import { reportScan, type ScanReport, type ScanResult } from './report.ts';
import { type Destination, saveFinding } from './save-finding.ts';
import type { ScanFinding } from './schema.ts';

const SAVE_INTERVAL_MS = 20_000;

type Input = Recording | { readonly command: ServiceCommand };

interface Settings extends Omit<Destination, 'mask'>, Pick<ScanOptions<ScanFinding>, 'faults' | 'accepted'> {
  readonly plan: ServicePlan;
  readonly seconds: number;
  readonly schedules: number;
  readonly saved: SavedSearch<ScanProgress<ScanFinding>> | undefined;
}

export class ScanSession {
  private readonly settings: Settings;
  private readonly testbeds: IsolatedTestbeds;
  private readonly context: TestContext;
  private readonly result: ScanResult;
  private readonly startMs: number;
  private savedMs: number;
  private mask = createSecretMask([]);

  constructor(settings: Settings, testbeds: IsolatedTestbeds, context: TestContext) {
    this.settings = settings;
    this.testbeds = testbeds;
    this.context = context;
    this.result = { hasOneReplica: settings.plan.hasOneReplica, steps: [], notReplayed: [], ignored: [] };
    this.startMs = context.programs.nowMs();
    this.savedMs = this.startMs;
  }

  async run(input: Input): Promise<ScanReport> {
    const { result, testbeds } = this;
    const { saved, accepted } = this.settings;
    const earlier = saved?.resume?.finished;
    const stopListening = onStop(this.context, (reason) => {
      result.obstacle =
        reason === 'deadline' ? 'The scan stopped at the time limit of the call.' : 'The scan was interrupted.';
      // A case must run again if the testbed closed during it.
      result.progress = structuredClone(result.progress);
      testbeds.close();
    });
    try {
      await this.scan(input);
      await saved?.discard();
    } catch (error) {
      if (error instanceof Inconclusive) result.obstacle ??= error.message;
      else if (result.obstacle === undefined) throw error;
    } finally {
      stopListening();
    }
    const digest = result.progress?.planDigest ?? '';
    const start =
      saved?.resume?.planDigest === digest
        ? `It resumed after ${plural(earlier ?? 0, 'case')}.`
        : saved?.describeStart(digest);
    const { findings = [], causes = {} } = result.progress ?? {};
    const masked = maskDeep({ ...result, steps: [] }, this.mask);
    // The findings are already masked, and their ids and paths must stay intact.
    const progress = masked.progress && { ...masked.progress, findings, causes };
    const report = reportScan({ ...masked, steps: result.steps, progress }, accepted, testbeds.escapes());
    return withNotes(report, [start ?? '', result.obstacle === undefined ? '' : await this.save()]);
  }

  private async scan(input: Input): Promise<void> {
    const { settings, testbeds, context, result } = this;
    const { plan } = settings;
    context.progress(0, 1_000, 'starting the service and replaying the recording');
    const sleep = (ms: number): Promise<void> => new Promise((resolve) => context.programs.after(ms, resolve));
    const explorer = await Explorer.open(
      { ...plan, retry: { attempts: 1, statuses: [] } },
      await testbeds.open(),
      sleep,
    );
    const housekeeping = await explorer.learnHousekeeping();
    const openPlayer = async (needsFresh = false): Promise<Player> =>
      new Player(await explorer.prepare(housekeeping, { needsFresh }), housekeeping);
    await this.replay(input, openPlayer);
    const obstacle = findEscapeObstacle(explorer.testbed.escapes());
    if (obstacle !== undefined) throw new Inconclusive(obstacle);
    const found = this.secretsOf(result.steps.map(({ request }) => request));
    const { steps, required } = await removeSecrets(result.steps, found, async (entries) =>
      (await openPlayer()).replay(entries),
    );
    const secrets = {
      ...plan.secrets,
      ...Object.fromEntries(required.map((secret) => [secret.name, plainText(secret)])),
    };
    await scanSteps({ ...plan, secrets }, steps, {
      ...settings,
      explorer,
      housekeeping,
      resume: settings.saved?.resume,
      onProgress: (progress, current) => this.onProgress(progress, current),
      describe: (cause, evidence, current) => {
        context.notice?.(`Found ${cause.id} in ${current}.`);
        return saveFinding(cause, evidence, { ...settings, mask: this.mask });
      },
    });
  }

  private async replay(input: Input, openPlayer: (needsFresh?: boolean) => Promise<Player>): Promise<void> {
    const { testbeds, result } = this;
    const { recording, writers } =
      'command' in input
        ? await recordCommand(input.command, testbeds, await openPlayer())
        : { recording: input, writers: [] };
    const entries = recording.replayable();
    const secrets = this.secretsOf(
      entries.map((entry) => ('request' in entry ? entry.request : { ...entry.action, save: {} })),
    );
    this.mask = createSecretMask([...testbeds.secrets(), ...secrets.map(plainText)]);
    let replay = await (await openPlayer()).replay(entries);
    const silent = (): number[] =>
      replay.steps.flatMap((step) => (writers.includes(step.number) && !isWriting(step) ? step.number : []));
    // The processes may remember the command's own run, as a rate limiter or a cache does.
    if ('command' in input && replay.failures.length + silent().length > 0)
      replay = await (await openPlayer(true)).replay(entries);
    result.steps = replay.steps;
    result.notReplayed = [
      ...recording.unused,
      ...replay.failures,
      ...silent().map((number) => `${number}. The request wrote only when it was recorded`),
    ];
    result.ignored = recording.describeIgnored();
  }

  private secretsOf(requests: readonly ClientRequest[]): Secret[] {
    const testFile = JSON.stringify(this.settings.source.document);
    return findSecrets(requests, (text) => testFile.includes(`:${JSON.stringify(text)}`));
  }

  private onProgress(progress: ScanProgress<ScanFinding>, current: string | undefined): void {
    const { context, result, settings } = this;
    if (result.obstacle !== undefined) throw new Inconclusive(result.obstacle);
    if (result.progress === undefined)
      context.notice?.(`Plan: ${plural(progress.cases, 'case')} from ${plural(result.steps.length, 'request')}.`);
    result.progress = progress;
    if (current === undefined) return;
    const nowMs = context.programs.nowMs();
    const status = `case ${progress.finished + 1} of ${progress.cases}: ${current}`;
    context.progress(Math.floor((1_000 * progress.finished) / progress.cases), 1_000, status);
    if (nowMs - this.startMs >= 1_000 * settings.seconds || progress.schedules >= settings.schedules)
      throw new Inconclusive('The budget ended before the last case: scan again, or raise the budget.');
    if (nowMs - this.savedMs < SAVE_INTERVAL_MS) return;
    this.savedMs = nowMs;
    context.notice?.(`Scanning ${status}.`);
    void this.save();
  }

  private async save(): Promise<string> {
    const { progress } = this.result;
    const checkpoint = progress && structuredClone({ ...progress, undecided: progress.undecided.map(this.mask) });
    // A resumed scan would not know of the escapes, and could grant `holds`.
    const isReliable = this.testbeds.escapes().length === 0;
    return (await this.settings.saved?.save(isReliable ? checkpoint : undefined)) ?? '';
  }
}

function plainText({ text }: Secret): string {
  return text.replaceAll('$$', '$');
}

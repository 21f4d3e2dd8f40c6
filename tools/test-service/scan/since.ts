/** Limits a scan to the cases that a change can affect, and tries its findings on the revision before the change. */
import type { ExecutorOptions } from '../../../src/engines/services/execution/deployment/deployment.ts';
import type { Executor } from '../../../src/engines/services/execution/executor.ts';
import type { ServicePlan } from '../../../src/engines/services/model/service-plan.ts';
import { findEscapeObstacle } from '../../../src/engines/services/oracles/escapes.ts';
import type { ChangeScope } from '../../../src/engines/services/plans/change-scope.ts';
import { occursIn } from '../../../src/engines/services/scan/baseline.ts';
import type { ScanOptions } from '../../../src/engines/services/scan/scan.ts';
import type { ScanProgress } from '../../../src/engines/services/scan/scan-record.ts';
import type { CodeChange } from '../../../src/kernel/code-change.ts';
import { FailureError } from '../../../src/kernel/failure.ts';
import { formatList, plural } from '../../../src/kernel/format.ts';
import { createSecretMask } from '../../../src/kernel/secret-mask.ts';
import {
  Inconclusive,
  type IsolatedTestbeds,
  type ServiceCommand,
  type TestbedServices,
} from '../../../src/kernel/testbed.ts';
import type { ResolvedFile } from '../file/load-environment.ts';
import { openForReplay } from './replay-recording.ts';

const NAMES_MAX = 5;
const REASONS: Readonly<Record<NonNullable<ChangeScope['unknown']>['reason'], string>> = {
  input: 'any request may depend on',
  'top-level': 'the change is outside a function in',
  startup: 'the startup runs a changed function of',
  'first-use': 'a process may keep the result of a changed function of',
};

export interface Revision {
  readonly revision: string;
  readonly install: ServiceCommand | undefined;
  readonly services: TestbedServices;
}

type Options = Pick<ScanOptions<never>, 'plan' | 'cases' | 'steps' | 'faults' | 'hasBudget'>;

/** The revision starts only if there is a violation to try. */
export class Baseline {
  /** A clause, present if the revision could not be scanned. */
  problem: string | undefined;
  private readonly settings: Revision;
  private readonly execution: ExecutorOptions;
  /** Those of the scan. */
  private readonly current: IsolatedTestbeds;
  private testbeds: IsolatedTestbeds | undefined;
  private opened: { readonly plan: ServicePlan; readonly executor: Executor } | undefined;
  private work = Promise.resolve();
  private isClosed = false;

  constructor(settings: Revision, execution: ExecutorOptions, current: IsolatedTestbeds) {
    this.settings = settings;
    this.current = current;
    this.execution = { ...execution, idleDays: {} };
  }

  /** Tries the symptoms that have no result yet, after those of earlier calls. */
  update({ baseline = [] }: ScanProgress<unknown>, options: Options): Promise<void> {
    const tryAll = async (): Promise<void> => {
      for (const entry of baseline) {
        if (entry.occurs !== undefined || this.problem !== undefined || !options.hasBudget()) continue;
        this.opened ??= await this.open(options.plan);
        const occurs = await occursIn(this.opened.executor, { ...options, plan: this.opened.plan }, entry);
        this.problem = findEscapeObstacle(this.testbeds?.escapes() ?? [])?.message;
        if (this.problem === undefined && !this.isClosed) entry.occurs = occurs;
      }
    };
    this.work = this.work.then(tryAll).catch((error: unknown) => this.onError(error));
    // The scan awaits only its last update.
    this.work.catch(() => {});
    return this.work;
  }

  close(): void {
    this.isClosed = true;
    this.testbeds?.close();
  }

  private async open(current: ServicePlan): Promise<NonNullable<Baseline['opened']>> {
    const { revision: from, install, services } = this.settings;
    const { change: _, ...spec } = current.testbed;
    const old = await services.prepareOldVersion({ directory: spec.directory, from, install });
    // The data of the current migration is in the cache.
    const schema = install === undefined && this.current.sharesMigrationWith(old) ? 'new' : 'old';
    const plan: ServicePlan = { ...current, testbed: { ...spec, upgrade: { old, oldActors: spec.actors, schema } } };
    this.testbeds = await services.openTestbeds(plan.testbed);
    if (this.isClosed) this.testbeds.close();
    return { plan, executor: await openForReplay(plan, this.testbeds, this.execution) };
  }

  private onError(error: unknown): void {
    if (this.isClosed) return;
    if (!(error instanceof FailureError || error instanceof Inconclusive)) throw error;
    const text = error instanceof FailureError ? `${error.failure.message}. ${error.failure.nextStep}` : error.message;
    this.problem = createSecretMask(this.testbeds?.secrets() ?? [])(text);
  }
}

/** The revision runs with the current test file, so it is no baseline for a change of that file. */
export async function loadChange(
  since: string | undefined,
  source: ResolvedFile,
  services: TestbedServices,
): Promise<{ readonly since?: string; readonly change?: CodeChange; readonly notes: readonly string[] }> {
  if (since === undefined) return { notes: [] };
  const change = await services.readChange(source.directory, since);
  // Only the names are compared, because a path may lead through a symbolic link.
  const nameOf = (path: string): string | undefined => path.split('/').at(-1);
  const testFiles = [source.name, source.environment].map(nameOf);
  return change.files.some(({ path }) => testFiles.includes(nameOf(path)))
    ? { notes: [`The test file has changed since ${since}, so all cases and findings count.`] }
    : { since, change, notes: [] };
}

export function notRunNames({ notRun }: ChangeScope): string[] {
  return notRun.map(({ file, name, from }) => `${name || 'a function'} (${file}:${from})`);
}

/** The sentences that state the bound of the scan. */
export function describeScope(scope: ChangeScope, revision: string): string[] {
  const { cases, omitted, unknown, unread } = scope;
  const list = (names: readonly string[]): string =>
    formatList([
      ...names.slice(0, NAMES_MAX),
      ...(names.length > NAMES_MAX ? [`${names.length - NAMES_MAX} more`] : []),
    ]);
  return [
    unknown === undefined
      ? `Since ${revision}, ${cases.length === 0 ? 'no case runs a changed function or its file' : `${plural(cases.length, 'case')} can run a changed function${omitted === 0 ? ' or its file' : ''}`}.`
      : `All cases count, because ${REASONS[unknown.reason]} ${unknown.file}.`,
    omitted === 0
      ? ''
      : `With seconds, the scan adds ${plural(omitted, 'case')} of other functions in the changed files.`,
    scope.notRun.length === 0 ? '' : `No request ran the changed ${list(notRunNames(scope))}: extend the recording.`,
    unread.length === 0 ? '' : `No process read the changed ${list(unread)}.`,
  ];
}

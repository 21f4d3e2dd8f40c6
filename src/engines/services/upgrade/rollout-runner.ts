/** Runs rollouts on one testbed. It keeps the processes and a snapshot while rollouts begin alike. */
import { groupBy } from '../../../kernel/group-by.ts';
import { Inconclusive, type Row, type Testbed } from '../../../kernel/testbed.ts';
import { type BootOptions, runIdlePeriod } from '../execution/boot.ts';
import { Housekeeping, IDLE_JUMPS_MS } from '../execution/housekeeping.ts';
import { maskTimesAndTokens } from '../model/masks.ts';
import type { StoredData } from '../model/outcome.ts';
import type { Exchange } from '../model/schedule.ts';
import { readEntries } from '../model/store-views.ts';
import type { UpgradePlan } from '../model/upgrade-plan.ts';
import { findEscapeObstacle } from '../oracles/escapes.ts';
import { deltaOf, readStoredData } from '../oracles/read-outcome.ts';
import { Aborted, Fleet } from './fleet.ts';
import { type History, RolloutExecution } from './rollout-execution.ts';
import type { RolloutRun } from './rollout-run.ts';
import type { Rollout } from './rollouts.ts';

/** These change the minutes and the seconds of every time, and every duration between two requests. */
const SHIFT_MS = { start: 67_000, request: 1_100 };

export interface MixOptions {
  readonly housekeeping: Housekeeping;
  /** The tables to read at the end. */
  readonly tables: readonly string[];
  /** The run gets fresh processes, which report their source lines. */
  readonly isConfirming?: boolean;
}

interface Snapshot {
  readonly prefix: string;
  readonly running: readonly string[];
  readonly history: History;
}

export class RolloutRunner {
  readonly testbed: Testbed;
  private readonly plan: UpgradePlan;
  private readonly sleep: BootOptions['sleep'];
  private fleet: Fleet;
  private snapshot: Snapshot | undefined;

  constructor(plan: UpgradePlan, testbed: Testbed, sleep: BootOptions['sleep']) {
    this.plan = plan;
    this.testbed = testbed;
    this.sleep = sleep;
    this.fleet = new Fleet(plan.base, testbed, sleep);
  }

  /** Runs one version alone on fresh processes. A process that does not start is an error in the input. */
  async runReference(rollout: Rollout, housekeeping = new Housekeeping()): Promise<RolloutRun> {
    const { testbed } = this;
    await this.recreate();
    if (rollout.isShifted) testbed.shiftWallClock(SHIFT_MS.start);
    const execution = this.newExecution(rollout, housekeeping);
    try {
      await this.runPrefix(execution, rollout);
      const before = await readStoredData(testbed);
      await this.runSteps(execution, rollout);
      return this.resultOf(
        execution,
        rollout,
        true,
        await this.readData(changedSources(before, await readStoredData(testbed))),
      );
    } catch (error) {
      throw error instanceof Aborted ? error.cause : error;
    }
  }

  async runMix(rollout: Rollout, { housekeeping, tables, isConfirming = false }: MixOptions): Promise<RolloutRun> {
    this.testbed.traceSources(isConfirming);
    const history = isConfirming ? undefined : await this.restore(rollout);
    const isFresh = history === undefined;
    if (isFresh) await this.recreate();
    const execution = this.newExecution(rollout, housekeeping, history);
    try {
      if (isFresh) await this.runPrefix(execution, rollout);
      await this.runSteps(execution, rollout);
      return this.resultOf(execution, rollout, isFresh, await this.readData(tables));
    } catch (error) {
      if (!(error instanceof Aborted)) throw error;
      this.snapshot = undefined;
      return { ...this.resultOf(execution, rollout, isFresh, new Map()), abort: error.abort };
    }
  }

  /** The polls and heartbeats of the processes of the last rollout. */
  runIdlePeriod(): Promise<Exchange[]> {
    return runIdlePeriod(this.fleet.supervisor, IDLE_JUMPS_MS);
  }

  private async recreate(): Promise<void> {
    await this.testbed.recreate();
    this.fleet = new Fleet(this.plan.base, this.testbed, this.sleep);
  }

  /** Returns the history of the prefix, or undefined if the rollout needs fresh processes. */
  private async restore({ prefix }: Rollout): Promise<History | undefined> {
    const { snapshot, fleet, testbed } = this;
    if (snapshot?.prefix !== JSON.stringify(prefix) || fleet.supervisor.exits.size > 0) return undefined;
    await fleet.scaleTo(snapshot.running);
    return (await testbed.restore(snapshot.running)) ? structuredClone(snapshot.history) : undefined;
  }

  private async runPrefix(execution: RolloutExecution, { prefix }: Rollout): Promise<void> {
    for (const step of prefix) await execution.execute(step);
    await this.testbed.snapshot();
    this.snapshot = {
      prefix: JSON.stringify(prefix),
      running: this.fleet.running,
      history: structuredClone(execution.history),
    };
  }

  /** A snapshot stays usable while the schema and its processes are unchanged, and the clock is not shifted. */
  private async runSteps(execution: RolloutExecution, { steps, isShifted }: Rollout): Promise<void> {
    for (const step of steps) {
      await execution.execute(step);
      const hasStopped = this.snapshot?.running.some((name) => !this.fleet.running.includes(name));
      if (isShifted || hasStopped || step.kind === 'migrate' || step.kind === 'race') this.snapshot = undefined;
    }
    await execution.finish();
  }

  private newExecution({ isShifted }: Rollout, housekeeping: Housekeeping, history?: History): RolloutExecution {
    const { plan, testbed, fleet } = this;
    return new RolloutExecution(
      { plan, testbed, fleet, housekeeping, delayMs: isShifted ? SHIFT_MS.request : 0 },
      history,
    );
  }

  /** Expiring keys are left out, because a cache may be empty. */
  private async readData(names: readonly string[]): Promise<RolloutRun['data']> {
    const tables = Object.entries(await this.testbed.tables(names));
    const entries = (await readEntries(this.testbed)).filter(({ expires }) => !expires);
    return new Map<string, readonly Row[]>([
      ...tables.map(([name, { rows }]) => [name, rows] as const),
      ...[...groupBy(entries, ({ key }) => maskTimesAndTokens(key))].map(
        ([key, group]) => [key, group.map(({ value }) => ({ value }))] as const,
      ),
    ]);
  }

  private resultOf(
    { history }: RolloutExecution,
    rollout: Rollout,
    isFresh: boolean,
    data: RolloutRun['data'],
  ): RolloutRun {
    const { testbed } = this;
    const { events, startup, requests, checks, race } = history;
    const obstacle = findEscapeObstacle(testbed.escapes());
    if (obstacle !== undefined) throw new Inconclusive(obstacle.code, obstacle.message);
    return {
      rollout,
      isFresh,
      events,
      startup,
      requests,
      checks,
      race,
      data,
      calls: testbed.calls(),
      log: testbed.log(),
    };
  }
}

function changedSources(before: StoredData, after: StoredData): string[] {
  const { added, removed } = deltaOf(before, after);
  return [...new Set([...added, ...removed].map(({ source }) => source))];
}

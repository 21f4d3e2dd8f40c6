/**
 * Keeps the stores of a test between calls, and prepares two deployments for the next one. The first has run the setup of the
 * last call. The second has served nothing, so it suits any call. Neither has run a schedule, as in a cold call.
 */

import { Prestart, type Traced, traceStart } from '../../src/engines/services/execution/deployment/prestart.ts';
import { Executor } from '../../src/engines/services/execution/executor.ts';
import { type ServicePlan, uploadsOf } from '../../src/engines/services/model/service-plan.ts';
import { hasBroker } from '../../src/engines/services/model/store-views.ts';
import { invariant } from '../../src/kernel/invariant.ts';
import type { Programs, WarmEntry, WarmStore } from '../../src/kernel/programs.ts';
import type { IsolatedTestbeds, Testbed } from '../../src/kernel/services/testbed.ts';
import { executorOptions, sleeperOf, type Warmth } from './run-search.ts';

/** One testbed searches, and the other confirms. */
const TESTBEDS = 2;

export interface Lease {
  readonly testbeds: IsolatedTestbeds;
  /** Present if the testbeds may outlive the call. */
  readonly warmth?: Warmth;
  /** Ends the use of the testbeds. `isClean` is false after an error. */
  release(isClean: boolean): void;
}

export async function leaseTestbeds(plan: ServicePlan, programs: Programs): Promise<Lease> {
  const { warm } = programs;
  const { testbed: spec, processes, workers } = plan;
  const key = JSON.stringify([spec, [...(spec.stubOptions ?? [])], [...processes], workers]);
  const kept = await warm?.take<WarmTestbeds>(key);
  if (await kept?.resume(plan)) return kept as WarmTestbeds;
  await kept?.close();
  if (warm === undefined) {
    const testbeds = await openOn(programs, plan);
    return { testbeds, release: () => testbeds.close() };
  }
  const lasting = warm.createPrograms();
  try {
    return new WarmTestbeds(plan, await openOn(lasting, plan), lasting, (entry) => warm.keep(key, entry));
  } catch (error) {
    lasting.close();
    throw error;
  }
}

function openOn({ testbeds }: Programs, plan: ServicePlan): Promise<IsolatedTestbeds> {
  invariant(testbeds !== undefined, 'a call that can read a test file can open testbeds');
  return testbeds.openTestbeds(plan.testbed);
}

/** The parts of a plan that decide the state before its actions. Undefined if the content of an upload is among them. */
function setupKey({ setup, actions, secrets, retry, hasOneReplica }: ServicePlan): string | undefined {
  const own = actions.map((action) => ({ actor: action.actor, setup: action.setup }));
  const requests = [...setup, ...own.flatMap((each) => each.setup ?? [])];
  return requests.flatMap(uploadsOf).length > 0
    ? undefined
    : JSON.stringify([setup, own, secrets, retry, hasOneReplica]);
}

class WarmTestbeds implements Lease, WarmEntry {
  readonly testbeds: IsolatedTestbeds;
  readonly warmth: Warmth;
  private plan: ServicePlan;
  private readonly programs: ReturnType<WarmStore['createPrograms']>;
  private readonly keep: (entry: WarmEntry) => void;
  private readonly all: Promise<Testbed>[] = [];
  private readonly prestarts = new Map<Testbed, Prestart | undefined>();
  /** It runs on the first testbed, and has served the setup of `plan`. */
  private prepared: Traced<Executor> | undefined;
  private readonly openAt: (index: number) => Promise<Testbed>;
  private opened = 0;
  private background: Promise<unknown>[] = [];
  private isClosed = false;

  constructor(
    plan: ServicePlan,
    testbeds: IsolatedTestbeds,
    programs: WarmTestbeds['programs'],
    keep: WarmTestbeds['keep'],
  ) {
    this.plan = plan;
    this.programs = programs;
    this.keep = keep;
    this.openAt = (index) => (this.all[index] ??= testbeds.open());
    const close = (): void => {
      this.isClosed = true;
      testbeds.close();
    };
    this.testbeds = { ...testbeds, open: () => this.openAt(this.opened++), close };
    this.warmth = {
      sleep: sleeperOf(programs),
      onBackground: (work) => void this.background.push(work),
      prepared: () => this.prepared?.value,
      prestarted: (testbed) => {
        const found = this.prestarts.get(testbed);
        this.prestarts.delete(testbed);
        return found;
      },
    };
  }

  release(isClean: boolean): void {
    if (!isClean || !this.isUntainted()) return void this.close();
    const earlier = Promise.allSettled(this.background);
    this.prepared = undefined;
    this.background = Array.from({ length: Math.min(TESTBEDS, this.testbeds.cores) }, async (_, index) => {
      await earlier;
      await this.prepare(await this.openAt(index), index === 0);
    });
    void Promise.allSettled(this.background);
    this.keep(this);
  }

  /** Returns false if the migration has changed, or a store has died. */
  async resume(plan: ServicePlan): Promise<boolean> {
    const results = await Promise.allSettled(this.background.splice(0));
    if (results.some(({ status }) => status === 'rejected') || !this.isUntainted()) return false;
    const probes = this.all.map(async (opening) => {
      const testbed = await opening;
      await testbed.settle();
      await testbed.changes();
      await testbed.views();
      await testbed.reuse?.reloadStubs();
    });
    const areAlive = (await Promise.allSettled(probes)).every(({ status }) => status === 'fulfilled');
    if (!areAlive || !this.testbeds.areCurrent()) return false;
    if (this.prepared && (setupKey(plan) !== setupKey(this.plan) || this.prepared.staleActors().length > 0)) {
      this.prepared = undefined;
      // The search begins on the unused processes, while the others restart.
      const [first, second] = this.all;
      if (first && second && this.prestarts.get(await second)) [this.all[0], this.all[1]] = [second, first];
    }
    this.plan = plan;
    this.opened = Number(this.prepared !== undefined);
    return true;
  }

  async close(): Promise<void> {
    this.testbeds.close();
    this.programs.close();
  }

  /** The next call reports a failed startup or setup, if the code still has it. */
  private async prepare(testbed: Testbed, isFirst: boolean): Promise<void> {
    const { plan, prestarts, programs } = this;
    // A broker evicts an idle consumer in real time, so only the stores wait.
    if (hasBroker(plan.testbed)) return testbed.recreate();
    if (!isFirst && prestarts.get(testbed)?.isCurrent()) return;
    prestarts.delete(testbed);
    testbed.traceSources(!isFirst);
    if (isFirst && setupKey(plan) !== undefined) {
      const open = (): Promise<Executor> =>
        Executor.open({ ...plan, checks: [] }, { open: async () => testbed }, executorOptions(programs));
      const prepared = await traceStart(testbed, open).catch(() => undefined);
      if (prepared?.staleActors().length === 0) {
        this.prepared = prepared;
        return;
      }
    }
    prestarts.set(testbed, await Prestart.on(testbed, plan, this.warmth.sleep).catch(() => undefined));
  }

  /** A later test must not inherit the escapes or cache files of an earlier one. */
  private isUntainted(): boolean {
    const { testbeds } = this;
    return !this.isClosed && testbeds.escapes().length + testbeds.files().caches.length === 0;
  }
}

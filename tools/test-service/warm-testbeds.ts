/**
 * Keeps the stores of a test between calls, and starts its processes before the next one. Nothing else carries over, so a
 * warm call runs on processes that are as fresh as those of a cold call.
 */
import { prestart } from '../../src/engines/services/execution/boot.ts';
import type { ExecutorOptions } from '../../src/engines/services/execution/deployment.ts';
import type { ServicePlan } from '../../src/engines/services/model/service-plan.ts';
import { storeViews } from '../../src/engines/services/model/store-views.ts';
import { invariant } from '../../src/kernel/invariant.ts';
import type { Programs, WarmEntry, WarmStore } from '../../src/kernel/programs.ts';
import type { IsolatedTestbeds, Testbed } from '../../src/kernel/testbed.ts';
import { sleeperOf } from './run-search.ts';

/** One testbed searches, and the other confirms. */
const TESTBEDS = 2;

export interface Lease {
  readonly testbeds: IsolatedTestbeds;
  /** Present if the testbeds may outlive the call. */
  readonly warmth?: Pick<ExecutorOptions, 'sleep' | 'prestarted'> & {
    readonly onBackground: (work: Promise<unknown>) => void;
  };
  /** Ends the use of the testbeds. `isClean` is false after an error. */
  release(isClean: boolean): void;
}

type Prestart = Awaited<ReturnType<typeof prestart>>;

export async function leaseTestbeds(plan: ServicePlan, programs: Programs): Promise<Lease> {
  const { warm } = programs;
  const { testbed: spec, processes, workers } = plan;
  const key = JSON.stringify([spec, [...(spec.stubOptions ?? [])], [...processes], workers]);
  const kept = await warm?.take<WarmTestbeds>(key);
  if (await kept?.isUsable()) return kept as WarmTestbeds;
  await kept?.close();
  // The code of a stub is not traced, and a broker evicts an idle consumer in real time.
  const hasStubCode = [...(spec.stubOptions?.values() ?? [])].some(({ module, run }) => module ?? run);
  if (warm === undefined || hasStubCode || storeViews(spec).some(([, { message }]) => message)) {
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

class WarmTestbeds implements Lease, WarmEntry {
  readonly testbeds: IsolatedTestbeds;
  readonly warmth: NonNullable<Lease['warmth']>;
  private readonly plan: ServicePlan;
  private readonly programs: ReturnType<WarmStore['createPrograms']>;
  private readonly keep: (entry: WarmEntry) => void;
  private readonly all: Promise<Testbed>[] = [];
  private readonly prestarts = new Map<Testbed, Prestart>();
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
      prestarted: (testbed) => {
        const found = this.prestarts.get(testbed);
        this.prestarts.delete(testbed);
        return found?.isCurrent() ? found : undefined;
      },
    };
  }

  release(isClean: boolean): void {
    if (!isClean || !this.isUntainted()) return void this.close();
    const earlier = Promise.allSettled(this.background);
    this.opened = 0;
    this.background = Array.from({ length: Math.min(TESTBEDS, this.testbeds.cores) }, async (_, index) => {
      await earlier;
      const testbed = await this.openAt(index);
      // An unused prestart is still fresh.
      if (this.prestarts.get(testbed)?.isCurrent()) return;
      testbed.traceSources(index > 0);
      // The next call reports a failed startup, if the code still has it.
      this.prestarts.set(testbed, await prestart(this.plan, testbed, this.warmth.sleep).catch(() => undefined));
    });
    void Promise.allSettled(this.background);
    this.keep(this);
  }

  /** False if the migration has changed, or a store has died. */
  async isUsable(): Promise<boolean> {
    const results = await Promise.allSettled(this.background.splice(0));
    if (results.some(({ status }) => status === 'rejected') || !this.isUntainted()) return false;
    const probes = this.all.map(async (opening) => {
      const testbed = await opening;
      await testbed.settle();
      await testbed.changes();
      await testbed.views();
    });
    return (
      (await Promise.allSettled(probes)).every(({ status }) => status === 'fulfilled') && this.testbeds.areCurrent()
    );
  }

  async close(): Promise<void> {
    this.testbeds.close();
    this.programs.close();
  }

  /** A later test must not inherit the escapes or cache files of an earlier one. */
  private isUntainted(): boolean {
    const { testbeds } = this;
    return !this.isClosed && testbeds.escapes().length + testbeds.cacheFiles().length === 0;
  }
}

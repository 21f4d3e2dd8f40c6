import { describe, expect, it } from 'vitest';
import { stepBudget } from '../../../kernel/budget.ts';
import { attempt } from '../../../kernel/failure.ts';
import { createPrng } from '../../../kernel/prng.ts';
import type { History } from '../../histories/history.ts';
import { checkObjectConsistency } from '../../histories/object-consistency/check-object-consistency.ts';
import { OBJECT_MODELS, type ObjectModel } from '../../histories/object-consistency/object-models.ts';
import { cheapestSetUps } from './cheapest-set-up.ts';
import { checkShortHistory, judgeSetUp } from './judge-set-up.ts';
import { completeSetUp, type GivenSetUp, type SetUp } from './set-up.ts';
import { historyOf, SHORT_HISTORIES, type ShortHistory, type Step } from './short-histories.ts';
import { randomRun, randomStore } from './testdata/random-store.ts';
import { tradeOffOf } from './trade-off.ts';

/** More on demand. */
const RUNS = Number(process.env.RUNS ?? 60);
const ATTEMPTS = 200_000;
const OPERATIONS = 7;

const three = (given: Partial<GivenSetUp>): SetUp =>
  completeSetUp({ replicas: 3, replication: 'leaderless', ...given });

const leaderless: readonly Partial<GivenSetUp>[] = [
  {},
  { readQuorum: 1, writeQuorum: 1 },
  { readQuorum: 3, writeQuorum: 1, versions: 'quorum' },
  { readQuorum: 1, writeQuorum: 3, versions: 'quorum' },
  { readRepair: 'before_answer' },
  { readRepair: 'before_answer', versions: 'quorum' },
  { readRepair: 'before_answer', versions: 'quorum', sloppyQuorum: true },
];
const led: readonly Partial<GivenSetUp>[] = [
  ...(['any', 'leader', 'confirmed'] as const).flatMap((reads) =>
    (['asynchronous', 'semi_synchronous', 'synchronous', 'consensus'] as const).map((replication) => ({
      replication,
      reads,
    })),
  ),
  { replicas: 5, replication: 'semi_synchronous', writeQuorum: 2, reads: 'confirmed' },
  { replicas: 5, replication: 'synchronous', reads: 'any' },
];
const setUps = [...leaderless, ...led].flatMap((given) => [given, { ...given, stickySessions: true }]);

function brokenInRuns(setUp: SetUp, hasFaults: boolean): Set<ObjectModel> {
  const prng = createPrng(7);
  const runs = Array.from({ length: RUNS }, () => ruledOut(randomRun(setUp, hasFaults, OPERATIONS, prng)));
  return new Set(runs.flat());
}

describe('a replicated store', () => {
  it.each(setUps.map((given) => [JSON.stringify(given), given] as const))('%s', (_, given) => {
    const setUp = three(given);
    const { violates, guarantees, guaranteesWithoutFaults } = judgeSetUp(setUp);
    const broken = brokenInRuns(setUp, true);
    expect(guarantees.filter((model) => broken.has(model))).toEqual([]);
    const withoutFaults = brokenInRuns(setUp, false);
    expect(guaranteesWithoutFaults.filter((model) => withoutFaults.has(model))).toEqual([]);
    for (const { history, needsFault } of new Map(violates.map((each) => [each.history, each])).values()) {
      expect(canHappen(SHORT_HISTORIES[history], setUp, needsFault), `${history} happens`).toBe(true);
    }
  });
});

/** Whether some random run answers the clients of the history as it says. */
function canHappen(steps: readonly Step[], setUp: SetUp, hasFaults: boolean): boolean {
  const prng = createPrng(11);
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const store = randomStore(setUp, hasFaults, prng);
    const isAnsweredSo = steps.every(({ client, key, written, read, isUnanswered }) => {
      while (prng.nextInt(3) === 0) store.pass();
      if (written === undefined) return store.read(client.charCodeAt(0), key) === read;
      store.write(client.charCodeAt(0), key, written, isUnanswered !== true);
      return true;
    });
    if (isAnsweredSo) return true;
  }
  return false;
}

it.each(Object.keys(SHORT_HISTORIES) as ShortHistory[])('%s: nothing can be left out', (name) => {
  const steps: readonly Step[] = SHORT_HISTORIES[name];
  const [weakest] = checkShortHistory(name).models;
  for (const left of steps) {
    // Nobody can read what was not written.
    const rest = steps.filter((step) => {
      const isReadOfIt = left.written !== undefined && step.key === left.key && step.read === left.written;
      return step !== left && !isReadOfIt;
    });
    expect(ruledOut(historyOf(rest))).not.toContain(weakest);
  }
});

function ruledOut(history: History): readonly ObjectModel[] {
  const question = { model: { name: 'register' }, consistency: 'linearizable' } as const;
  const { not, alsoNot } = checkObjectConsistency(history, question, stepBudget(1e6));
  return [...not, ...alsoNot];
}

describe('PACELC, as Abadi classifies systems', () => {
  it.each<[string, Partial<GivenSetUp>, string]>([
    ['Dynamo, Cassandra and Riak by default', { readQuorum: 1, writeQuorum: 1 }, 'PA/EL'],
    ['Dynamo with R + W > N and stand-ins', { sloppyQuorum: true }, 'PA/EC'],
    ['MongoDB by its old default', { replication: 'asynchronous' }, 'PA/EC'],
    ['PNUTS: one master a record, reads anywhere', { replication: 'consensus', reads: 'any' }, 'PC/EL'],
    ['VoltDB, BigTable: consistent whatever happens', { replication: 'consensus' }, 'PC/EC'],
  ])('%s', (_, given, expected) => {
    expect(tradeOffOf(three(given))).toBe(expected);
  });
});

describe('the cheapest set-up', () => {
  const inShort = (replicas: number, required: readonly ObjectModel[]) =>
    cheapestSetUps(replicas, required).map(({ setUp, readWaits, writeWaits }) => {
      const { replication, reads, readQuorum, writeQuorum, stickySessions } = setUp;
      const session = stickySessions ? ', sticky' : '';
      const by = replication === 'leaderless' ? `R${readQuorum}` : `by ${reads},`;
      return `${replication} ${by} W${writeQuorum}${session}: ${readWaits} + ${writeWaits}`;
    });

  it.each<[number, readonly ObjectModel[], readonly string[]]>([
    [3, ['linearizable'], ['consensus by lease, W2: 1 + 2', 'leaderless R2 W2: 4 + 4']],
    [
      3,
      ['read-your-writes', 'monotonic-reads'],
      ['leaderless R1 W1, sticky: 1 + 2', 'consensus by any, W2, sticky: 1 + 2'],
    ],
    [5, ['causal'], ['consensus by any, W3, sticky: 1 + 3', 'leaderless R3 W3: 6 + 6']],
  ])('of %d replicas for %j', (replicas, required, expected) => {
    expect(inShort(replicas, required)).toEqual(expected);
  });

  it('keeps what is asked for, and survives the loss of a replica', () => {
    for (const model of OBJECT_MODELS) {
      for (const { setUp } of cheapestSetUps(5, [model])) {
        expect(judgeSetUp(setUp).guarantees).toContain(model);
        expect(Math.max(setUp.readQuorum, setUp.writeQuorum)).toBeLessThan(5);
      }
    }
  });
});

describe('what contradicts itself is refused', () => {
  it.each<[Partial<GivenSetUp>, string]>([
    [{ readQuorum: 4 }, 'read_quorum'],
    [{ writeQuorum: 4 }, 'write_quorum'],
    [{ replication: 'asynchronous', writeQuorum: 2 }, 'write_quorum'],
    [{ replication: 'synchronous', writeQuorum: 2 }, 'write_quorum'],
    [{ replication: 'consensus', writeQuorum: 1 }, 'write_quorum'],
    [{ replication: 'consensus', readQuorum: 2 }, 'read_quorum'],
    [{ replication: 'consensus', sloppyQuorum: true }, 'sloppy_quorum'],
    [{ replication: 'consensus', readRepair: 'background' }, 'read_repair'],
    [{ reads: 'lease' }, 'reads'],
  ])('%j', (given, path) => {
    expect(attempt(() => three(given))).toMatchObject({ ok: false, failure: { code: 'input/conflict', path } });
  });
});

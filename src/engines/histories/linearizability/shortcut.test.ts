import { describe, expect, it } from 'vitest';
import { createPrng } from '../../../kernel/prng.ts';
import { modelOf } from '../models/catalogue.ts';
import { RANDOM_OBJECTS, randomHistory } from '../testdata/random-histories.ts';
import { interpretAll } from './part.ts';
import { judgeByShortcut } from './shortcut.ts';
import type { ShortcutAlgorithm } from './shortcut-verdict.ts';
import { AllOrders } from './testdata/all-orders.ts';

/** For each algorithm and kind of object; more on demand. */
const HISTORIES = Number(process.env.HISTORIES ?? 20_000);

describe.each<[string, ShortcutAlgorithm]>([
  ['register of unique values', 'zones'],
  ['growing set', 'growing_order'],
  ['append-only list', 'growing_order'],
  ['fifo-queue of unique elements', 'queue_order'],
  ['stack of unique elements', 'stack_order'],
  ['register of unique values with compare-and-sets', 'zones'],
])('%s', (name, algorithm) => {
  const object = RANDOM_OBJECTS.find((each) => each.name === name)!;
  const model = modelOf(object.spec);

  it(`is judged by ${algorithm} as by trying all orders, and the conflict has no order by itself`, () => {
    const prng = createPrng(5);
    const orders = new AllOrders(model);
    const shape = { operations: 6, processes: 3, openOneIn: 5, spoiltOneIn: 2 };
    let judged = 0;
    let violated = 0;
    while (judged < HISTORIES) {
      const history = randomHistory(prng, object, shape);
      const actions = interpretAll(history.operations, model);
      const found = judgeByShortcut(actions, model);
      // An open take is nobody knows what of, and breaks the condition.
      if (found === undefined) continue;
      judged += 1;
      const { conflict } = found;
      const isRight = orders.exist(actions) === (conflict === undefined);
      if (!isRight || found.algorithm !== algorithm || (conflict !== undefined && orders.exist(conflict))) {
        expect({ actions, found }).toBeUndefined();
      }
      violated += conflict === undefined ? 0 : 1;
    }
    expect(violated).toBeGreaterThan(HISTORIES / 20);
  }, 120_000);
});

/**
 * Random runs of replicated registers, for tests: copies, messages that are late, failovers and sessions, as plainly as
 * they can be written down. It knows nothing of hazards or models. Operations follow one another; only unanswered
 * writes go on beside others.
 */
import type { RandomStore } from './store.ts';
import type { History, Operation, Value } from '../../../histories/history.ts';
import type { Prng } from '../../../../kernel/prng.ts';
import { RandomLeaderlessStore } from './random-leaderless-store.ts';
import { RandomLedStore } from './random-led-store.ts';
import type { SetUp } from '../set-up.ts';

const KEYS = ['x', 'y'];

export function randomStore(setUp: SetUp, hasFaults: boolean, prng: Prng): RandomStore {
  const Store = setUp.replication === 'leaderless' ? RandomLeaderlessStore : RandomLedStore;
  return new Store(setUp, hasFaults, prng);
}

/** Three clients at a time do what comes to their minds. */
export function randomRun(setUp: SetUp, hasFaults: boolean, operationCount: number, prng: Prng): History {
  const store = randomStore(setUp, hasFaults, prng);
  const clients = [0, 1, 2];
  const operations = Array.from({ length: operationCount }, (_, id): Operation => {
    while (prng.nextInt(2) === 0) store.pass();
    const place = prng.nextInt(clients.length);
    const process = clients[place] as number;
    const key = KEYS[prng.nextInt(KEYS.length)] as string;
    const times = { invoked: 2 * id, completed: 2 * id + 1, invokedLine: id + 1 };
    if (prng.nextInt(5) < 3) {
      return { id, process, f: 'read', key, input: null, output: store.read(process, key), outcome: 'ok', ...times };
    }
    const isAnswered = prng.nextInt(3) > 0;
    store.write(process, key, id + 1, isAnswered);
    const operation = { id, process, f: 'write', key, input: id + 1, output: null, ...times };
    if (isAnswered) return { ...operation, outcome: 'ok' };
    // A client that gave up continues under a new identity.
    clients[place] = 3 + id;
    return { ...operation, outcome: 'open', completed: Number.POSITIVE_INFINITY };
  });
  return { operations, processes: Array.from({ length: 3 + operationCount }, (_, index) => `${index}`), remarks: [] };
}

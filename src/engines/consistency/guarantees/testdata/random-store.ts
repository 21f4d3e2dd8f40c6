/**
 * Random runs of replicated registers for tests, with replicas, delayed messages, failovers and sessions. The
 * simulation is deliberately simple and independent of the hazard analysis. Operations are sequential, except for open
 * writes.
 */
import type { RandomStore } from './store.ts';
import type { History, Operation } from '../../../histories/history.ts';
import type { Prng } from '../../../../kernel/prng.ts';
import { RandomLeaderlessStore } from './random-leaderless-store.ts';
import { RandomLeaderBasedStore } from './random-leader-based-store.ts';
import type { ReplicationConfig } from '../replication-config.ts';

const KEYS = ['x', 'y'];

export function randomStore(config: ReplicationConfig, hasFaults: boolean, rng: Prng): RandomStore {
  const Store = config.replication === 'leaderless' ? RandomLeaderlessStore : RandomLeaderBasedStore;
  return new Store(config, hasFaults, rng);
}

/** Runs random operations from three clients. */
export function randomRun(config: ReplicationConfig, hasFaults: boolean, operationCount: number, rng: Prng): History {
  const store = randomStore(config, hasFaults, rng);
  const clients = [0, 1, 2];
  const operations = Array.from({ length: operationCount }, (_, id): Operation => {
    while (rng.nextInt(2) === 0) store.tick();
    const slot = rng.nextInt(clients.length);
    const process = clients[slot] as number;
    const key = KEYS[rng.nextInt(KEYS.length)] as string;
    const times = { invoked: 2 * id, completed: 2 * id + 1, invokedLine: id + 1 };
    if (rng.nextInt(5) < 3) {
      return { id, process, f: 'read', key, input: null, output: store.read(process, key), outcome: 'ok', ...times };
    }
    const isAcknowledged = rng.nextInt(3) > 0;
    store.write(process, key, id + 1, isAcknowledged);
    const operation = { id, process, f: 'write', key, input: id + 1, output: null, ...times };
    if (isAcknowledged) return { ...operation, outcome: 'ok' };
    // A client that timed out continues under a new identity.
    clients[slot] = 3 + id;
    return { ...operation, outcome: 'open', completed: Number.POSITIVE_INFINITY };
  });
  return { operations, processes: Array.from({ length: 3 + operationCount }, (_, index) => `${index}`), remarks: [] };
}

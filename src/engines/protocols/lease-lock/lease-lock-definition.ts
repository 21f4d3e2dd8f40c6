/**
 * Lease locks as others run them: sizes, settings, known mistakes, workload.
 */
import { fail, renderReceived } from '../../../kernel/failure.ts';
import { defineProtocol, firstNodes, numbered } from '../kit/define-protocol.ts';
import { valuesOf } from '../settings.ts';
import { leaseLock } from './lease-lock.ts';
import type { LeaseLockConfig, LeaseLockDurable, LeaseLockMessage, LeaseLockState } from './lease-lock-state.ts';
import { SETTINGS } from './lease-lock-state.ts';
import { leaseLockMistakes } from './mistakes.ts';

/** Below this a majority is all nodes, and Redlock only fails more often than one node. */
const REDLOCK_NODES_MIN = 3;

export const leaseLockDefinition = defineProtocol<LeaseLockConfig, LeaseLockState, LeaseLockMessage, LeaseLockDurable>({
  name: 'lease-lock',
  title: 'Lease lock',
  description:
    'Workers write to a resource under a lock that expires, at one node or at a majority (Redlock), with or without fencing tokens (Kleppmann 2016).',
  card: 'lease-lock',
  nodes: { min: 1, max: 15, standard: 5 },
  firstBounds: { timeouts: 2 },
  settings: Object.values(SETTINGS),
  variants: leaseLockMistakes,
  protocol: leaseLock,
  configure: ({ nodes, settings }) => {
    const chosen = valuesOf(SETTINGS, settings);
    const validityMs = chosen.ttlMs * (1 - chosen.driftAllowance);
    return { lockNodes: nodes, ...chosen, validityMs, comparesOnRelease: true };
  },
  check: checkService,
  nodeNames: ({ lockNodes, workers }) => [...numbered(lockNodes), 'resource', ...numbered(workers, 'w')],
  clients: {
    contacts: ({ lockNodes, workers }) => firstNodes(workers, lockNodes + 1),
    choice: 'own',
  },
  workload: {
    command: (_, sequence) => ({ kind: 'lock_and_write', value: sequence }),
    isWrite: () => true,
  },
  history: () => 'none',
});

function checkService({ service, lockNodes: nodes }: LeaseLockConfig): void {
  if (service === 'single' && nodes !== 1)
    fail('input/conflict', {
      message: 'a single lock service is one node',
      path: 'nodes',
      received: renderReceived(nodes),
      expected: '1 with the service single',
      nextStep: 'Give {"nodes":1,"settings":{"service":"single"}}, or leave the service at redlock.',
    });
  if (service === 'redlock' && nodes < REDLOCK_NODES_MIN)
    fail('input/conflict', {
      message: 'a lock held by a majority needs one that outlives a node',
      path: 'nodes',
      received: renderReceived(nodes),
      expected: `at least ${REDLOCK_NODES_MIN}, usually five`,
      nextStep: 'Give {"nodes":5}, or {"nodes":1,"settings":{"service":"single"}}.',
    });
}

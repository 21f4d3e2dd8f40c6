/**
 * Zab as others run it: sizes, settings, known mistakes.
 */
import { fail, renderReceived } from '../../../kernel/failure.ts';
import { registerWorkload } from '../definition.ts';
import { ALIKE, defineProtocol } from '../kit/define-protocol.ts';
import { valuesOf } from '../settings.ts';
import { zabMistakes } from './mistakes.ts';
import { zab } from './zab.ts';
import { SETTINGS, type ZabConfig, type ZabDurable, type ZabMessage, type ZabState } from './zab-state.ts';

export const zabDefinition = defineProtocol<ZabConfig, ZabState, ZabMessage, ZabDurable>({
  name: 'zab',
  title: 'Zab',
  description:
    "ZooKeeper's atomic broadcast: an elected leader takes its history into a new epoch, brings a quorum to it, and broadcasts in order (Junqueira, Reed and Serafini, DSN 2011).",
  card: 'zab',
  nodes: { min: 1, max: 25, standard: 3 },
  firstBounds: { timeouts: 2, lateSteps: 1 },
  settings: Object.values(SETTINGS),
  variants: zabMistakes,
  protocol: zab,
  configure: ({ nodes, settings }) => ({
    nodes,
    quorum: Math.floor(nodes / 2) + 1,
    ...valuesOf(SETTINGS, settings),
    retainsDatabase: false,
    logsAfterUpToDate: false,
    writesEpochFirst: false,
  }),
  check: ({ finalizeWaitMs, maxNotificationMs }) => {
    if (maxNotificationMs < finalizeWaitMs)
      fail('input/conflict', {
        message: 'votes would be sent again less often than the first time already',
        path: 'settings.max_notification_ms',
        received: renderReceived(`${finalizeWaitMs}, ${maxNotificationMs}`),
        expected: 'finalize_wait_ms <= max_notification_ms',
        nextStep: 'Give e.g. {"settings":{"finalize_wait_ms":"200","max_notification_ms":"1000"}}.',
      });
  },
  ...ALIKE,
  workload: registerWorkload,
  // ZooKeeper promises only sequential consistency for reads that involve no quorum.
  history: ({ reads }) => (reads === 'log' ? 'linearizable' : 'none'),
  messagesPerOperation: ({ nodes }) => ({ count: 3 * (nodes - 1), formula: '3(n - 1)' }),
});

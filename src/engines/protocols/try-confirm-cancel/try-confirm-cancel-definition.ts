/**
 * Try-confirm-cancel as others run it: sizes, settings, known mistakes.
 */
import { defineProtocol, numbered } from '../kit/define-protocol.ts';
import { valuesOf } from '../settings.ts';
import { tryConfirmCancelMistakes } from './mistakes.ts';
import {
  coordinatorOf,
  SETTINGS,
  type TccConfig,
  type TccDurable,
  type TccMessage,
  type TccState,
} from './tcc-types.ts';
import { tryConfirmCancel } from './try-confirm-cancel.ts';

export const tryConfirmCancelDefinition = defineProtocol<TccConfig, TccState, TccMessage, TccDurable>({
  name: 'try-confirm-cancel',
  title: 'Try-confirm-cancel',
  description:
    'Branches reserve, then all confirm or all cancel, guarded by a fence table (Helland, CIDR 2007; Pardon, Pautasso, WWW 2014; Apache Seata).',
  card: 'try-confirm-cancel',
  nodes: { min: 1, max: 25, standard: 3 },
  firstBounds: { timeouts: 4 },
  settings: Object.values(SETTINGS),
  variants: tryConfirmCancelMistakes,
  protocol: tryConfirmCancel,
  configure: ({ nodes, settings }) => ({
    branches: nodes,
    ...valuesOf(SETTINGS, settings),
    fencesFirst: true,
    suspends: true,
    allowsEmptyRollback: true,
  }),
  nodeNames: ({ branches }) => [...numbered(branches), 'coordinator'],
  clients: { contacts: (config) => [coordinatorOf(config)], choice: 'leader' },
  workload: {
    // The value says whose Try fails: branch 1 and up, 0 nobody's.
    command: (draw, _sequence, { readFraction }, { branches, failureFraction }) => {
      const isFailing = draw.nextFloat() < readFraction * failureFraction;
      const failsAt = 1 + draw.nextInt(branches);
      return { kind: 'reserve', key: draw.key(), value: isFailing ? failsAt : 0 };
    },
    isWrite: () => true,
  },
  history: () => 'none',
  messagesPerOperation: ({ branches }) => ({ count: 4 * branches, formula: '4n' }),
});

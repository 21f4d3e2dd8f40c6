/** The try-confirm-cancel protocol definition: cluster sizes, settings and seeded bugs. */
import { defineProtocol, numberedNames } from '../kit/define-protocol.ts';
import { valuesOf } from '../settings.ts';
import { tryConfirmCancelBugs } from './seeded-bugs.ts';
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
  nodes: { min: 1, max: 25, default: 3 },
  defaultBounds: { timeouts: 4 },
  settings: Object.values(SETTINGS),
  variants: tryConfirmCancelBugs,
  protocol: tryConfirmCancel,
  configure: ({ nodes, settings }) => ({
    branches: nodes,
    ...valuesOf(SETTINGS, settings),
    fencesFirst: true,
    suspends: true,
    allowsEmptyRollback: true,
  }),
  nodeNames: ({ branches }) => [...numberedNames(branches), 'coordinator'],
  clients: { contacts: (config) => [coordinatorOf(config)], choice: 'leader' },
  workload: {
    // The value selects the 1-based branch whose Try fails, or 0 for none.
    command: (rng, _sequence, { readFraction }, { branches, failureFraction }) => {
      const isFailing = rng.nextFloat() < readFraction * failureFraction;
      const failsAt = 1 + rng.nextInt(branches);
      return { kind: 'reserve', key: rng.key(), value: isFailing ? failsAt : 0 };
    },
    isWrite: () => true,
  },
  history: () => 'none',
  messagesPerOperation: ({ branches }) => ({ count: 4 * branches, formula: '4n' }),
});

import { arg, text } from '../../../kernel/text.ts';
import type { LayoutRule } from '../layout.ts';

/** Two nodes cannot hold a fault-tolerant DCS, so its location decides every outage. */
export const assumeExternalDcs: LayoutRule = ({ settings, nodes, traitsOf }) => {
  const listsDcs = nodes.map(traitsOf).some(({ runsService, holdsData }) => runsService || holdsData === false);
  if (nodes.length !== 2 || 'dcs' in settings || listsDcs) return undefined;
  return {
    readings: [{ settings: { dcs: 'external' } }, { settings: { dcs: 'colocated' } }],
    note: 'Assumed: the DCS runs elsewhere. The verdict is the same if it runs on these two nodes.',
    question: {
      reason: 'The verdict depends on where the DCS (etcd, Consul, Kubernetes) runs.',
      assumption: 'the DCS runs elsewhere',
      remedy: text`Set ${arg('settings.dcs', 'colocated')} or ${arg('settings.dcs', 'external')}. On these two nodes, losing either one stops writes.`,
      isIncomplete: true,
    },
  };
};

/**
 * Conflict problems: concurrent writes to the same data. A total order of writes prevents conflicts; without one, the
 * data type merges them.
 */

import { call, text } from '../../../src/kernel/text.ts';
import { alternativesTo } from '../solution/candidates.ts';
import { chooseGroup } from '../solution/group-choice.ts';
import type { Layer, Plan, SolveContext } from '../solution/plan.ts';
import { replicaGroup } from '../solution/replica-group.ts';
import type { Requirements } from '../solution/requirements.ts';

export function planConflicts(requirements: Requirements, { budget }: SolveContext): Plan {
  const choice = chooseGroup(requirements);
  const group = replicaGroup(choice.chosen, requirements, budget);
  const isMerged = group.sizes === undefined;
  return {
    protocol: group.card.name,
    group,
    alternatives: [...STRATEGIES, ...(isMerged ? [] : [CRDTS]), ...alternativesTo(choice).slice(0, 2)],
    layer: isMerged ? MERGE_LAYER : PREVENTION_LAYER,
  };
}

const STRATEGIES = [
  {
    protocol: 'Last-writer-wins',
    why_not: 'Discards one of two concurrent updates, and with clock skew it can discard the later one.',
  },
  {
    protocol: 'Vector clocks with siblings',
    why_not: 'Loses nothing, but leaves every conflict for the application to merge.',
  },
  {
    protocol: 'Operational transformation',
    why_not: 'Designed for collaborative text editing, and needs a server that totally orders the operations.',
  },
];

const CRDTS = {
  protocol: 'CRDTs with gossip',
  why_not: 'Merges conflicts instead of preventing them, so clients may read stale values.',
};

const PREVENTION_LAYER: Layer = {
  summary: 'The data type is a versioned register with compare-and-set, so one of two concurrent updates fails.',
  proof: [
    'Conflicts: each write carries the version that it read (compare-and-set). If two writes read the same version, the later write fails, and its client reads again.',
  ],
  scenarios: [
    {
      scenario: 'Two clients write the same key concurrently',
      behavior: 'One succeeds; the other fails because the version has changed.',
      recovery: 'The failed client reads again and retries the update.',
    },
  ],
  references: ['schneider1990', 'gilbert2002'],
};

const MERGE_LAYER: Layer = {
  summary:
    'The data type is an observed-remove map (OR-Map), whose fields are PN-counters, OR-Sets or multi-value registers.',
  scenarios: [
    {
      scenario: 'Two replicas update the same data concurrently',
      behavior:
        'Both accept the update and merge later: counters are summed, an add wins over a concurrent remove, and a register keeps both values as siblings.',
      recovery: 'None needed for counters and sets; a client that reads siblings writes one value to replace them.',
    },
  ],
  assumptions: ['No invariant spans concurrent updates, such as a unique name or a balance that must stay positive.'],
  references: ['ellis1989'],
  nextSteps: [
    text`Call ${call('resolve_conflict')} with your own versions or operations to see which updates each strategy keeps.`,
  ],
};

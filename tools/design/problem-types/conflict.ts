/**
 * Conflicts: concurrent writes to the same data. One order of all writes prevents them; otherwise they are resolved
 * afterwards.
 *
 * Strategies are compared by how many updates they lose when two replicas write at once.
 */
import { judgeStrategy } from '../../../src/engines/conflicts/script/judge-strategy.ts';
import { knownUpdates } from '../../../src/engines/conflicts/script/known-updates.ts';
import { readScript } from '../../../src/engines/conflicts/script/read-script.ts';
import { strategiesFor } from '../../../src/engines/conflicts/script/strategies.ts';
import { alternativesTo } from '../solution/candidates.ts';
import { chooseGroup } from '../solution/group-choice.ts';
import type { Layer, Plan, Work } from '../solution/plan.ts';
import { replicaGroup } from '../solution/replica-group.ts';
import type { Requirements } from '../solution/requirements.ts';

export function planConflicts(requirements: Requirements, { budget }: Work): Plan {
  const choice = chooseGroup(requirements);
  const group = replicaGroup(choice.chosen, requirements, budget);
  const losses = compareStrategies();
  const isMerged = group.candidate.id === 'crdt-gossip';
  return {
    protocol: group.card.name,
    group,
    alternatives: [...resolutions(losses, isMerged), ...alternativesTo(choice).slice(0, 2)],
    layer: isMerged ? merging(losses) : PREVENTION,
  };
}

interface Losses {
  readonly updates: number;
  readonly lastWriteWins: number;
  readonly dataTypes: number;
}

/** Two replicas update the same data concurrently, then merge. */
const SCRIPTS = {
  set: { type: 'or_set', steps: ['A: add(x)', 'B: add(y)', 'sync'] },
  counter: { type: 'pn_counter', steps: ['A: increment(1)', 'B: increment(2)', 'sync'] },
  register: { type: 'mv_register', steps: ['A: write(1)', 'B: write(2)', 'sync'] },
  map: { type: 'or_map', steps: ['A: set(name, x)', 'B: set(age, 7)', 'sync'] },
} as const;

function compareStrategies(): Losses {
  let updates = 0;
  let lastWriteWins = 0;
  let dataTypes = 0;
  for (const family of ['set', 'counter', 'register', 'map'] as const) {
    const { type, steps } = SCRIPTS[family];
    const script = knownUpdates(readScript(steps));
    const lostBy = (name: string): number =>
      strategiesFor(family, script)
        .filter((strategy) => strategy.name === name)
        .reduce((sum, strategy) => sum + judgeStrategy(strategy, family, script).lost.length, 0);
    updates += script.updates.length;
    lastWriteWins += lostBy('lww');
    dataTypes += lostBy(type);
  }
  return { updates, lastWriteWins, dataTypes };
}

function resolutions({ updates, lastWriteWins }: Losses, isMerged: boolean): Plan['alternatives'] {
  return [
    {
      protocol: 'Last-writer-wins',
      why_not: `Loses ${lastWriteWins} of ${updates} concurrent updates in the comparison, and more if clocks differ.`,
    },
    {
      protocol: 'Vector clocks with siblings',
      why_not: 'Loses nothing, but leaves every conflict for the application to merge.',
    },
    {
      protocol: 'Operational transformation',
      why_not:
        'Meant for collaborative text editing; its transformations need a server that puts operations into one order.',
    },
    ...(isMerged
      ? []
      : [
          {
            protocol: 'CRDTs with gossip',
            why_not: 'Merges conflicts instead of preventing them, so clients may read old values.',
          },
        ]),
  ];
}

const PREVENTION: Layer = {
  summary: 'All writes are put into one order before they take effect, so none of them conflict.',
  proof: [
    'Conflicts: each write names the version that it read (compare-and-set). If two writes read the same version, the second one in the order fails, and its client reads again.',
  ],
  scenarios: [
    {
      scenario: 'Two clients write the same key at once',
      behavior: 'One succeeds; the other fails because the version has changed.',
      recovery: 'Its client reads again and repeats the change.',
    },
  ],
  references: ['schneider1990', 'gilbert2002'],
};

function merging({ updates, lastWriteWins, dataTypes }: Losses): Layer {
  return {
    summary: `The data types merge concurrent updates: in the comparison they lose ${dataTypes} of ${updates}, last-writer-wins loses ${lastWriteWins}.`,
    scenarios: [
      {
        scenario: 'Two replicas change the same data at once',
        behavior:
          'Both accept the change and merge later: counters add up, sets keep what was added, and a register keeps both values as siblings.',
        recovery:
          'None needed for counters, sets and maps; a client that reads siblings writes one value to replace them.',
      },
    ],
    evidence: [
      {
        kind: 'computation',
        claim: `of ${updates} concurrent updates, last-writer-wins loses ${lastWriteWins} and data types that merge lose ${dataTypes}`,
        method: 'a set, a counter, a register and a map, each changed on two replicas at once (resolve_conflict)',
        result: `${lastWriteWins} and ${dataTypes}`,
      },
    ],
    assumptions: ['The data consist of counters, sets, registers, maps or text.'],
    references: ['ellis1989'],
    nextSteps: ['Call resolve_conflict with your own versions or operations to see what each strategy keeps.'],
  };
}

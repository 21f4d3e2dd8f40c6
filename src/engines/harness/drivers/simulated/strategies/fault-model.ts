/** The strategies use any fault. This filter keeps the selected kinds, and fits crashes into the crash budget. */
import { isDeferredCrash, type Step } from '../../../scenario.ts';
import { faultKindOf } from '../fault-kinds.ts';
import type { Tools } from './moves.ts';
import type { Steps } from './nemesis.ts';

export function* withinFaultModel(steps: Steps, tools: Tools): Steps {
  const { world, nemesis } = tools;
  const hasBudget = world.plan.bounds?.crashed !== undefined;
  for (const step of steps) {
    const kind = faultKindOf(step);
    // Leader churn consists of partitions.
    if (kind !== undefined && !nemesis.allows(kind) && !(kind === 'cut' && nemesis.allows('succession'))) continue;
    if (hasBudget && step.do === 'crash' && !isDeferredCrash(step)) yield* fitCrash(step, tools);
    else yield step;
  }
}

function* fitCrash({ node, nodes, ...crash }: Step, { world, dice, nemesis }: Tools): Steps {
  const { cluster, crashes } = world;
  const wanted = dice
    .shuffle(node === undefined ? (nodes ?? cluster.names) : [node])
    .map((name) => cluster.names.indexOf(name));
  if (crashes.admit(wanted).length === 0 && dice.chance(0.4)) yield* nemesis.awaitRecovery();
  const admitted = crashes.admit(wanted).map((each) => nemesis.name(each));
  if (admitted.length > 0) yield { ...crash, nodes: admitted, optional: true };
}

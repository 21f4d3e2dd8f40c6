/**
 * Finds the arguments of `plan_recovery` that do not affect the runbook, by planning again with another value. Unlike a
 * table of arguments, this stays correct when a runbook changes.
 */

import { RUNBOOK_LIBRARY } from '../../src/catalog/products/runbook-library.ts';
import type { NodeSpec, Settings, Topology } from '../../src/engines/recovery/cluster.ts';
import { fillTemplate } from '../../src/engines/recovery/fill-template.ts';
import { type PlanRequest, planRecovery, type RecoveryPlan } from '../../src/engines/recovery/plan-recovery.ts';
import type { Additions } from '../../src/kernel/answer.ts';
import { attempt } from '../../src/kernel/failure.ts';
import { arg, listText, type Text, text } from '../../src/kernel/text.ts';

/** An argument's name, and the request fields that give it another value. */
type Variation = readonly [argument: Text, changed: Partial<PlanRequest>];

export function unusedArgumentNotes(request: PlanRequest, plan: RecoveryPlan): Additions {
  const { version, topology } = request;
  const { groups } = plan.cluster;
  const variations: readonly Variation[] = [
    ...(version === undefined ? [] : [[arg('version'), { version: undefined }] as const]),
    ...(topology === undefined ? [] : topologyVariations(topology, plan)),
  ];
  const planned = textOf(plan);
  const unused = variations.flatMap(([argument, changed]) => {
    const other = attempt(() => planRecovery({ ...request, ...changed }, RUNBOOK_LIBRARY));
    return other.ok && textOf(other.value) === planned ? [argument] : [];
  });
  const isLeaderLost = topology?.leader !== undefined && topology.leader !== groups.survivor[0]?.name;
  return {
    conditions: [
      isLeaderLost
        ? text`${arg('topology.leader')} had no effect: ${topology.leader} is affected. Name the most up-to-date healthy node.`
        : '',
    ],
    ignored:
      unused.length === 0
        ? []
        : [
            {
              what: text`These steps do not depend on ${listText(unused)}`,
              harmlessBecause: 'another value gives the same steps',
            },
          ],
  };
}

function textOf({ steps, runbook, system, cluster }: RecoveryPlan): string {
  const [survivor] = cluster.groups.survivor;
  const prose = [...runbook.preconditions, ...runbook.never, runbook.dataLoss].join('\n');
  return JSON.stringify([steps, survivor === undefined ? prose : fillTemplate(prose, survivor, system, cluster)]);
}

function topologyVariations(topology: Topology, { cluster: { groups } }: RecoveryPlan): readonly Variation[] {
  const { nodes, affected, leader, replacement, settings } = topology;
  const varied = (argument: Text, change: Partial<Topology>): Variation => [
    argument,
    { topology: { ...topology, ...change } },
  ];
  const otherLeader = groups.healthy.find(({ name }) => name !== leader)?.name;
  const isLeaderUsable = leader === groups.survivor[0]?.name && otherLeader !== undefined;
  // An empty list may default to the same nodes that were given, so the variation names different ones.
  const unaffected = nodes.map(({ name }) => name).filter((name) => !affected.includes(name));
  const otherAffected = [...affected.slice(1), ...unaffected.slice(-1)];
  const hasSomeAffected = affected.length > 0 && unaffected.length > 0;
  const nodeSettings = [...new Set(nodes.flatMap((node) => Object.keys(node.settings)))];
  const moved = (node: NodeSpec): NodeSpec => ({ ...node, host: 'other.example' });
  return [
    ...(hasSomeAffected ? [varied(arg('topology.affected'), { affected: otherAffected })] : []),
    ...(isLeaderUsable ? [varied(arg('topology.leader'), { leader: otherLeader })] : []),
    ...(replacement === undefined
      ? []
      : [varied(arg('topology.replacement'), { replacement: { ...moved(replacement), name: 'other' } })]),
    ...(nodes.some(({ host }) => host !== undefined)
      ? [varied('the hosts of the nodes', { nodes: nodes.map(moved) })]
      : []),
    ...Object.keys(settings).map((name) =>
      varied(arg(`topology.settings.${name}`), { settings: withOtherValue(settings, name) }),
    ),
    ...nodeSettings.map((name) =>
      varied(`the ${name} of the nodes`, {
        nodes: nodes.map((node) => ({ ...node, settings: withOtherValue(node.settings, name) })),
      }),
    ),
  ];
}

/** The new value must be as valid as the old one: a port stays a port, and a path stays a path. */
function withOtherValue(settings: Settings, name: string): Settings {
  const value = settings[name];
  if (value === undefined) return settings;
  const isNumber = /^\d+$/.test(String(value));
  return { ...settings, [name]: isNumber ? Number(value) + (Number(value) > 1 ? -1 : 1) : `${value}x` };
}

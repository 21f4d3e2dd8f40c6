/** Rejects contradictory requests, and arguments that require another argument, instead of silently ignoring them. */

import { withRolesApplied } from '../../src/deployment/survival/nodes.ts';
import { fail, renderReceived } from '../../src/kernel/failure.ts';
import { arg, joinText, spellText, type Text, text } from '../../src/kernel/text.ts';
import type { QuorumRequest } from './schema.ts';

export function rejectContradictions(given: QuorumRequest): undefined {
  const request = withRolesApplied(given);
  rejectSeveralSources(request);
  rejectUnknownZones(request);
  const rule = RULES.find(({ isViolated }) => isViolated(request));
  return rule && failOnUnusedArgument(rule.argument, rule.needs);
}

export function failOnUnusedArgument(argument: string, needs: Text): never {
  return fail('input/conflict', {
    message: `${argument} has no effect without ${spellText(needs)}`,
    path: argument,
    expected: spellText(needs),
    nextStep: text`Remove ${arg(argument)}, or add ${needs}.`,
  });
}

/** The arguments that define the quorums. At most one may be set; with none, the quorums follow from sizes or votes. */
const SOURCES = {
  search: (request: QuorumRequest) => request.search,
  system: (request: QuorumRequest) => request.product !== undefined && request.membership_change === undefined,
  replication_factor: (request: QuorumRequest) =>
    request.replication_factor !== undefined && request.product === undefined,
  reads: (request: QuorumRequest) => request.reads !== undefined || request.writes !== undefined,
  construction: (request: QuorumRequest) => request.construction !== undefined,
  membership_change: (request: QuorumRequest) => request.membership_change !== undefined,
};

function rejectSeveralSources(request: QuorumRequest): void {
  const sources = sourcesOf(request);
  if (sources.length <= 1) return;
  fail('input/conflict', {
    message: `${sources.join(' and ')} each define the quorums`,
    path: sources[1] ?? '',
    expected: `only one of ${Object.keys(SOURCES).join(', ')}`,
    nextStep: text`Remove ${joinText(
      sources.slice(1).map((name) => arg(name)),
      ', ',
    )}.`,
  });
}

function sourcesOf(request: QuorumRequest): string[] {
  return Object.entries(SOURCES).flatMap(([name, isGiven]) => (isGiven(request) ? [name] : []));
}

/** If zones are listed, any other zone name in a node is treated as a typo. */
function rejectUnknownZones({ nodes = [], zones }: QuorumRequest): void {
  if (zones === undefined) return;
  const zoneIds = zones.map(({ id }) => id);
  const index = nodes.findIndex(({ zone }) => zone !== undefined && !zoneIds.includes(zone));
  if (index < 0) return;
  fail('input/conflict', {
    message: 'the node is in an unknown zone',
    path: `nodes[${index}].zone`,
    received: renderReceived(nodes[index]?.zone),
    expected: `one of ${zoneIds.slice(0, 20).join(', ')}`,
    nextStep: text`Correct the name, or add the zone to ${arg('zones')}.`,
  });
}

interface Rule {
  readonly argument: string;
  readonly needs: Text;
  readonly isViolated: (request: QuorumRequest) => boolean;
}

const RULES: readonly Rule[] = [
  {
    argument: 'node_count',
    needs: 'a cluster to size (membership_change lists its own members)',
    isViolated: ({ node_count: count, membership_change: change }) => count !== undefined && change !== undefined,
  },
  {
    argument: 'fault_model',
    needs: 'a system that tolerates Byzantine faults (these products tolerate only crashes)',
    isViolated: ({ fault_model: model, product }) => product !== undefined && model !== 'crash',
  },
  {
    argument: 'shape',
    needs: arg('construction'),
    isViolated: ({ shape, construction }) => shape !== undefined && construction === undefined,
  },
  {
    argument: 'minimum_resilience',
    needs: arg('search', true),
    isViolated: ({ minimum_resilience: minimum, search }) => minimum > 0 && !search,
  },
  {
    argument: 'byzantine_failures',
    needs: arg('fault_model', 'hybrid'),
    isViolated: ({ byzantine_failures: count, fault_model: model }) => count !== undefined && model !== 'hybrid',
  },
  {
    argument: 'byzantine_quorums',
    needs: arg('fault_model', 'byzantine'),
    isViolated: ({ byzantine_quorums: kind, fault_model: model }) => kind !== 'dissemination' && model !== 'byzantine',
  },
  {
    argument: 'fault_model',
    needs: 'explicit quorums (search supports crash failures only)',
    isViolated: ({ fault_model: model, search }) => search && model !== 'crash',
  },
  {
    argument: 'nodes[].votes',
    needs:
      'vote-based quorums (omit reads, writes, search and membership_change, or use the weighted_voting construction)',
    isViolated: (request) => hasVotes(request) && !mayUseVotes(request),
  },
  {
    argument: 'nodes[].witness',
    needs: 'explicit quorums (search does not support witnesses)',
    isViolated: ({ nodes, search }) => search && nodes?.some(({ witness }) => witness === true) === true,
  },
  {
    argument: 'zones',
    needs: 'nodes assigned to them, e.g. {"id":"a","zone":"…"}',
    isViolated: ({ zones, nodes, sites }) =>
      zones !== undefined && sites === undefined && nodes?.some(({ zone }) => zone !== undefined) !== true,
  },
];

function hasVotes({ nodes }: QuorumRequest): boolean {
  return nodes?.some(({ votes }) => votes !== undefined && votes !== 1) === true;
}

function mayUseVotes(request: QuorumRequest): boolean {
  return sourcesOf(request).every((source) => source === 'system') || request.construction === 'weighted_voting';
}

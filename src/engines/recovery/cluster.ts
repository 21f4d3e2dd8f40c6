/**
 * The cluster that a runbook is filled in for: who its nodes are, who of them is in trouble, and what is said of each.
 */
import { fail, renderReceived } from '../../kernel/failure.ts';
import type { NodeGroup, SystemRunbooks } from './runbook.ts';
import { SCENARIOS, type Scenario } from './scenarios.ts';
import { shellValue } from './shell-value.ts';

export type Settings = Readonly<Record<string, string | number>>;

export interface GivenNode {
  readonly name: string;
  readonly host?: string | undefined;
  readonly settings: Settings;
}

export interface Topology {
  readonly nodes: readonly GivenNode[];
  /** Names of the nodes in trouble. */
  readonly affected: readonly string[];
  /** The leader, or who of those that are left is the most up to date. */
  readonly leader?: string | undefined;
  /** Takes the place of the affected node; by default a machine of the same name and address does. */
  readonly replacement?: GivenNode | undefined;
  readonly settings: Settings;
}

/** A node with its settings as texts that are safe in a command. */
export type ClusterNode = Readonly<Record<string, string>> & { readonly name: string; readonly host: string };

export interface Cluster {
  readonly groups: Readonly<Record<NodeGroup, readonly ClusterNode[]>>;
  /** What was taken for granted, to be checked before anything is run. */
  readonly assumptions: readonly string[];
  /** In trouble too, and left for the next call: members are exchanged one at a time. */
  readonly later: readonly string[];
}

const EXAMPLE_NODES = 3;

export function assembleCluster(system: SystemRunbooks, scenario: Scenario, given: Topology | undefined): Cluster {
  const topology = given ?? exampleTopology(system);
  const members = topology.nodes.map((node, index) => clusterNode(system, topology, node, `topology.nodes[${index}]`));
  checkNames(members, topology);
  const affectedNames = affectedOf(system, scenario, topology, given === undefined);
  const affected = members.filter(({ name }) => affectedNames.includes(name));
  const treated = SCENARIOS[scenario] === 'one' ? affected.slice(0, 1) : affected;
  const healthy = affected.length === members.length ? members : members.filter((node) => !affected.includes(node));
  const survivor = healthy.find(({ name }) => name === topology.leader) ?? healthy[0] ?? members[0];
  const later = affected.filter((node) => !treated.includes(node));
  const replacement =
    topology.replacement === undefined
      ? treated
      : [clusterNode(system, topology, topology.replacement, 'topology.replacement')];
  return {
    groups: {
      members,
      healthy,
      affected: treated,
      survivor: survivor === undefined ? [] : [survivor],
      others: members.filter((node) => node !== survivor),
      replacement,
      renewed: members
        .filter((node) => !later.includes(node))
        .flatMap((node) => (treated.includes(node) && treated.length === 1 ? replacement : [node])),
      lost: affected,
    },
    assumptions: [
      ...(given === undefined
        ? [
            `no topology was given: ${members.map(({ name }) => name).join(', ')} are examples, and so is who is in trouble`,
          ]
        : []),
      ...(given !== undefined && given.affected.length === 0 && affected.length < members.length
        ? [`${affectedNames.join(' and ')} are taken to be lost; say who is in topology.affected`]
        : []),
    ],
    later: later.map(({ name }) => name),
  };
}

function exampleTopology({ id }: SystemRunbooks): Topology {
  const nodes = Array.from({ length: EXAMPLE_NODES }, (_, index) => ({ name: `${id}-${index + 1}`, settings: {} }));
  return { nodes, affected: [], settings: {} };
}

function clusterNode(system: SystemRunbooks, topology: Topology, node: GivenNode, path: string): ClusterNode {
  const host = shellValue(node.host ?? node.name, node.host === undefined ? `${path}.name` : `${path}.host`, 'host');
  const checked = (settings: Settings, at: string): Record<string, string> => {
    checkSettings(system, settings, at);
    const entries = Object.entries(settings).map(([name, value]) => [name, shellValue(value, `${at}.${name}`, name)]);
    return Object.fromEntries(entries) as Record<string, string>;
  };
  return {
    ...Object.fromEntries(Object.entries(system.settings).map(([name, value]) => [name, String(value)])),
    ...checked(topology.settings, 'topology'),
    ...checked(node.settings, path),
    name: shellValue(node.name, `${path}.name`, 'name'),
    host,
    // As it stands before a port.
    address: host.includes(':') ? `[${host}]` : host,
  };
}

function checkSettings({ title, settings }: SystemRunbooks, given: Settings, path: string): void {
  const unknown = Object.keys(given).find((name) => !Object.hasOwn(settings, name));
  if (unknown === undefined) return;
  const known = Object.entries(settings).map(([name, value]) => `${name} (${value})`);
  fail('input/invalid', {
    message: `the commands for ${title} have no such setting`,
    path: `${path}.${unknown}`,
    received: renderReceived(given[unknown]),
    expected: `name, host, ${known.join(', ')}`,
    nextStep: `Leave ${unknown.slice(0, 64)} out, or use one of these names.`,
  });
}

function checkNames(members: readonly ClusterNode[], { affected, leader }: Topology): void {
  const names = members.map(({ name }) => name);
  const twice = names.findIndex((name, index) => names.indexOf(name) !== index);
  if (twice >= 0) {
    fail('input/conflict', {
      message: 'two nodes have the same name',
      path: `topology.nodes[${twice}].name`,
      received: renderReceived(names[twice]),
      expected: 'names that tell the nodes apart',
      nextStep: 'Name each node as its own configuration does.',
    });
  }
  const joined = names.findIndex((name) => name.includes(','));
  if (joined >= 0) {
    fail('input/invalid', {
      message: 'this is more than one node, and the commands count on their number',
      path: `topology.nodes[${joined}].name`,
      received: renderReceived(names[joined]),
      expected: 'one name for each node',
      nextStep: `List them apart, e.g. "nodes":${JSON.stringify(names.flatMap((name) => name.split(',')))}.`,
    });
  }
  const mentioned = [
    ...affected.map((name, index) => [`topology.affected[${index}]`, name] as const),
    ...(leader === undefined ? [] : [['topology.leader', leader] as const]),
  ];
  const stranger = mentioned.find(([, name]) => !names.includes(name));
  if (stranger === undefined) return;
  fail('input/conflict', {
    message: 'this is none of the nodes',
    path: stranger[0],
    received: renderReceived(stranger[1]),
    expected: `one of ${names.join(', ')}`,
    nextStep: 'Name it as in topology.nodes, or add it there.',
  });
}

/** Who is in trouble, after a check that it fits the scenario. */
function affectedOf(
  { hasVotingNodes, title }: SystemRunbooks,
  scenario: Scenario,
  { nodes, affected }: Topology,
  isExample: boolean,
): readonly string[] {
  const names = nodes.map(({ name }) => name);
  const extent = SCENARIOS[scenario];
  const majority = Math.floor(names.length / 2) + 1;
  if (extent === 'any') return affected.length === 0 ? names : affected;
  if (extent === 'majority') {
    const lost = affected.length === 0 ? names.slice(names.length - majority) : affected;
    if (hasVotingNodes && names.length - lost.length >= majority) failOnExtent(names, lost, majority, 'member-lost');
    return lost;
  }
  if (names.length < 2) {
    return fail('input/conflict', {
      message: `a single node of ${title} has nobody to recover from`,
      path: 'topology.nodes',
      received: renderReceived(names),
      expected: 'two nodes or more',
      nextStep: 'List all members, the lost ones too. If there was only one, restore its backup.',
    });
  }
  if (affected.length === 0 && !isExample) return failOnUnknownAffected(names);
  const lost = isExample ? names.slice(-1) : affected;
  if (hasVotingNodes && names.length - lost.length < majority) failOnExtent(names, lost, majority, 'quorum-lost');
  return lost;
}

function failOnExtent(names: readonly string[], lost: readonly string[], majority: number, instead: Scenario): never {
  return fail('input/conflict', {
    message: `with ${names.length - lost.length} of ${names.length} members left the quorum of ${majority} is ${instead === 'quorum-lost' ? 'lost' : 'there'}`,
    path: 'topology.affected',
    received: renderReceived(lost),
    expected: `the members that are lost, or scenario="${instead}"`,
    nextStep: `Call it again with scenario="${instead}".`,
  });
}

function failOnUnknownAffected(names: readonly string[]): never {
  return fail('input/missing', {
    message: 'the commands depend on which node is in trouble',
    path: 'topology.affected',
    expected: `a list of names out of ${names.join(', ')}`,
    nextStep: `Add it to the topology, e.g. "affected":${JSON.stringify(names.slice(-1))}.`,
  });
}

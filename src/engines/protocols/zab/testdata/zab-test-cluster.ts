import { invariant } from '../../../../kernel/invariant.ts';
import type { AnyDefinition } from '../../definition.ts';
import type { AlwaysProperty } from '../../property.ts';
import { createScriptedCluster } from '../../scripted-cluster.ts';
import { readSettings } from '../../settings.ts';
import { zab } from '../zab.ts';
import { zabDefinition } from '../zab-definition.ts';
import { zabProperties } from '../zab-properties.ts';
import type { ZabMessage, ZabState } from '../zab-state.ts';

export const definition = zabDefinition as unknown as AnyDefinition;

export interface Options {
  nodes?: number;
  variant?: string;
  settings?: Record<string, string>;
}

export function configOf({ nodes = 3, variant, settings = {} }: Options = {}) {
  return zabDefinition.configure({
    nodes,
    settings: readSettings('zab', zabDefinition.settings, settings),
    ...(variant === undefined ? {} : { variant }),
  });
}

/**
 * Wraps the protocol so that, while `isFailing` returns true, a server stops after its first disk write for a
 * NEWLEADER.
 */
export function withFailingDisk(isFailing: () => boolean): typeof zab {
  return {
    ...zab,
    step: (state, input) => {
      const { state: next, outputs } = zab.step(state, input);
      const isNewLeader = input.kind === 'message' && input.message.kind === 'new_leader';
      const end = outputs.findIndex(({ kind }) => kind === 'persist') + 1;
      return { state: next, outputs: isNewLeader && isFailing() ? outputs.slice(0, end) : outputs };
    },
  };
}

/** Creates a cluster that runs the monitors on every state change, and records violations and sent messages. */
export function clusterOf(options: Options = {}, protocol = zab) {
  const config = configOf(options);
  const always = zabProperties.filter((each): each is AlwaysProperty<ZabState> => each.kind === 'always');
  const monitors = always.map((each) => ({ name: each.name, monitor: each.monitor?.() }));
  const violations: string[] = [];
  const sent: ZabMessage[] = [];
  const runMonitors = (node: number, before: ZabState | undefined, after: ZabState): void => {
    for (const { name, monitor } of monitors) {
      const violation = monitor?.changed?.(node, before, after, { states: [], up: [], answered: [] });
      if (violation !== undefined) violations.push(`${name}: ${violation}`);
    }
  };
  const cluster = createScriptedCluster({
    protocol,
    config,
    nodeCount: config.nodes,
    onEvent: (event) => {
      if (event.kind === 'started') runMonitors(event.node, undefined, event.state);
      if (event.kind === 'state') runMonitors(event.node, event.before, event.after);
      if (event.kind === 'sent') sent.push(event.message);
    },
  });
  let number = 0;
  /** Each write uses a new client, so that writes do not wait for each other. */
  const write = (node: number, value: number): void => {
    number += 1;
    cluster.request(node, number, 1, { kind: 'write', key: 0, value });
  };
  return Object.assign(cluster, { violations, sent, write });
}

export type Cluster = ReturnType<typeof clusterOf>;

/** Completes the current election among `nodes`, followed by discovery and synchronization. */
export function elect(cluster: Cluster, nodes: readonly number[]): void {
  cluster.settle();
  for (const node of nodes) if (cluster.timers[node]?.has('finalize') === true) cluster.fire(node, 'finalize');
  cluster.settle();
  // A follower that finished the election before its leader did has sent FOLLOWERINFO too early, and must resend it.
  for (const node of nodes)
    if (cluster.states[node]?.role === 'following' && cluster.timers[node]?.has('tick') === true)
      cluster.fire(node, 'tick');
  cluster.settle();
}

/** Times out the followers and establishes a new leader among them. */
export function replaceLeader(cluster: Cluster, followers: readonly number[]): void {
  for (const node of followers) cluster.fire(node, 'limit');
  elect(cluster, followers);
}

/** Fires a partitioned leader's ticks until it steps down. */
export function expireLeader(cluster: Cluster, leader: number): void {
  for (let halfTick = 0; cluster.states[leader]?.role === 'leading' && halfTick < 100; halfTick++)
    cluster.fire(leader, 'tick');
  invariant(cluster.states[leader]?.role === 'looking', 'a leader without a quorum starts a new election');
}

/** Crashes a server and drops the messages that it has in flight. */
export function crashAndDrop(cluster: Cluster, node: number): void {
  cluster.crash(node);
  for (const to of ALL) while (cluster.drop(node, to));
}

export const phases = (cluster: Cluster) =>
  cluster.states.map(({ role, phase, currentEpoch }) => `${role} ${phase} ${currentEpoch}`);

export const ALL = [0, 1, 2];

/**
 * Adapts a protocol cluster to the actor model, so that the protocol's real code runs under every schedule within the
 * bounds. The model is untimed: an armed timer can fire at any time, and message delay is unbounded. A property that
 * holds here holds under any timing, but a property that relies on timing (leases) is violated here even if real clocks
 * would protect it.
 */

import type { NodeIndex } from '../../../kernel/units.ts';
import type { AnyDefinition } from '../../protocols/definition.ts';
import type { AlwaysProperty, ClusterView, Property } from '../../protocols/property.ts';
import type { NodeState } from '../../protocols/protocol.ts';
import type { ActorModel, ActorProperty, ActorView } from '../actors/actor-model.ts';
import { describeLinearizabilityViolation } from '../actors/operation-history.ts';
import {
  act,
  actionsOf,
  type ClusterAction,
  type ClusterSetup,
  describeClusterAction,
  isLinked,
  isPossible,
  partitionsOf,
} from './cluster-actions.ts';
import {
  afterObservation,
  type ClientRules,
  type ClusterEnvironment,
  type ClusterObservation,
  completedRequestsOf,
  initialEnvironment,
  shouldCheckHistory,
} from './cluster-environment.ts';
import type { ClusterRequest } from './cluster-request.ts';
import { symmetryOf } from './node-renaming.ts';
import { cellStep, deliveryStep, type NodeCell, onlyOutcome, serializeCell, startNode, stepIfUp } from './node-step.ts';

type Model = ActorModel<NodeCell, unknown, ClusterEnvironment, ClusterObservation, ClusterAction>;

export function protocolCluster(definition: AnyDefinition, config: unknown, request: ClusterRequest): Model {
  const { protocol } = definition;
  const names = definition.nodeNames(config);
  const { bounds } = request;
  const rules = clientRules(definition, config, request);
  const setup: ClusterSetup = { definition, config, request };
  const partitions = request.faults.partitions > 0 ? partitionsOf(names.length) : [];
  return {
    names,
    network: request.network,
    isLossy: request.faults.losses > 0,
    skipsIdleDeliveries: request.exploresIdleDeliveries !== true,
    ...(bounds.messagesPerLinkMax === undefined ? {} : { messagesPerLinkMax: bounds.messagesPerLinkMax }),
    serializeState: serializeCell,
    environment: initialEnvironment(request),
    start: (node) => onlyOutcome(startNode(protocol, config, node, {}, 0).map((step) => cellStep(node, step, []))),
    receive: (node, cell, from, message) =>
      deliveryStep(node, cell, stepIfUp(protocol, cell, { kind: 'message', from, message })),
    actions: (node, cell) => actionsOf(setup, partitions, node, cell),
    act: (node, cell, action) => act(setup, node, cell, action),
    isPossible: (environment, _node, action) => isPossible(rules, environment, action),
    observe: (environment, observation) => afterObservation(rules, environment, observation),
    lose: (environment) => afterObservation(rules, environment, { kind: 'spent', what: 'losses' }),
    ...(partitions.length > 0 ? { isLinked } : {}),
    ...boundary(definition, bounds.termMax),
    ...symmetryOf(definition, config, names.length),
    properties: [
      ...protocol.properties(config).flatMap((property) => actorProperty(property, request)),
      ...(shouldCheckHistory(request) ? [LINEARIZABLE] : []),
    ],
    describe: {
      state: (node, cell) => describeCell(definition, names[node] ?? '', cell),
      environment: (environment) => environment,
      message: (message) => protocol.describe.message(message),
      action: (node, action) => describeClusterAction(request, names, node, action),
      isFault: ({ kind }) => kind !== 'timer' && kind !== 'request',
    },
  };
}

function clientRules({ clients }: AnyDefinition, config: unknown, request: ClusterRequest): ClientRules {
  const { operations, bounds } = request;
  return { operations, attemptsMax: bounds.attemptsMax, responsesNeeded: clients.responsesNeeded?.(config) ?? 1 };
}

function boundary({ protocol }: AnyDefinition, termMax: number | undefined): Pick<Model, 'isWithinBoundary'> {
  const { describe } = protocol;
  if (!('round' in describe || 'term' in describe) || termMax === undefined) return {};
  return {
    isWithinBoundary: (_node, { state }) => (describe.round?.(state) ?? describe.term?.(state) ?? 0) <= termMax,
  };
}

/** A node as shown in traces and user-written invariants: its protocol state, role, up/down status and timers. */
function describeCell({ protocol }: AnyDefinition, name: string, cell: NodeCell): unknown {
  const { config: _config, self: _self, ...state } = cell.state;
  return { name, ...state, role: protocol.describe.role(cell.state), up: cell.isUp, timers: cell.timers };
}

/**
 * Converts a protocol property into an actor property. Returns an empty list if single states and steps cannot express
 * it.
 */
function actorProperty(
  property: Property<NodeState<unknown>>,
  request: ClusterRequest,
): ActorProperty<NodeCell, unknown, ClusterEnvironment>[] {
  const { name, statement } = property;
  const text = { name, statement, ...(property.source === undefined ? {} : { source: property.source }) };
  const view = (actorView: ActorView<NodeCell, unknown, ClusterEnvironment>): ClusterView<NodeState<unknown>> =>
    clusterView(actorView, request);
  switch (property.kind) {
    case 'always': {
      if (property.holds !== undefined)
        return [{ ...text, kind: 'always', holds: (actorView) => property.holds?.(view(actorView)) }];
      return property.step === undefined ? [] : [{ ...text, kind: 'always_step', holds: whileRunning(property) }];
    }
    case 'sometimes':
      return [{ ...text, kind: 'sometimes', reached: (actorView) => property.reached(view(actorView)) }];
    case 'eventually':
      return [{ ...text, kind: 'eventually', holds: (actorView) => property.holds(view(actorView)) === undefined }];
  }
}

/** Step properties apply only to a running node, not to crashes and restarts. */
function whileRunning(property: AlwaysProperty<NodeState<unknown>>) {
  return (node: NodeIndex, before: NodeCell, after: NodeCell): string | undefined =>
    before.isUp && after.isUp ? property.step?.(node, before.state, after.state) : undefined;
}

const LINEARIZABLE: ActorProperty<NodeCell, unknown, ClusterEnvironment> = {
  kind: 'always',
  name: 'linearizability',
  statement: 'Every client operation appears to take effect atomically between its invocation and its return.',
  source: 'herlihy1990',
  dependsOn: 'environment',
  holds: ({ environment: { history } }) =>
    history === null ? undefined : describeLinearizabilityViolation(history, (client) => `client ${client}`),
};

function clusterView(
  { states, environment }: ActorView<NodeCell, unknown, ClusterEnvironment>,
  { operations }: ClusterRequest,
): ClusterView<NodeState<unknown>> {
  return {
    states: states.map(({ state }) => state),
    up: states.map(({ isUp }) => isUp),
    answered: completedRequestsOf(environment, operations),
  };
}

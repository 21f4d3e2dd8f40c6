/**
 * A cluster of a protocol as a model of actors: the protocol's own code, under every schedule within bounds. There is
 * no clock: a timer that is armed may fire at any time, and a message takes as long as it likes. So what holds here
 * holds whatever the timing; and a property that needs timing (leases) breaks here even where clocks would have saved
 * it.
 */

import type { NodeIndex } from '../../../kernel/units.ts';
import type { AnyDefinition } from '../../protocols/definition.ts';
import type { AlwaysProperty, ClusterView, Property } from '../../protocols/property.ts';
import type { NodeState } from '../../protocols/protocol.ts';
import type { ActorModel, ActorProperty, ActorView } from '../actors/actor-model.ts';
import { linearizabilityComplaint } from '../actors/operation-history.ts';
import {
  act,
  actionsOf,
  actionText,
  type Bed,
  type ClusterAction,
  cutsOf,
  isLinked,
  isPossible,
} from './cluster-actions.ts';
import {
  type AskingRules,
  afterObservation,
  answeredOf,
  type ClusterEnvironment,
  type ClusterObservation,
  firstEnvironment,
  judgesHistory,
} from './cluster-environment.ts';
import type { ClusterRequest } from './cluster-request.ts';
import { symmetryOf } from './node-renaming.ts';
import { cellStep, type NodeCell, onlyOutcome, received, startNode, stepIfUp, textOfCell } from './node-step.ts';

type Model = ActorModel<NodeCell, unknown, ClusterEnvironment, ClusterObservation, ClusterAction>;

export function protocolCluster(definition: AnyDefinition, config: unknown, request: ClusterRequest): Model {
  const { protocol } = definition;
  const names = definition.nodeNames(config);
  const { bounds } = request;
  const rules = askingRules(definition, config, request);
  const bed: Bed = { definition, config, request };
  const cuts = request.faults.partitions > 0 ? cutsOf(names.length) : [];
  return {
    names,
    network: request.network,
    isLossy: request.faults.losses > 0,
    dropsIdleDeliveries: request.takesIdleDeliveries !== true,
    ...(bounds.messagesPerLinkMax === undefined ? {} : { messagesPerLinkMax: bounds.messagesPerLinkMax }),
    textOf: textOfCell,
    environment: firstEnvironment(request),
    start: (node) => onlyOutcome(startNode(protocol, config, node, {}, 0).map((step) => cellStep(node, step, []))),
    receive: (node, cell, from, message) =>
      received(node, cell, stepIfUp(protocol, cell, { kind: 'message', from, message })),
    actions: (node, cell) => actionsOf(bed, cuts, node, cell),
    act: (node, cell, action) => act(bed, node, cell, action),
    isPossible: (environment, _node, action) => isPossible(rules, environment, action),
    observe: (environment, observation) => afterObservation(rules, environment, observation),
    lose: (environment) => afterObservation(rules, environment, { kind: 'spent', what: 'losses' }),
    ...(cuts.length > 0 ? { isLinked } : {}),
    ...boundary(definition, bounds.termMax),
    ...symmetryOf(definition, config, names.length),
    properties: [
      ...protocol.properties(config).flatMap((property) => actorProperty(property, request)),
      ...(judgesHistory(request) ? [LINEARIZABLE] : []),
    ],
    describe: {
      state: (node, cell) => describedCell(definition, names[node] ?? '', cell),
      environment: (environment) => environment,
      message: (message) => protocol.describe.message(message),
      action: (node, action) => actionText(request, names, node, action),
      isFault: ({ kind }) => kind !== 'timer' && kind !== 'request',
    },
  };
}

function askingRules({ clients }: AnyDefinition, config: unknown, request: ClusterRequest): AskingRules {
  const { operations, bounds } = request;
  return { operations, attemptsMax: bounds.attemptsMax, answersNeeded: clients.answersNeeded?.(config) ?? 1 };
}

function boundary({ protocol }: AnyDefinition, termMax: number | undefined): Pick<Model, 'isWithinBoundary'> {
  const { describe } = protocol;
  if (!('round' in describe || 'term' in describe) || termMax === undefined) return {};
  return {
    isWithinBoundary: (_node, { state }) => (describe.round?.(state) ?? describe.term?.(state) ?? 0) <= termMax,
  };
}

/** What people and invariants see of a node: its state by the paper's names, and how it fares. */
function describedCell({ protocol }: AnyDefinition, name: string, cell: NodeCell): unknown {
  const { config: _config, self: _self, ...state } = cell.state;
  return { name, ...state, role: protocol.describe.role(cell.state), up: cell.isUp, timers: cell.timers };
}

/** A protocol's properties as properties of its cluster, and that what clients saw is linearizable. */
function actorProperty(
  property: Property<NodeState<unknown>>,
  request: ClusterRequest,
): ActorProperty<NodeCell, unknown, ClusterEnvironment>[] {
  const { name, statement } = property;
  const text = { name, statement, ...(property.source === undefined ? {} : { source: property.source }) };
  const view = (seen: ActorView<NodeCell, unknown, ClusterEnvironment>): ClusterView<NodeState<unknown>> =>
    clusterView(seen, request);
  switch (property.kind) {
    case 'always': {
      if (property.holds !== undefined)
        return [{ ...text, kind: 'always', holds: (seen) => property.holds?.(view(seen)) }];
      return property.step === undefined ? [] : [{ ...text, kind: 'always_step', holds: onRunning(property) }];
    }
    case 'sometimes':
      return [{ ...text, kind: 'sometimes', reached: (seen) => property.reached(view(seen)) }];
    case 'eventually':
      return [{ ...text, kind: 'eventually', holds: (seen) => property.holds(view(seen)) === undefined }];
  }
}

/** A crash and a start are no changes of a running node. */
function onRunning(property: AlwaysProperty<NodeState<unknown>>) {
  return (node: NodeIndex, before: NodeCell, after: NodeCell): string | undefined =>
    before.isUp && after.isUp ? property.step?.(node, before.state, after.state) : undefined;
}

const LINEARIZABLE: ActorProperty<NodeCell, unknown, ClusterEnvironment> = {
  kind: 'always',
  name: 'linearizability',
  statement: 'Some order of the operations, each between its invocation and its return, explains what clients saw.',
  source: 'herlihy1990',
  looksAt: 'environment',
  holds: ({ environment: { history } }) =>
    history === null ? undefined : linearizabilityComplaint(history, (client) => `client ${client}`),
};

function clusterView(
  { states, environment }: ActorView<NodeCell, unknown, ClusterEnvironment>,
  { operations }: ClusterRequest,
): ClusterView<NodeState<unknown>> {
  return {
    states: states.map(({ state }) => state),
    up: states.map(({ isUp }) => isUp),
    answered: answeredOf(environment, operations),
  };
}

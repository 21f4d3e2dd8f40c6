/**
 * Converts a model checker path into a simulator run. The path is first traced through the model to find which message
 * of a link each step delivers. The simulator then executes exactly these steps, and checks, renders and explains them
 * like any other run.
 */

import type { ActorStep } from '../../src/engines/model-checker/actors/actor-model.ts';
import type { Check } from '../../src/engines/model-checker/check.ts';
import type { ClusterAction } from '../../src/engines/model-checker/cluster/cluster-actions.ts';
import type { ClusterRequest } from '../../src/engines/model-checker/cluster/cluster-request.ts';
import type { NodeCell } from '../../src/engines/model-checker/cluster/node-step.ts';
import { protocolCluster } from '../../src/engines/model-checker/cluster/protocol-cluster.ts';
import type { Finding } from '../../src/engines/model-checker/explore/explorer.ts';
import { describeSteps, pathOf } from '../../src/engines/model-checker/explore/path.ts';
import type { AnyDefinition } from '../../src/engines/protocols/definition.ts';
import type { Command } from '../../src/engines/protocols/protocol.ts';
import { defaultSettings, type SettingValues } from '../../src/engines/protocols/settings.ts';
import { DEFAULT_REQUEST, DEFAULT_WORKLOAD, type SimulationRequest } from '../../src/engines/simulator/request.ts';
import type { ScheduledStep } from '../../src/engines/simulator/scheduled-step.ts';
import { invariant } from '../../src/kernel/invariant.ts';
import type { NodeIndex } from '../../src/kernel/units.ts';

/** Longer paths would produce impractically large tokens. */
const STEPS_MAX = 1000;

/** Returns undefined if the subject is not a protocol or the path is too long. */
export function replayOf(
  { request, subject }: Pick<Check, 'request' | 'subject'>,
  finding: Finding,
): SimulationRequest | undefined {
  const { system, definition, config } = subject;
  const actions = [...finding.actions, ...(finding.loop ?? [])];
  if (request.subject.kind !== 'protocol' || definition === undefined || actions.length > STEPS_MAX) return undefined;
  const path = pathOf(system, actions, finding.throughRepresentatives);
  const builder = new ScheduleBuilder(definition, config, request.subject.cluster);
  const schedule = describeSteps(system, path).map(({ event }) => builder.follow(event as ClusterEvent));
  return requestOf(definition, request.subject.cluster, schedule);
}

/** The `event` of a cluster action's description. */
type ClusterEvent =
  | {
      readonly kind: 'message' | 'loss';
      readonly actor: NodeIndex;
      readonly from: NodeIndex;
      readonly message: unknown;
    }
  | {
      readonly kind: 'action';
      readonly actor: NodeIndex;
      readonly action: ClusterAction;
      readonly choices?: readonly number[];
    };

function requestOf(
  definition: AnyDefinition,
  cluster: ClusterRequest,
  schedule: readonly ScheduledStep[],
): SimulationRequest {
  const { protocol, nodes, variant, settings, operations } = cluster;
  return {
    ...DEFAULT_REQUEST,
    protocol,
    nodes,
    ...(variant === undefined ? {} : { variant }),
    settings: changedSettings(definition, settings),
    runs: 1,
    durationMs: schedule.length + 1,
    settleMs: 0,
    workload: { ...DEFAULT_WORKLOAD, clients: operations.length },
    scenario: 'none',
    schedule,
  };
}

/** The non-default settings as strings, which keeps the token short. */
function changedSettings(definition: AnyDefinition, settings: SettingValues): Readonly<Record<string, string>> {
  const defaults = defaultSettings(definition.settings);
  const changed = Object.entries(settings).filter(([name, value]) => value !== defaults[name]);
  return Object.fromEntries(changed.map(([name, value]) => [name, String(value)]));
}

type CellStep = ActorStep<NodeCell, unknown, unknown>;

/** An in-flight message. `nth` is its index among all messages sent on its link. */
interface InFlightMessage {
  readonly nth: number;
  readonly text: string;
}

class ScheduleBuilder {
  private readonly model: ReturnType<typeof protocolCluster>;
  private readonly request: ClusterRequest;
  private readonly cells: NodeCell[] = [];
  /** By link. */
  private readonly sent = new Map<string, number>();
  private readonly inFlight = new Map<string, readonly InFlightMessage[]>();
  private partitioned: readonly NodeIndex[] = [];

  constructor(definition: AnyDefinition, config: unknown, request: ClusterRequest) {
    this.request = request;
    this.model = protocolCluster(definition, config, request);
    for (const node of this.model.names.keys()) this.take(node, this.model.start(node));
  }

  follow(event: ClusterEvent): ScheduledStep {
    if (event.kind === 'action') return this.act(event);
    const { actor: to, from, message } = event;
    const staysInFlight = event.kind === 'message' && this.request.network === 'unordered_duplicating';
    const nth = this.find(from, to, message, staysInFlight);
    if (event.kind === 'loss') return { kind: 'lose', from, to, nth };
    const step = this.model.receive(to, this.cells[to] as NodeCell, from, message);
    if (step !== undefined) this.take(to, step);
    return { kind: 'deliver', from, to, nth };
  }

  private act({ actor: node, action, choices }: ClusterEvent & { readonly kind: 'action' }): ScheduledStep {
    const steps = this.model.act?.(node, this.cells[node] as NodeCell, action) ?? [];
    const step = steps.find((each) => String(each.choices) === String(choices));
    invariant(step !== undefined, 'the model must be deterministic');
    if (action.kind === 'cut') this.partitioned = action.nodes;
    this.take(node, step);
    return scheduledStep(this.request, node, action, choices === undefined ? {} : { choices });
  }

  private take(node: NodeIndex, { state, sends }: CellStep): void {
    this.cells[node] = state;
    for (const { to, message } of sends) this.send(node, to, message);
  }

  /** Messages dropped on a partitioned or full link still count as sent. */
  private send(from: NodeIndex, to: NodeIndex, message: unknown): void {
    const link = linkOf(from, to);
    const nth = this.sent.get(link) ?? 0;
    this.sent.set(link, nth + 1);
    const inFlight = this.inFlight.get(link) ?? [];
    const text = JSON.stringify(message);
    const isDuplicate = this.request.network === 'unordered_duplicating' && inFlight.some((each) => each.text === text);
    const isFull = inFlight.length >= (this.request.bounds.messagesPerLinkMax ?? Number.POSITIVE_INFINITY);
    const isPartitioned = this.partitioned.includes(from) !== this.partitioned.includes(to);
    if (!isDuplicate && !isFull && !isPartitioned) this.inFlight.set(link, [...inFlight, { nth, text }]);
  }

  private find(from: NodeIndex, to: NodeIndex, message: unknown, staysInFlight: boolean): number {
    const link = linkOf(from, to);
    const inFlight = this.inFlight.get(link) ?? [];
    const text = JSON.stringify(message);
    const match = inFlight.find((each) => each.text === text);
    invariant(match !== undefined, 'a delivered message must be in flight');
    const remaining = inFlight.filter((each) => staysInFlight || each !== match);
    this.inFlight.set(link, remaining);
    return match.nth;
  }
}

function scheduledStep(
  { operations }: ClusterRequest,
  node: NodeIndex,
  action: ClusterAction,
  chosen: { readonly choices?: readonly number[] },
): ScheduledStep {
  switch (action.kind) {
    case 'timer':
      return { kind: 'fire', node, timer: action.timer, ...chosen };
    case 'request': {
      const { client, number } = action;
      return { kind: 'ask', node, client, number, command: operations[client]?.[number - 1] as Command, ...chosen };
    }
    case 'crash':
    case 'disk_loss':
      return { kind: 'crash', node, losesDisk: action.kind === 'disk_loss' };
    case 'restart':
      return { kind: 'restart', node, ...chosen };
    case 'cut':
      return { kind: 'cut', nodes: action.nodes };
  }
}

function linkOf(from: NodeIndex, to: NodeIndex): string {
  return `${from}/${to}`;
}

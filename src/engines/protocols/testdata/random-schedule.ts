/**
 * Test helper that runs a protocol under a seeded random schedule: messages are delivered, dropped and duplicated in
 * any order, timers fire at any time, and nodes crash and restart. After the last step, faults stop and the liveness
 * properties are checked. Each client has one outstanding request, which it retries and sometimes abandons.
 */
import { createPrng, type Prng } from '../../../kernel/prng.ts';
import type { AnyDefinition, WorkloadRng } from '../definition.ts';
import type { AlwaysProperty, ClusterView } from '../property.ts';
import type { Command, NodeState } from '../protocol.ts';
import { createScriptedCluster, type InFlight, type ScriptedCluster, type ScriptedEvent } from '../scripted-cluster.ts';

export interface RandomScheduleOptions {
  readonly definition: AnyDefinition;
  readonly config: unknown;
  readonly seed: number;
  readonly steps: number;
  readonly clients?: number;
  readonly keys?: number;
  /** Whether nodes crash and restart, keeping their disks. Defaults to true. */
  readonly crashes?: boolean;
  /** Nodes that never crash. */
  readonly reliableNodes?: readonly number[];
}

export interface RandomScheduleOutcome {
  /** The first violation found by the stateless checks, as `property: message`. */
  readonly byHolds: string | undefined;
  /** The first violation found by the monitors. */
  readonly byMonitors: string | undefined;
  /** Liveness properties that were still unsatisfied after the cluster settled. */
  readonly livenessViolations: readonly string[];
  /** Names of the `sometimes` properties that were reached. */
  readonly reached: readonly string[];
  readonly responseCount: number;
}

type State = NodeState<unknown>;
type Cluster = ScriptedCluster<State, unknown>;

/** Length of the settling phase. Each round delivers all messages and fires every timer. */
const SETTLE_ROUNDS = 30;
const SETTLE_DELIVERIES = 5_000;

export function runRandomSchedule(options: RandomScheduleOptions): RandomScheduleOutcome {
  const { definition, config, seed, steps } = options;
  const rng = createPrng(seed);
  const checker = createChecker(definition, config);
  const cluster = createScriptedCluster({
    protocol: definition.protocol,
    config,
    nodeCount: definition.nodeNames(config).length,
    onEvent: checker.onEvent,
    choose: (_, choices) => rng.nextInt(choices),
  });
  checker.begin(cluster);
  const clients = createClients(options, cluster, rng);
  let clockMs = 0;
  for (let step = 0; step < steps; step++) {
    clockMs += rng.nextInt(5);
    cluster.setClock(clockMs);
    takeRandomStep(cluster, clients, rng, options);
    checker.checkState();
  }
  settle(cluster, () => checker.checkState());
  return checker.outcome();
}

/** Takes one random step: usually a delivery, otherwise a request, a timer or a fault. */
function takeRandomStep(
  cluster: Cluster,
  clients: Clients,
  rng: Prng,
  { crashes = true, reliableNodes = [] }: RandomScheduleOptions,
): void {
  const roll = rng.nextInt(100);
  const node = rng.nextInt(cluster.states.length);
  const message = cluster.inFlight[rng.nextInt(Math.max(1, cluster.inFlight.length))];
  if (roll < 15) clients.act();
  else if (roll < 27) fireOne(cluster, node, rng);
  else if (roll < 30 && crashes && !reliableNodes.includes(node)) crashOrRestart(cluster, node);
  else if (message !== undefined) transmit(cluster, message, roll);
}

function crashOrRestart(cluster: Cluster, node: number): void {
  if (cluster.up[node] === true) cluster.crash(node);
  else cluster.restart(node);
}

/** Usually delivers the message. Drops 1 in 14 and duplicates 1 in 14. */
function transmit(cluster: Cluster, message: InFlight<unknown>, roll: number): void {
  const sameLink = cluster.inFlight.filter(({ from, to }) => from === message.from && to === message.to);
  const skip = sameLink.indexOf(message);
  if (roll < 35) cluster.drop(message.from, message.to, skip);
  else if (roll < 40) cluster.inFlight.push(message);
  else cluster.deliver(message.from, message.to, skip);
}

function fireOne(cluster: Cluster, node: number, rng: Prng): void {
  const armed = [...(cluster.timers[node] ?? [])];
  const timer = armed[rng.nextInt(Math.max(1, armed.length))];
  if (timer !== undefined) cluster.fire(node, timer);
}

/** Ends all faults: restarts crashed nodes and runs the cluster without message loss. */
function settle(cluster: Cluster, checkState: () => void): void {
  for (let node = 0; node < cluster.states.length; node++) if (cluster.up[node] !== true) cluster.restart(node);
  for (let round = 0; round < SETTLE_ROUNDS; round++) {
    cluster.settle(SETTLE_DELIVERIES);
    checkState();
    for (const [node, timers] of cluster.timers.entries())
      for (const timer of [...timers].sort()) if (timers.has(timer)) cluster.fire(node, timer);
  }
  cluster.settle(SETTLE_DELIVERIES);
  checkState();
}

interface Clients {
  act(): void;
}

function createClients(
  { definition, config, clients = 3, keys = 2 }: RandomScheduleOptions,
  cluster: Cluster,
  rng: Prng,
): Clients {
  const contacts = definition.clients.contacts(config);
  const open: (Command | undefined)[] = Array.from({ length: clients }, () => undefined);
  const numbers = open.map(() => 0);
  const workloadRng: WorkloadRng = {
    nextInt: (bound) => rng.nextInt(bound),
    nextFloat: () => rng.nextFloat(),
    key: () => rng.nextInt(keys),
  };
  let sequence = 0;
  return {
    act: () => {
      const client = rng.nextInt(clients);
      const isCompleted = cluster.answered.some(
        ({ request }) => request.client === client && request.number === numbers[client],
      );
      if (open[client] === undefined || isCompleted || rng.nextInt(10) === 0) {
        sequence += 1;
        numbers[client] = (numbers[client] ?? 0) + 1;
        open[client] = definition.workload.command(workloadRng, sequence, { keys, readFraction: 0.4, zipf: 0 }, config);
      }
      const own = client % contacts.length;
      const contact = contacts[definition.clients.choice === 'own' ? own : rng.nextInt(contacts.length)] ?? 0;
      cluster.request(contact, client, numbers[client] ?? 1, open[client] ?? { kind: 'read', key: 0 });
    },
  };
}

interface Checker {
  readonly onEvent: (event: ScriptedEvent<State, unknown>) => void;
  begin(view: ClusterView<State>): void;
  checkState(): void;
  outcome(): RandomScheduleOutcome;
}

function createChecker(definition: AnyDefinition, config: unknown): Checker {
  const properties = definition.protocol.properties(config);
  const always = properties.filter((each): each is AlwaysProperty<State> => each.kind === 'always');
  const monitors = always.flatMap((each) =>
    each.monitor === undefined ? [] : [{ name: each.name, monitor: each.monitor() }],
  );
  const reached = new Set<string>();
  let view: ClusterView<State> | undefined;
  let byHolds: string | undefined;
  let byMonitors: string | undefined;
  const changed = (node: number, before: State | undefined, after: State, current: ClusterView<State>): void => {
    for (const { name, monitor } of monitors) {
      const violation = monitor.changed?.(node, before, after, current);
      if (violation !== undefined) byMonitors ??= `${name}: ${violation}`;
    }
    if (before === undefined) return;
    for (const property of always) {
      const violation = property.step?.(node, before, after);
      if (violation !== undefined) byHolds ??= `${property.name}: ${violation}`;
    }
  };
  return {
    onEvent: (event) => {
      if (view === undefined) return;
      if (event.kind === 'started') changed(event.node, undefined, event.state, view);
      else if (event.kind === 'state') changed(event.node, event.before, event.after, view);
      else if (event.kind === 'answered' && event.response.status !== 'redirect')
        for (const { name, monitor } of monitors) {
          const violation = monitor.answered?.(event, view);
          if (violation !== undefined) byMonitors ??= `${name}: ${violation}`;
        }
    },
    begin: (cluster) => {
      view = cluster;
      for (const [node, state] of cluster.states.entries()) changed(node, undefined, state, cluster);
    },
    checkState: () => {
      if (view === undefined) return;
      for (const property of properties) {
        const violation = property.kind === 'always' ? property.holds?.(view) : undefined;
        if (violation !== undefined) byHolds ??= `${property.name}: ${violation}`;
        if (property.kind === 'sometimes' && property.reached(view)) reached.add(property.name);
      }
    },
    outcome: () => ({
      byHolds,
      byMonitors,
      livenessViolations: properties.flatMap((property) => {
        const violation = property.kind === 'eventually' && view !== undefined ? property.holds(view) : undefined;
        return violation === undefined ? [] : [`${property.name}: ${violation}`];
      }),
      reached: [...reached].sort(),
      responseCount: view?.answered.length ?? 0,
    }),
  };
}

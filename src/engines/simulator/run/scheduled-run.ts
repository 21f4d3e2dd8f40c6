/**
 * Executes an explicit schedule: step k happens at k ms, and nothing else happens. Disks are instant, and local clocks
 * stay at 0. This lets a model checker path use the same monitors, history check and trace as any other run. Liveness
 * is not checked; the run ends one tick after the last step.
 */

import { fail } from '../../../kernel/failure.ts';
import { call, text } from '../../../kernel/text.ts';
import type { NodeIndex } from '../../../kernel/units.ts';
import type { Fault } from '../../protocols/kit/fault.ts';
import type { CompletedRequest } from '../../protocols/property.ts';
import type { Input, NodeState } from '../../protocols/protocol.ts';
import { createScriptedCluster, type ScriptedCluster, type ScriptedEvent } from '../../protocols/scripted-cluster.ts';
import { describeFault } from '../faults/describe-fault.ts';
import type { ScheduledStep } from '../scheduled-step.ts';
import { Leadership } from './leadership.ts';
import { Monitors } from './monitors.ts';
import type { RunOptions } from './options.ts';
import { Recorder } from './recorder.ts';
import type { RunResult } from './run-result.ts';
import { Schedule, US_PER_MS } from './schedule.ts';
import { ScheduledClients } from './scheduled-clients.ts';
import { ScheduledMessages } from './scheduled-messages.ts';
import { TraceHash } from './trace-hash.ts';

type State = NodeState<unknown>;

const KINDS: readonly ScheduledStep['kind'][] = ['deliver', 'lose', 'fire', 'ask', 'crash', 'restart', 'cut'];

/** Fails if a step is not enabled. */
export function runScheduled(options: RunOptions, steps: readonly ScheduledStep[]): RunResult {
  return new ScheduledRun(options, steps).execute();
}

class ScheduledRun {
  private readonly options: RunOptions;
  private readonly steps: readonly ScheduledStep[];
  private readonly names: readonly string[];
  private readonly cluster: ScriptedCluster<State, unknown>;
  private readonly monitors: Monitors;
  private readonly recorder: Recorder | undefined;
  private readonly leadership: Leadership;
  private readonly clients: ScheduledClients;
  private readonly messages: ScheduledMessages;
  private readonly schedule = new Schedule();
  private readonly hash = new TraceHash();
  private readonly answered: CompletedRequest[] = [];
  private readonly losesDisk = new Set<NodeIndex>();
  private readonly leads: ((state: State) => boolean) | undefined;
  private lastInput: Input<unknown> | undefined;
  private choices: readonly number[] = [];
  private at = 0;
  private hasStarted = false;

  constructor(options: RunOptions, steps: readonly ScheduledStep[]) {
    const { definition, config, traceEventsMax, stopAtViolation, clients } = options;
    const { protocol } = definition;
    this.options = options;
    this.steps = steps;
    this.names = definition.nodeNames(config);
    this.leads = protocol.describe.leads?.bind(protocol.describe);
    this.leadership = new Leadership(this.names.length);
    this.clients = new ScheduledClients(definition, config, clients.count);
    this.recorder =
      traceEventsMax > 0
        ? new Recorder(this.schedule, protocol, this.names, {
            events: traceEventsMax,
            keeps: stopAtViolation ? 'last' : 'first',
          })
        : undefined;
    this.messages = new ScheduledMessages(steps, this.recorder);
    this.cluster = createScriptedCluster({
      protocol,
      config,
      nodeCount: this.names.length,
      ...(options.given === undefined ? {} : { initialSteps: options.given }),
      onEvent: (event) => this.onEvent(event),
      choose: () => this.choose(),
    });
    const { states, up } = this.cluster;
    this.monitors = new Monitors(protocol.properties(config), { states, up, answered: this.answered });
  }

  execute(): RunResult {
    const { steps, schedule, options, monitors } = this;
    this.hasStarted = true;
    for (const [node, state] of this.cluster.states.entries())
      this.recordViolations(() => monitors.changed(0, node, undefined, state));
    let isExhausted = false;
    while (this.at < steps.length && !this.isOver() && !isExhausted) {
      const step = steps[this.at] as ScheduledStep;
      this.at += 1;
      schedule.nowUs = this.at * US_PER_MS;
      this.take(step);
      isExhausted = !options.budget.spend(1);
    }
    if (!this.isOver() && !isExhausted) schedule.nowUs += US_PER_MS;
    return this.result(isExhausted);
  }

  private isOver(): boolean {
    return this.options.stopAtViolation && this.monitors.violations.length > 0;
  }

  private take(step: ScheduledStep): void {
    const { cluster } = this;
    this.choices = 'choices' in step && step.choices !== undefined ? step.choices : [];
    this.hash.add(this.schedule.nowUs, KINDS.indexOf(step.kind), ...hashOperands(step));
    switch (step.kind) {
      case 'deliver':
        this.requireInFlight(step);
        cluster.inject(step.from, step.to, this.messages.arrive(step, cluster.up[step.to] === true));
        break;
      case 'lose':
        this.requireInFlight(step);
        this.messages.lose(step);
        break;
      case 'fire':
        if (cluster.timers[step.node]?.has(step.timer) !== true) this.failStep(step, 'the timer is not armed');
        cluster.fire(step.node, step.timer);
        break;
      case 'ask':
        this.request(step);
        break;
      case 'crash':
        this.crash(step);
        break;
      case 'restart':
        if (cluster.up[step.node] !== false) this.failStep(step, 'the node is not down');
        cluster.restart(step.node, { loseDisk: this.losesDisk.delete(step.node) });
        break;
      case 'cut':
        this.partition(step);
    }
  }

  private requireInFlight(step: ScheduledStep & { readonly kind: 'deliver' | 'lose' }): void {
    if (!this.messages.isInFlight(step)) this.failStep(step, 'no such message is in flight');
  }

  private request(step: ScheduledStep & { readonly kind: 'ask' }): void {
    const { node, client, number, command } = step;
    if (this.cluster.up[node] !== true) this.failStep(step, 'the node is not up');
    this.clients.onRequest(step, this.schedule.nowUs);
    this.recorder?.invoked(node, { client, number, command });
    this.cluster.request(node, client, number, command);
  }

  private crash(step: ScheduledStep & { readonly kind: 'crash' }): void {
    const { node, losesDisk } = step;
    const atUs = this.schedule.nowUs;
    if (this.cluster.up[node] !== true) this.failStep(step, 'the node is not up');
    if (losesDisk) this.losesDisk.add(node);
    this.leadership.onNodeFault(atUs, node);
    const isRestart = (each: ScheduledStep): boolean => each.kind === 'restart' && each.node === node;
    this.recordFault({ kind: 'crash', atMs: this.at, nodes: [node], losesDisk, tornWrite: false }, isRestart);
    this.cluster.crash(node);
    this.leadership.set(atUs, node, false);
    this.recorder?.record({ kind: 'down', atUs, node });
  }

  private partition({ nodes }: ScheduledStep & { readonly kind: 'cut' }): void {
    const others = this.names.map((_, node) => node).filter((node) => !nodes.includes(node));
    this.cluster.partition(...(nodes.length === 0 ? [] : [nodes, others]));
    if (nodes.length === 0) return;
    this.recordFault({ kind: 'partition', atMs: this.at, nodes, direction: 'both' }, ({ kind }) => kind === 'cut');
  }

  private recordFault(
    fault: Fault & { readonly kind: 'crash' | 'partition' },
    ends: (step: ScheduledStep) => boolean,
  ): void {
    const later = this.steps.slice(this.at).findIndex(ends);
    const untilMs = later === -1 ? undefined : this.at + later + 1;
    this.recorder?.record({
      kind: 'fault',
      atUs: this.schedule.nowUs,
      ...(untilMs === undefined ? {} : { untilUs: untilMs * US_PER_MS }),
      fault: fault.kind,
      nodes: fault.nodes as readonly NodeIndex[],
      text: describeFault({ ...fault, ...(untilMs === undefined ? {} : { untilMs }) }, this.names),
    });
  }

  // Cluster events.

  private onEvent(event: ScriptedEvent<State, unknown>): void {
    switch (event.kind) {
      case 'started':
        this.started(event.node, event.state);
        break;
      case 'input':
        this.lastInput = event.input;
        break;
      case 'state':
        this.changed(event.node, event.before, event.after, this.lastInput);
        break;
      case 'sent':
        this.messages.send(event.from, event.to, event.message);
        break;
      case 'dropped':
        this.messages.sendIntoPartition(event.from, event.to, event.message);
        break;
      case 'answered':
        this.onResponse(event);
    }
  }

  private started(node: NodeIndex, state: State): void {
    if (this.hasStarted) this.recorder?.record({ kind: 'up', atUs: this.schedule.nowUs, node });
    this.changed(node, undefined, state, undefined);
  }

  private changed(node: NodeIndex, before: State | undefined, after: State, input: Input<unknown> | undefined): void {
    const { nowUs } = this.schedule;
    if (this.leads !== undefined) this.leadership.set(nowUs, node, this.leads(after));
    this.recorder?.changed(node, before, after, input);
    this.options.watch?.(nowUs, node, after);
    // Skip checks during startup, so that properties see only clusters in which every node has a state.
    if (this.hasStarted) this.recordViolations(() => this.monitors.changed(nowUs, node, before, after));
  }

  private onResponse({ request, response, node }: CompletedRequest): void {
    this.recorder?.completed(node, request.client, request.number, response);
    const { nowUs } = this.schedule;
    if (!this.clients.onResponse(request, response, node, nowUs)) return;
    const completed: CompletedRequest = { request, response, node };
    this.answered.push(completed);
    this.recordViolations(() => this.monitors.answered(nowUs, completed));
  }

  private choose(): number {
    const [first, ...rest] = this.choices;
    this.choices = rest;
    return first ?? 0;
  }

  private recordViolations(check: () => void): void {
    const previousCount = this.monitors.violations.length;
    check();
    for (const { property, text, atUs, node } of this.monitors.violations.slice(previousCount))
      this.recorder?.record({ kind: 'violation', atUs, ...(node === undefined ? {} : { node }), property, text });
  }

  private failStep(step: ScheduledStep, reason: string): never {
    return fail('simulation/foreign_token', {
      message: `step ${this.at} of the schedule cannot happen: ${reason}`,
      path: `schedule[${this.at - 1}]`,
      received: JSON.stringify(step),
      expected: 'a schedule that was found with this version of the protocol',
      nextStep: text`Run ${call('check_model')} again and replay its new token.`,
    });
  }

  private result(isExhausted: boolean): RunResult {
    const { schedule, options, leadership, monitors, cluster } = this;
    leadership.end(schedule.nowUs);
    return {
      violations: monitors.violations,
      reached: monitors.reached,
      pending: undefined,
      endUs: schedule.nowUs,
      healUs: Math.round(options.durationMs * US_PER_MS),
      events: this.at,
      messages: { sent: this.messages.sent, lost: this.messages.lost, bytes: 0 },
      operations: this.clients.operations,
      lostWrites: monitors.findLost(),
      shed: 0,
      leaderlessUs: leadership.leaderlessUs,
      elections: leadership.elections,
      leaderChanges: leadership.leaderChanges,
      failovers: leadership.failovers,
      effectiveFaults: [],
      permanentlyDown: cluster.up.filter((isUp) => !isUp).length,
      hash: this.hash.digest(),
      exhausted: isExhausted ? options.budget.exhausted?.reason : undefined,
      trace: this.recorder?.trace(),
    };
  }
}

function hashOperands(step: ScheduledStep): [number, number] {
  if ('from' in step) return [step.from, step.to];
  return 'node' in step ? [step.node, 0] : [step.nodes.length, 0];
}

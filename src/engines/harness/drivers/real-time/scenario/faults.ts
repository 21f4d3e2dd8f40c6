/** The active faults of a scenario in real time. The driver's fault handlers inject them, and later steps end them. */

import { separateQuorum } from '../../../faults/connectivity.ts';
import type { FaultKind } from '../../../faults/kinds.ts';
import { isNetworkFault } from '../../../faults/kinds.ts';
import type { Link, Target } from '../../../faults/target.ts';
import type { InjectedFault } from '../../../test-record.ts';
import type { LiveRun } from '../live-run.ts';
import type { ActiveFault, Stage } from '../real-time-driver.ts';

export interface ScenarioFault {
  readonly record: InjectedFault;
  readonly started: Promise<ActiveFault>;
  /** Present once the fault has begun to end. */
  ended?: Promise<void>;
}

export class ScenarioFaults {
  private readonly all: ScenarioFault[] = [];
  private readonly run: LiveRun;
  private readonly stage: Stage;

  constructor(run: LiveRun, stage: Stage) {
    this.run = run;
    this.stage = stage;
  }

  /** The handler is called synchronously, so that a crash after a send precedes the node's next message. */
  start(kind: FaultKind, target: Target, inject = () => this.stage.startFault(kind, target)): ScenarioFault {
    const { run } = this;
    const fromMs = run.nowMs();
    const record: InjectedFault = {
      kind,
      target,
      afterMs: Math.round(fromMs - (run.firstSuccessMs ?? fromMs)),
      forMs: 0,
      fromMs,
      toMs: fromMs,
      messagesAffected: 0,
      acknowledgedBefore: run.cluster.lastAcknowledged,
      acknowledgedAfter: undefined,
    };
    const started = Promise.resolve(inject()).then((active) => {
      Object.assign(record, { disk: active.disk });
      return active;
    });
    const fault = { record, started };
    run.faults.push(record);
    this.all.push(fault);
    return fault;
  }

  /** Ends the faults together. A fault that has ended before is only awaited. */
  async end(faults: readonly ScenarioFault[]): Promise<void> {
    for (const fault of faults) fault.ended ??= this.endFault(fault);
    await Promise.all(faults.flatMap(({ ended }) => ended ?? []));
  }

  /** Heals the network first, so that a restarted node can reach its peers. */
  async endAll(): Promise<void> {
    await this.end(this.all.filter(({ record }) => isNetworkFault(record.kind) || record.kind === 'pause'));
    await this.end(this.all);
  }

  /** Records the end of the faults that are still active, and leaves them in place. */
  async abandon(): Promise<void> {
    for (const { record, started } of this.active()) this.recordEnd(record, await started);
  }

  active(isSelected: (fault: InjectedFault) => boolean = () => true): ScenarioFault[] {
    return this.all.filter(({ record, ended }) => ended === undefined && isSelected(record));
  }

  partitions(): ScenarioFault[] {
    return this.active(({ target }) => target.links.length > 0);
  }

  pauses(nodes: readonly number[]): ScenarioFault[] {
    return this.onProcesses(nodes).filter(({ record }) => record.kind === 'pause');
  }

  /** The faults that keep one of the nodes from running. */
  outages(nodes: readonly number[]): ScenarioFault[] {
    return this.onProcesses(nodes).filter(({ record }) => record.kind !== 'pause');
  }

  /** The nodes that are running and not paused. */
  responsiveNodes(): number[] {
    return this.run.runningNodes().filter((node) => this.onProcesses([node]).length === 0);
  }

  connectedMajority(): number[] | undefined {
    const blocked = new Set(this.partitions().flatMap(({ record }) => record.target.links.map(nameOfLink)));
    const isBlocked = (from: number, to: number): boolean => blocked.has(nameOfLink([from, to]));
    const { length } = this.members();
    return separateQuorum(this.responsiveNodes(), this.stage.isOneGroup ? (length >> 1) + 1 : length, isBlocked);
  }

  /** The nodes that have been started. */
  members(): number[] {
    return [...this.run.plan.nodes.keys()].filter((node) => !this.stage.isSpare(node));
  }

  private onProcesses(nodes: readonly number[]): ScenarioFault[] {
    return this.active(({ target }) => target.processes.some((node) => nodes.includes(node)));
  }

  private async endFault({ record, started }: ScenarioFault): Promise<void> {
    const active = await started;
    this.recordEnd(record, active);
    await active.end();
  }

  private recordEnd(record: InjectedFault, active: ActiveFault): void {
    record.messagesAffected = active.affected?.() ?? 0;
    record.acknowledgedAfter = this.run.cluster.lastAcknowledged;
    record.toMs = this.run.nowMs();
    record.forMs = Math.round(record.toMs - record.fromMs);
  }
}

function nameOfLink([from, to]: Link): string {
  return `${from} ${to}`;
}

export function processTarget(node: number): Target {
  return { targetNode: node, links: [], processes: [node] };
}

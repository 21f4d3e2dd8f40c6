/** One simulated machine: its current process, its clock and its disk. */
import type { Prng } from '../../../../kernel/prng.ts';
import type { NodeInput, Sandbox, SandboxedNode } from '../../../../kernel/sandbox.ts';
import type { Corruption, InjectedError, SimulatedDisk } from '../../../../kernel/simulated-disk.ts';
import type { DeployedNode } from '../../deployment.ts';
import type { NodeClock } from './node-clock.ts';

/** Receives the output of the current process. Output of a process that has crashed is discarded. */
export interface ProcessListener {
  readonly send: (line: string) => void;
  readonly log: (line: string) => void;
  /** Receives a line that the process logged in the step in which it crashed, after the crash. */
  readonly lostLog: (line: string) => void;
  readonly exited: (reason: string) => void;
  readonly hung: (reason: string) => void;
}

export class NodeProcess {
  readonly disk: SimulatedDisk;
  readonly clock: NodeClock;
  isPaused = false;
  /** Whether the current process has responded to `init`. */
  isReady = false;
  /** A process that has printed anything has read `init`, and so knows its id. */
  hasPrinted = false;
  starts = 0;
  /** A spare node has not joined the cluster, so no restart starts it. */
  isSpare: boolean;
  /** Whether the current process has been asked to shut down, so that its exit is no error. */
  isStopping = false;
  /** Whether the next process runs the upgrade command. */
  isUpgraded = false;
  readonly deployed: DeployedNode;
  private process: SandboxedNode | undefined;
  private timerUs = Infinity;
  private wallOffsetUs = 0;
  private readonly diskErrors: InjectedError[] = [];
  /** The number of disk calls that had failed when the current process started. */
  private earlierDiskErrors = 0;
  private readonly corruptions: Corruption[] = [];
  private localUs = 0;
  private isStepping = false;
  private resumeCoverage: (() => void) | undefined;
  private readonly index: number;
  private readonly sandbox: Sandbox;
  private readonly listener: ProcessListener;

  constructor(
    index: number,
    deployed: DeployedNode,
    sandbox: Sandbox,
    { disk, clock }: Pick<NodeProcess, 'disk' | 'clock'>,
    listener: ProcessListener,
  ) {
    this.index = index;
    this.deployed = deployed;
    this.isSpare = deployed.isSpare;
    this.sandbox = sandbox;
    this.disk = disk;
    this.clock = clock;
    this.listener = listener;
  }

  get isRunning(): boolean {
    return this.process !== undefined;
  }

  get canUpgrade(): boolean {
    return this.deployed.upgrade !== undefined && !this.isUpgraded && !this.isSpare;
  }

  /** The simulated time of the next timer that can fire. */
  get wakeUs(): number {
    return this.isPaused ? Infinity : this.timerUs;
  }

  start(seed: number): void {
    const { listener, deployed } = this;
    const ifCurrent = (callback: (text: string) => void) => (text: string) => {
      if (this.process === process) callback(text);
    };
    const process = this.sandbox.start({
      index: this.index,
      program: (this.isUpgraded ? deployed.upgrade : undefined) ?? deployed.program,
      seed,
      files: this.disk.mount(),
      wallOffsetUs: () => this.wallOffsetUs,
      send: ifCurrent(listener.send),
      log: (line) => {
        if (this.process === process) listener.log(line);
        else if (this.isStepping) listener.lostLog(line);
      },
      exited: ifCurrent(listener.exited),
      hung: ifCurrent(listener.hung),
    });
    this.process = process;
    this.starts += 1;
    this.earlierDiskErrors = this.failedDiskCalls;
  }

  step(nowUs: number, input?: NodeInput): void {
    const { process } = this;
    if (process === undefined) return;
    // Two steps never see the same time, or ids made from a nanosecond clock would collide.
    this.localUs = Math.max(this.localUs + 1, this.clock.monotonicUs(nowUs));
    this.wallOffsetUs = this.clock.wallOffsetUs(nowUs);
    this.isStepping = true;
    try {
      const timerUs = process.step(this.localUs, input);
      if (this.process === process) this.timerUs = Math.max(nowUs + 1, this.clock.simulatedUs(timerUs));
    } finally {
      this.isStepping = false;
      if (this.process !== process) process.stop();
      this.resumeCoverage?.();
      this.resumeCoverage = undefined;
    }
  }

  pause(): void {
    this.isPaused = true;
  }

  /** Moves this node's clock ahead to its next timer, and fires it. Returns the length of the jump. */
  jumpToTimer(nowUs: number): number {
    const jumpUs = Math.max(0, this.timerUs - nowUs);
    this.clock.jump(jumpUs);
    this.step(nowUs);
    return jumpUs;
  }

  setDrift(nowUs: number, drift: number): void {
    const { clock, timerUs } = this;
    const dueUs = timerUs === Infinity ? timerUs : clock.monotonicUs(timerUs);
    clock.setDrift(nowUs, drift);
    this.timerUs = clock.simulatedUs(dueUs);
  }

  /** Whether the current process has a reason to exit. */
  get hasDiskFault(): boolean {
    return this.failedDiskCalls > this.earlierDiskErrors || this.corruptions.length > 0;
  }

  private get failedDiskCalls(): number {
    return this.diskErrors.reduce((sum, { affected }) => sum + affected, 0);
  }

  injectDiskError(error: InjectedError): void {
    this.diskErrors.push(error);
    this.disk.inject(error);
  }

  corruptDisk(rng: Prng): Corruption | undefined {
    const corruption = this.disk.corrupt(rng);
    if (corruption !== undefined) this.corruptions.push(corruption);
    return corruption;
  }

  repairDisk(): void {
    this.disk.inject();
    for (const { repair } of this.corruptions.splice(0).reverse()) repair();
  }

  /** During a step, the rest of the step has no effect. */
  crash(powerLoss?: Prng): void {
    if (this.isStepping) this.resumeCoverage ??= this.sandbox.suspendCoverage?.();
    this.disk.crash(powerLoss);
    this.stop();
  }

  stop(): void {
    if (!this.isStepping) this.process?.stop();
    this.process = undefined;
    this.timerUs = Infinity;
    this.isPaused = false;
    this.isStopping = false;
    this.isReady = false;
    this.hasPrinted = false;
  }
}

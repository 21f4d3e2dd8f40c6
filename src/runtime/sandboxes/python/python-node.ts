/** One simulated Python process, which runs in lock-step with the simulator thread. */
import { relative } from 'node:path';
import { StringDecoder } from 'node:string_decoder';
import {
  type NodeHost,
  type NodeInput,
  NotSimulatable,
  type SandboxedNode,
  SHUTDOWN,
} from '../../../kernel/sandbox.ts';
import type { PythonBuild } from './build.ts';
import { type Channel, FrameKind } from './channel.ts';
import { answerFileCall } from './file-calls.ts';
import { type ForkServer, STEP_BLOCKED_SECONDS } from './fork-server.ts';

/** Differs from every line, because it has no newline. */
const SIGTERM_MARKER = '\0';

export class PythonNode implements SandboxedNode {
  readonly #server: ForkServer;
  readonly #build: PythonBuild;
  readonly #host: NodeHost;
  readonly #assumptions: Set<string>;
  readonly #stdout: LineSplitter;
  readonly #stderr: LineSplitter;
  #channel: Channel | undefined;
  #isStopped = false;

  constructor(server: ForkServer, build: PythonBuild, host: NodeHost, assumptions: Set<string>) {
    this.#assumptions = assumptions;
    this.#server = server;
    this.#build = build;
    this.#host = host;
    this.#stdout = new LineSplitter((line) => host.send(line));
    // The default `repr` of an object contains its address, which differs between runs.
    this.#stderr = new LineSplitter((line) => host.log(line.replace(/ at 0x[\da-f]{6,}/g, ' at 0x0')));
  }

  step(nowUs: number, input?: NodeInput): number {
    if (this.#isStopped) return Infinity;
    try {
      this.#channel ??= this.#server.fork(this.#host.seed);
      const text = input === SHUTDOWN ? SIGTERM_MARKER : input === undefined ? '' : `${input}\n`;
      this.#channel.send(nowUs, this.#host.wallOffsetUs?.() ?? 0, text);
      return this.#serve(this.#channel);
    } catch (error) {
      this.stop();
      throw error;
    }
  }

  stop(): void {
    this.#isStopped = true;
    this.#channel?.close();
  }

  /** Handles the frames of one step, and returns the time of the next timer. */
  #serve(channel: Channel): number {
    const startMs = Date.now();
    for (;;) {
      const frame = channel.receive();
      if (typeof frame === 'string') return this.#end(this.#host.hung, this.#explainDeath(frame, startMs));
      const { kind, payload } = frame;
      if (kind === FrameKind.wait) return payload.readDoubleLE();
      if (kind === FrameKind.stdout) this.#stdout.write(payload);
      else if (kind === FrameKind.stderr) this.#stderr.write(payload);
      else if (kind === FrameKind.fileCall) answerFileCall(this.#host.files, payload, channel);
      else if (kind === FrameKind.assumed) this.#assumptions.add(payload.toString());
      else if (kind === FrameKind.refused) throw new NotSimulatable(payload.toString());
      else return this.#end(kind === FrameKind.exited ? this.#host.exited : this.#host.hung, payload.toString());
    }
  }

  #end(report: (reason: string) => void, reason: string): number {
    this.stop();
    this.#stderr.flush();
    report(reason);
    return Infinity;
  }

  /** Describes a loop in native code from the stacks that the watchdog dumped. Any other death is not the node's fault. */
  #explainDeath(dump: string, startMs: number): string {
    if (dump === '') throw new NotSimulatable('the Python interpreter ended unexpectedly');
    const running = dump.split('\n\n').find((stack) => !/^.*\n *File "<quorate\/.* in (?:switch|carry)\n/.test(stack));
    const [, path, line] = /File "(?!<|.*\/lib\/python3)(.*)", line (\d+)/.exec(running ?? '') ?? [];
    const place = path === undefined ? '' : ` at ${relative(this.#build.directory, path)}:${line}`;
    if (Date.now() - startMs >= STEP_BLOCKED_SECONDS * 1000)
      throw new NotSimulatable(`it blocks${place} in a native call that is not simulated`);
    return `ran for ${this.#build.stepCpuSeconds} s without waiting${place}`;
  }
}

class LineSplitter {
  readonly #decoder = new StringDecoder();
  readonly #onLine: (line: string) => void;
  #partial = '';

  constructor(onLine: (line: string) => void) {
    this.#onLine = onLine;
  }

  write(bytes: Buffer): void {
    const text = this.#decoder.write(bytes);
    let start = 0;
    for (let end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', start)) {
      this.#onLine(this.#partial + text.slice(start, end));
      this.#partial = '';
      start = end + 1;
    }
    this.#partial += text.slice(start);
  }

  flush(): void {
    if (this.#partial !== '') this.#onLine(this.#partial);
  }
}

/** The worker side of a job (`job.ts`): reports its inputs, checkpoint and partial result, and stops it on request. */
import { randomUUID } from 'node:crypto';
import { BroadcastChannel } from 'node:worker_threads';
import type { Additions } from '../../kernel/answer.ts';
import type { CheckpointKeeper } from '../../kernel/call-services.ts';
import type { PartialResult } from '../registry/call-tool.ts';
import type { ToolResult } from '../registry/define-tool.ts';
import type { AnyTool } from '../registry/tool-registry.ts';
import { InputWatcher, type WatchedInput, type WatchedPlaces } from './watched-inputs.ts';

export interface JobStart {
  /** The checkpoint that the same call saved earlier. */
  readonly checkpoint: string | undefined;
}

export interface JobTraits {
  readonly startsPrograms: boolean;
  readonly savesCheckpoints: boolean;
  /** The name of the channel for commands, which arrive whenever the tool is waiting. workerpool has none. */
  readonly channel: string;
}

export type JobCommand = { readonly type: 'stop' } | { readonly type: 'status'; readonly notes: Additions | undefined };

export type JobEvent =
  | { readonly type: 'start'; readonly traits: JobTraits }
  | { readonly type: 'checkpoint'; readonly id: string }
  | { readonly type: 'inputs'; readonly inputs: readonly WatchedInput[] }
  | { readonly type: 'status'; readonly partialResult: ToolResult | undefined };

export class JobWorker {
  readonly watcher: InputWatcher;
  readonly keeper: CheckpointKeeper;
  private readonly channel = new BroadcastChannel(randomUUID());
  private readonly emit: (event: JobEvent) => void;
  private partialResult: PartialResult | undefined;
  /** Listing the files of programs takes time, so it is left out for a job that ends within its first call. */
  private wasAsked = false;
  private isClosed = false;

  constructor(tool: AnyTool, start: JobStart, places: WatchedPlaces, emit: JobWorker['emit'], stop: () => void) {
    // workerpool attributes an event to the thread's current call, which may be a later one.
    this.emit = (event) => this.isClosed || emit(event);
    this.watcher = new InputWatcher(places, (inputs) => this.emit({ type: 'inputs', inputs }));
    this.keeper = { earlier: start.checkpoint, keep: (id) => this.emit({ type: 'checkpoint', id }) };
    const traits = { startsPrograms: tool.startsPrograms === true, savesCheckpoints: tool.savesCheckpoints === true };
    emit({ type: 'start', traits: { ...traits, channel: this.channel.name } });
    this.channel.onmessage = (message): void => {
      const command = (message as MessageEvent).data as JobCommand;
      if (command.type === 'stop') stop();
      else void this.reportStatus(command.notes);
    };
  }

  readonly onPartialResult = (partialResult: PartialResult): void => {
    this.partialResult = partialResult;
  };

  /** Call it when the tool has returned. */
  async finish(isStopped: boolean): Promise<void> {
    if (this.wasAsked && !isStopped) await this.watcher.flush();
    this.isClosed = true;
    this.channel.close();
  }

  private async reportStatus(notes: Additions | undefined): Promise<void> {
    this.wasAsked = true;
    await this.watcher.flush();
    const outcome = notes && (await this.partialResult?.(notes));
    this.emit({ type: 'status', partialResult: outcome?.ok === true ? outcome.value : undefined });
  }
}

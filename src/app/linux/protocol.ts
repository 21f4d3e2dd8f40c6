/**
 * The JSON lines between this machine and `quorate bridge` on Linux; see docs/adr/0027-forwarding-to-linux.md.
 * A session begins with `start`, which the bridge answers with `ready` or `refused`. Keep these three compatible, so
 * that any two versions can report their mismatch.
 */
import type { Readable, Writable } from 'node:stream';
import { StringDecoder } from 'node:string_decoder';
import type { PooledExecutorOptions } from '../../runtime/threads/worker-pool.ts';

/** The heartbeat of a command is a zero byte. JSON has none, so it may arrive in the middle of a message. */
export const HEARTBEAT_MS = 5_000;

export type PoolOptions = Omit<PooledExecutorOptions, 'workerScript' | 'stateDirectory'>;

export interface CommandJob {
  readonly args: readonly string[];
  readonly screens: Readonly<
    Record<'out' | 'err', { readonly isTerminal: boolean; readonly columns?: number | undefined }>
  >;
  readonly environment: Readonly<Record<string, string | undefined>>;
}

/** After `ready`, a session with a pool continues as MCP. */
export type Job = CommandJob | { readonly pool: PoolOptions };

export interface Start {
  readonly type: 'start';
  readonly version: string;
  readonly folder: string;
  /** The name of a temporary entry of the folder, which a copy of the folder lacks. */
  readonly marker: string;
  readonly job: Job;
}

export interface Refusal {
  readonly reason: 'input' | 'platform' | 'version' | 'folder' | 'copy';
  readonly received: string;
}

export type Message =
  | Start
  | { readonly type: 'ready' }
  | ({ readonly type: 'refused' } & Refusal)
  | { readonly type: 'out' | 'err'; readonly text: string }
  | { readonly type: 'exit'; readonly code: number }
  | { readonly type: 'read-stdin' }
  | { readonly type: 'listen'; readonly hostPort: number; readonly linuxPort: number }
  | { readonly type: 'listening'; readonly hostPort: number }
  | { readonly type: 'connect'; readonly stream: number; readonly linuxPort: number }
  /** A message without data ends the stream. */
  | { readonly type: 'data'; readonly stream: number; readonly base64?: string };

export interface Channel<T = Message> {
  readonly send: (message: T) => void;
  readonly messages: AsyncGenerator<T, undefined>;
}

/** `onText` receives the lines that are not messages, such as a login banner. */
export function openChannel(input: Readable, output: Writable, onText = (_line: string): void => {}): Channel {
  return {
    send: (message) => void (output.writable && output.write(`${JSON.stringify(message)}\n`)),
    messages: readMessages(input, onText),
  };
}

/** `node:readline` would also split at U+2028, which JSON does not escape. The input stays open for another reader. */
async function* readMessages(input: Readable, onText: (line: string) => void): Channel['messages'] {
  const decoder = new StringDecoder();
  let pending = '';
  try {
    for await (const chunk of input.iterator({ destroyOnReturn: false })) {
      const lines = decoder.write(chunk.includes(0) ? chunk.filter(Boolean) : chunk).split('\n');
      lines[0] = pending + lines[0];
      pending = lines.pop() ?? '';
      for (const line of lines) {
        const message = parseMessage(line);
        if (message === undefined) onText(line);
        else yield message;
      }
    }
  } catch {
    // A broken connection ends like a closed one.
  }
  onText(pending);
}

function parseMessage(line: string): Message | undefined {
  try {
    return line.startsWith('{') ? JSON.parse(line) : undefined;
  } catch {
    return undefined;
  }
}

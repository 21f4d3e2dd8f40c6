/**
 * Drives a headless Chromium with the DevTools protocol (https://chromedevtools.github.io/devtools-protocol) over a
 * pipe. Messages are JSON, terminated by a zero byte. The browser ships compressed in an npm package and is unpacked
 * there once.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Readable, Writable } from 'node:stream';
import { brotliDecompressSync } from 'node:zlib';
import { z } from 'zod';
import { type CheckContext, expectThat } from './check.ts';

/**
 * CI runs as root, where Chromium's sandbox does not start. The browser opens only pages that these checks generate.
 */
const FLAGS = ['--headless', '--no-sandbox', '--disable-gpu', '--hide-scrollbars', '--remote-debugging-pipe'];
const RESPONSE_TIMEOUT_MS = 20_000;

const message = z.looseObject({
  id: z.number().optional(),
  method: z.string().optional(),
  params: z.unknown().optional(),
  result: z.unknown().optional(),
  error: z.looseObject({ message: z.string() }).optional(),
});
type Message = z.infer<typeof message>;

export class Browser {
  private readonly process: ChildProcess;
  private readonly input: Writable;
  private readonly pending = new Map<number, (response: Message) => void>();
  private readonly listeners = new Set<(event: Message) => void>();
  private stderr = '';
  private lastId = 0;

  constructor({ root, scratch, env }: CheckContext) {
    const program = unpackedChromium(join(root, 'e2e/clients/node_modules/@sparticuz/chromium/bin'));
    const flags = [...FLAGS, `--user-data-dir=${join(scratch, 'chromium')}`];
    this.process = spawn(program, flags, { env, stdio: ['ignore', 'ignore', 'pipe', 'pipe', 'pipe'] });
    this.process.stderr?.setEncoding('utf8').on('data', (text: string) => {
      this.stderr += text;
    });
    this.input = this.process.stdio[3] as Writable;
    // If the browser has exited, the pending command reports it.
    this.input.on('error', () => undefined);
    this.listen(this.process.stdio[4] as Readable);
  }

  /** Sends a command and returns its result. */
  async send(method: string, params: object = {}, sessionId?: string): Promise<unknown> {
    this.lastId += 1;
    const id = this.lastId;
    const response = new Promise<Message>((resolve, reject) => {
      const fail = (): void =>
        reject(new Error(`no response to ${method}; browser stderr:\n${this.stderr.slice(-2000)}`));
      const timer = setTimeout(fail, RESPONSE_TIMEOUT_MS);
      this.process.once('exit', fail);
      this.pending.set(id, (received) => {
        clearTimeout(timer);
        this.process.off('exit', fail);
        resolve(received);
      });
    });
    this.input.write(`${JSON.stringify({ id, method, params, sessionId })}\0`);
    const { error, result } = await response;
    expectThat(error === undefined, `${method}: ${error?.message}`);
    return result;
  }

  onEvent(listener: (event: Message) => void): void {
    this.listeners.add(listener);
  }

  async close(): Promise<void> {
    const ended = new Promise((resolve) => this.process.once('exit', resolve));
    this.process.kill('SIGKILL');
    await ended;
  }

  private listen(output: Readable): void {
    let rest = '';
    output.setEncoding('utf8').on('data', (text: string) => {
      const parts = `${rest}${text}`.split('\0');
      rest = parts.pop() ?? '';
      for (const part of parts) this.receive(message.parse(JSON.parse(part)));
    });
  }

  private receive(received: Message): void {
    if (received.id === undefined) {
      for (const listener of this.listeners) listener(received);
      return;
    }
    this.pending.get(received.id)?.(received);
    this.pending.delete(received.id);
  }
}

function unpackedChromium(folder: string): string {
  const program = join(folder, 'chromium');
  if (!existsSync(program)) {
    const packed = readFileSync(join(folder, 'chromium.br'));
    writeFileSync(`${program}.part`, brotliDecompressSync(packed), { mode: 0o755 });
    renameSync(`${program}.part`, program);
  }
  return program;
}

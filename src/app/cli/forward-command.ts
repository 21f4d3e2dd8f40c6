/**
 * Runs a whole command on Linux, so that its reports, `--watch` and Ctrl-C need no code of their own. This side provides
 * the terminal and the ports of the recorder.
 */
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { dirname, isAbsolute, parse } from 'node:path';
import { LOOPBACK } from '../../runtime/services/proxy/link.ts';
import { failToListen } from '../../runtime/services/recording-proxy.ts';
import { linuxArgument } from '../linux/paths.ts';
import type { CommandJob } from '../linux/protocol.ts';
import { Session } from '../linux/session.ts';
import { STDIN_STREAM, Streams } from '../linux/streams.ts';
import type { Target } from '../linux/target.ts';
import { EXIT, type ExitCode } from './exit-code.ts';
import type { Terminal } from './terminal.ts';

export async function forwardCommand(
  target: Target,
  args: readonly string[],
  terminal: Terminal,
  interruption: AbortSignal,
): Promise<ExitCode> {
  try {
    const session = await Session.open(target, process.cwd(), jobOf(target, args, terminal), interruption);
    interruption.addEventListener('abort', () => session.interrupt());
    session.watchHeartbeat();
    try {
      return await relay(session, terminal);
    } finally {
      await session.close();
    }
  } catch (error) {
    if (!interruption.aborted) throw error;
    terminal.err.write('Interrupted.\n');
    return EXIT.unknown;
  }
}

function jobOf({ mount }: Target, args: readonly string[], { out, err, environment }: Terminal): CommandJob {
  const { COLUMNS, FORCE_COLOR, NO_COLOR, TERM } = environment;
  const translate = (word: string): string => {
    const [, key = '', value = word] = /^([\w.-]+=)(.*)$/s.exec(word) ?? [];
    const translated = linuxArgument(value, process.cwd(), mount);
    if (translated.startsWith('/') && isLocalPath(value))
      err.write(`${value} is outside this folder, so it means ${translated} on Linux, which may be another file.\n`);
    return key + translated;
  };
  return { args: args.map(translate), screens: { out, err }, environment: { COLUMNS, FORCE_COLOR, NO_COLOR, TERM } };
}

/** A route such as `/orders` is not a path. */
function isLocalPath(word: string): boolean {
  return isAbsolute(word) && dirname(word) !== parse(word).root && existsSync(dirname(word));
}

/** The exit code comes in a message, because that of a dying prefix could pass for a verdict. */
async function relay(session: Session, terminal: Terminal): Promise<ExitCode> {
  const { send, messages } = session.channel;
  const streams = new Streams(session.channel);
  const finished = new AbortController();
  let lastStream = STDIN_STREAM;
  try {
    for await (const message of messages) {
      if (message.type === 'exit') return message.code as ExitCode;
      if (message.type === 'out' || message.type === 'err') terminal[message.type].write(message.text);
      if (message.type === 'read-stdin') void streams.sendAll(STDIN_STREAM, terminal.stdin.chunks);
      if (message.type === 'data') streams.receive(message);
      if (message.type === 'listen') {
        const hostPort = await listen(message.hostPort, finished.signal, (socket) => {
          lastStream += 1;
          send({ type: 'connect', stream: lastStream, linuxPort: message.linuxPort });
          streams.addSocket(lastStream, socket);
        });
        send({ type: 'listening', hostPort });
      }
    }
    return await session.fail('lost');
  } finally {
    finished.abort();
    streams.close();
  }
}

async function listen(port: number, signal: AbortSignal, onSocket: (socket: Socket) => void): Promise<number> {
  const server = createServer({ allowHalfOpen: true }, onSocket).listen({ port, host: LOOPBACK, signal });
  await once(server, 'listening').catch((error: NodeJS.ErrnoException) => failToListen(port, error));
  return (server.address() as AddressInfo).port;
}

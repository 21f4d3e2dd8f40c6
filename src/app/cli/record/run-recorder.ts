/** Connects a recorded session to its loopback proxy and its HAR file, until an interrupt. */
import { once } from 'node:events';
import { RecordSession } from '../../../../tools/test-service/record/record-session.ts';
import { harEntryOf } from '../../../engines/services/recording/write-har.ts';
import { plural } from '../../../kernel/format.ts';
import { Inconclusive } from '../../../kernel/services/testbed.ts';
import { shellQuote } from '../../../kernel/shell-words.ts';
import { createPrograms } from '../../../runtime/programs/programs.ts';
import { RecordingProxy } from '../../../runtime/services/recording-proxy.ts';
import type { CliContext } from '../context.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import { withoutControls } from '../render/wrap.ts';
import { HarFile } from './har-file.ts';

export interface RecordOptions {
  readonly file: string | undefined;
  readonly output: string;
  readonly port: number;
}

export async function runRecorder(cli: CliContext, options: RecordOptions): Promise<ExitCode> {
  const { terminal, version } = cli;
  const notice = (line: string): void => terminal.err.write(`${withoutControls(line)}\n`);
  const har = new HarFile(options.output, version);
  const programs = createPrograms({
    directory: process.cwd(),
    isConfined: false,
    path: terminal.environment.PATH ?? '',
  });
  const origins = new Map<string | undefined, string>();
  let code: ExitCode = EXIT.done;
  try {
    notice('Starting the private copy of the service.');
    const session = await RecordSession.open(options.file ?? 'quorate.yaml', programs, {
      notice,
      onExchange: (exchange) => {
        const timed = { ...exchange, origin: origins.get(exchange.service) ?? '', started: har.nextTime() };
        har.append(harEntryOf(timed, (bytes) => Buffer.from(bytes).toString('base64')));
      },
    });
    await serve(session, origins, options.port, cli).finally(() => session.close().forEach(notice));
  } catch (error) {
    if (!(error instanceof Inconclusive)) throw error;
    notice(error.message);
    code = EXIT.unknown;
  } finally {
    programs.close();
    har.close();
  }
  if (har.entries === 0) {
    notice(`No request was recorded, so ${options.output} was not written.`);
    return EXIT.unknown;
  }
  const file = options.file === undefined ? '' : ` --file ${shellQuote(options.file)}`;
  terminal.out.write(
    `Recorded ${plural(har.entries, 'request')} in ${options.output}. It has the passwords that you typed. Scan it with:\n` +
      `  quorate scan ${shellQuote(options.output)}${file}\n`,
  );
  return code;
}

/** Ends at an interrupt, or rejects if the testbed fails. */
async function serve(
  session: RecordSession,
  origins: Map<string | undefined, string>,
  port: number,
  { terminal, interruption, publish }: CliContext,
): Promise<void> {
  const failure = new AbortController();
  const proxy = new RecordingProxy(session.spec, (request, service) =>
    session.handle(request, service, origins.get(service) ?? '').catch((error: unknown) => {
      failure.abort(error);
      return undefined;
    }),
  );
  const listen = async (service: string | undefined, userPort: number): Promise<string> =>
    publish ? publish(await proxy.listen(service), userPort) : proxy.listen(service, userPort);
  try {
    const services = session.services.length === 0 ? [undefined] : session.services;
    for (const [index, service] of services.entries())
      origins.set(service, await listen(service, index === 0 ? port : 0));
    const stopped = Promise.race([interruption(), failure.signal].map((signal) => once(signal, 'abort')));
    for (const [service, origin] of origins) terminal.out.write(`Recording ${service ?? 'the service'} at ${origin}\n`);
    terminal.err.write('Use it as two users would, each in a private window. Press Ctrl-C to finish.\n');
    await stopped;
    failure.signal.throwIfAborted();
  } finally {
    proxy.close();
  }
}

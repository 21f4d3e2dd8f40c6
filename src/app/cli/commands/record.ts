/** `quorate record`: records what a browser does with the private copy of a service. */
import type { Command } from 'commander';
import { fail, renderReceived } from '../../../kernel/failure.ts';
import type { CommandContext } from '../context.ts';
import { addCommand } from '../help.ts';
import { parseInteger } from './parse-integer.ts';

const PORT_MAX = 65_535;

export function addRecordCommand(program: Command, cli: CommandContext): void {
  addCommand(program, 'record', {
    summary: 'record a browser session with a service, for a scan',
    description:
      'Starts the service of quorate.yaml on private stores, prints a loopback URL, and records every request to it until Ctrl-C. ' +
      'It prints what each request wrote, and the mail that the service sends, so that you can complete a signup. ' +
      'The result is a HAR file for quorate scan, which includes the uploaded files.\n\n' +
      'Exit codes: 0 recorded, 2 bad input, 3 no request or a stopped service, 70 internal error.',
  })
    .argument('[output]', 'the HAR file to create', 'quorate-recording.har')
    .option('--file <path>', 'the test file; default ./quorate.yaml')
    .option('--port <n>', 'the port of the URL, for a front end with a fixed API address; default any free port')
    .action(async (output: string, { file, port }: { readonly file?: string; readonly port?: string }) => {
      if (!/\.har$/i.test(output)) failOnName(output);
      const options = { file, output, port: port === undefined ? 0 : parseInteger('--port', port, { max: PORT_MAX }) };
      const { runRecorder } = await import('../record/run-recorder.ts');
      cli.setExitCode(await runRecorder(cli, options));
    });
}

function failOnName(output: string): never {
  return fail('input/invalid', {
    message: 'the argument is the HAR file to create',
    received: renderReceived(output),
    expected: 'a name that ends with .har',
    nextStep: 'For example: quorate record signup.har --file quorate.yaml',
  });
}

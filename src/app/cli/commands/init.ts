/** `quorate init`: drafts the test file of a service. */
import { lstatSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Command, Option } from 'commander';
import { fail, renderReceived } from '../../../kernel/failure.ts';
import { shellQuote } from '../../../kernel/shell-words.ts';
import { withWriteErrors } from '../../../runtime/files/write-failure.ts';
import type { CommandContext } from '../context.ts';
import { addCommand } from '../help.ts';

export function addInitCommand(program: Command, cli: CommandContext): void {
  const { terminal } = cli;
  addCommand(program, 'init', {
    summary: 'draft the test file of a web service',
    description:
      'Writes quorate.yaml with the command, stores and variables that the manifests, the compose file and .env.example suggest. ' +
      'It marks each guess, runs nothing and overwrites nothing.\n\n' +
      'With --try, it then starts the service in isolation, and corrects the file from the ports, files and servers that the service uses. ' +
      'It also corrects an existing file. Exit codes: 0 ready, 2 bad input, 3 not ready.',
    examples: [
      ['quorate example payments', 'get a service to try it on'],
      ['quorate init payments --print', 'show the draft for its folder'],
    ],
  })
    .argument('[folder]', 'the folder of the service', '.')
    .option('--print', 'print the draft instead of writing it')
    .addOption(new Option('--try', 'run the draft, and correct it').conflicts('print'))
    .action(async (folder: string, flags: { readonly print?: true; readonly try?: true }) => {
      if (flags.try === true)
        return cli.setExitCode(await (await import('../init/try-draft.ts')).tryDraft(folder, cli));
      const { draftTestFile } = await import('../../../engines/services/draft/draft.ts');
      const { ProjectFolder } = await import('../../../runtime/services/project-folder.ts');
      const draft = draftTestFile(new ProjectFolder(folder));
      if (flags.print === true) return terminal.out.write(draft);
      const path = join(folder, 'quorate.yaml');
      if (lstatSync(path, { throwIfNoEntry: false }) !== undefined) failOnExistingFile(path, folder);
      withWriteErrors(path, () => writeFileSync(path, draft, { flag: 'wx' }));
      terminal.out.write(
        `Created ${path}:\n\n${draft}\nReview the guesses, install and build the project, and check that it starts:\n  quorate init ${shellQuote(folder)} --try\n`,
      );
    });
}

function failOnExistingFile(path: string, folder: string): never {
  return fail('input/invalid', {
    message: 'the test file already exists, and was not changed',
    received: renderReceived(path),
    expected: 'a folder without quorate.yaml',
    nextStep: `To compare it with a draft: quorate init ${shellQuote(folder)} --print`,
  });
}

/** `quorate init`: drafts the test file of a service. */
import { lstatSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Command, Option } from 'commander';
import { fail, renderReceived } from '../../../kernel/failure.ts';
import { joinShellWords, shellQuote } from '../../../kernel/shell-words.ts';
import { isDirectory } from '../../../runtime/files/find-program.ts';
import { saveFile } from '../../../runtime/files/save-file.ts';
import { withWriteErrors } from '../../../runtime/files/write-failure.ts';
import type { CommandContext } from '../context.ts';
import { addCommand } from '../help.ts';

interface InitFlags {
  readonly print?: true;
  readonly try?: true;
}

export function addInitCommand(program: Command, cli: CommandContext): void {
  addCommand(program, 'init', {
    summary: 'draft the test file of a web service',
    description:
      'Writes quorate.yaml with the command, stores and variables that the manifests, the compose file and .env.example suggest. ' +
      'It marks each guess, runs nothing and overwrites nothing.\n\n' +
      'With --try, it then starts the service in isolation, and corrects the file from the ports, files and servers that the service uses. ' +
      'It also corrects an existing file. Exit codes: 0 ready, 2 bad input, 3 not ready.\n\n' +
      'After --, give the command with which you start the service, as in quorate init --try -- ./server --port 3000. ' +
      'Nothing is then guessed, so this also works for an installed package or a binary.',
    examples: [
      ['quorate example payments', 'get a service to try it on'],
      ['quorate init payments --print', 'show the draft for its folder'],
    ],
  })
    .argument('[folder]', 'the folder of the service', '.')
    .argument('[command...]', 'after --, the command that starts the service')
    .option('--print', 'print the draft instead of writing it')
    .addOption(new Option('--try', 'run the draft, and correct it').conflicts('print'))
    .action((_folder: string, _words: string[], flags: InitFlags, { args }: Command) => {
      const { rawArgs } = program as Command & { readonly rawArgs: readonly string[] };
      const words = rawArgs.includes('--') ? rawArgs.slice(rawArgs.indexOf('--') + 1) : [];
      // A folder may follow -- too, as one that starts with a dash must.
      if (words.length === 0 || (args.length === 1 && isDirectory(args[0] ?? ''))) return init(cli, args, [], flags);
      return init(cli, args.slice(0, -words.length), words, flags);
    });
}

async function init(
  cli: CommandContext,
  folders: readonly string[],
  words: readonly string[],
  flags: InitFlags,
): Promise<void> {
  if (folders.length > 1) failOnSeveralFolders(folders);
  const [folder = '.'] = folders;
  const path = join(folder, 'quorate.yaml');
  const exists = lstatSync(path, { throwIfNoEntry: false }) !== undefined;
  if (flags.try === true) {
    if (words.length > 0) {
      const text = await draftOf(folder, words, exists ? withWriteErrors(path, () => readFileSync(path, 'utf8')) : '');
      withWriteErrors(path, () => saveFile(path, text));
    }
    return cli.setExitCode(await (await import('../init/try-draft.ts')).tryDraft(folder, cli));
  }
  const draft = await draftOf(folder, words, '');
  if (flags.print === true) return cli.terminal.out.write(draft);
  if (exists) failOnExistingFile(path, folder);
  withWriteErrors(path, () => saveFile(path, draft, { flag: 'wx' }));
  cli.terminal.out.write(
    `Created ${path}:\n\n${draft}\nReview the guesses, install and build the project, and check that it starts:\n  quorate init ${shellQuote(folder)} --try\n`,
  );
}

async function draftOf(folder: string, words: readonly string[], existing: string): Promise<string> {
  const { ProjectFolder } = await import('../../../runtime/services/project-folder.ts');
  const project = new ProjectFolder(folder);
  const { draftTestFile, scanLines } = await import('../../../engines/services/draft/draft.ts');
  if (words.length === 0) return draftTestFile(project);
  const text = (await import('../init/service-command.ts')).withServiceCommand(existing, words);
  return existing === '' ? `${text}${scanLines(project).join('\n')}\n` : text;
}

function failOnSeveralFolders(folders: readonly string[]): never {
  return fail('input/invalid', {
    message: 'init takes one folder',
    received: renderReceived(folders.join(' ')),
    expected: 'a folder, and any command after --',
    nextStep: `If that is a command: quorate init --try -- ${joinShellWords(folders)}`,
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

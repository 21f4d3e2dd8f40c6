/** Replaces the advice for a file outside the working directory, which names a flag of `quorate serve`. */
import type { Command } from 'commander';
import type { Failure } from '../../../kernel/failure.ts';
import { command, text } from '../../../kernel/text.ts';
import { callCommand } from '../../../runtime/registry/call-command.ts';
import { commandOf, isInput, shellCommand } from './shell-command.ts';

const CHANGE_FOLDER = 'Run the command in a folder that contains the file.';

/** The command of a tool may read every file that its arguments name, unlike `quorate call`. */
export function withFileRemedy(failure: Failure, running: Command, tool: string, input: unknown): Failure {
  if (failure.code !== 'file/not_allowed' || !isInput(input)) return failure;
  const own = shellCommand(running, tool, input);
  const hasOwnCommand = commandOf(running, tool) !== running && own !== callCommand(tool, input);
  return {
    ...failure,
    message: 'the file is outside the working directory',
    nextStep: hasOwnCommand ? text`This command may read it: ${command(own)}` : CHANGE_FOLDER,
  };
}

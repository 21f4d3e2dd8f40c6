/** Tests whether a command line works, without printing anything or writing a file. */
import { type Command, CommanderError } from 'commander';
import { FailureError } from '../../../kernel/failure.ts';
import type { ToolExecutor } from '../../../runtime/threads/tool-executor.ts';
import type { CliContext } from '../context.ts';
import { EXIT, exitCodeOf } from '../exit-code.ts';

export interface CommandLine {
  readonly args: readonly string[];
  readonly cli: CliContext;
  readonly createProgram: (cli: CliContext) => Promise<Command>;
}

/** These commands make one call, and write their files after it. Any other command is only parsed. */
const SINGLE_CALL_COMMANDS = ['quorum', 'simulate', 'retry', 'logs', 'solve', 'call'];

/** A tool rejects its input before it starts to search. */
const TIME_LIMIT_MS = 300;

export function makesSingleCall(command: Command): boolean {
  return SINGLE_CALL_COMMANDS.includes(command.name());
}

/** Ends a command when its tool has answered. */
class Answered extends Error {
  readonly isAccepted: boolean;

  constructor(isAccepted: boolean) {
    super();
    this.isAccepted = isAccepted;
  }
}

export async function works({ args, cli, createProgram }: CommandLine): Promise<boolean> {
  const program = await createProgram(silentContext(cli));
  disableActions(program);
  // A command creates this folder before its call.
  program.hook('preAction', (_, command) => void command.setOptionValue('out', undefined));
  try {
    await program.parseAsync(args, { from: 'user' });
    return true;
  } catch (error) {
    if (error instanceof Answered) return error.isAccepted;
    if (error instanceof CommanderError) return error.exitCode === 0;
    if (error instanceof FailureError) return false;
    throw error;
  }
}

function disableActions(parent: Command): void {
  for (const command of parent.commands) {
    if (parent.parent === null && makesSingleCall(command)) continue;
    if (command.commands.length === 0 || command.registeredArguments.length > 0) command.action(() => {});
    disableActions(command);
  }
}

function silentContext(cli: CliContext): CliContext {
  const output = { write: (): void => {}, isTerminal: false, columns: undefined };
  const stdin = { chunks: (async function* (): AsyncGenerator<Uint8Array> {})(), isTerminal: false };
  return {
    ...cli,
    terminal: { ...cli.terminal, out: output, err: output, stdin },
    interruption: () => new AbortController().signal,
    createExecutor: (roots, _, form) => stoppingExecutor(cli.createExecutor(roots, TIME_LIMIT_MS, form), cli),
  };
}

function stoppingExecutor(executor: ToolExecutor, { registry }: CliContext): ToolExecutor {
  return {
    call: async (name, input) => {
      if (registry.find(name).startsPrograms === true) throw new Answered(true);
      try {
        throw new Answered(exitCodeOf(await executor.call(name, input)) !== EXIT.badInput);
      } finally {
        await executor.close();
      }
    },
    close: () => Promise.resolve(),
  };
}

/**
 * The command line: its commands, and how failures reach the user.
 *
 * Standard output gets only answers; failures go to standard error, in the same three lines that an agent gets, and set
 * the exit code. Anything else that is thrown is an internal error and crashes with its stack.
 */
import { Command, CommanderError, type Option } from 'commander';
import { FailureError, renderFailure } from '../../kernel/failure.ts';
import { addAskCommand } from './commands/ask.ts';
import { addCallCommand } from './commands/call.ts';
import { addCheckCommand } from './commands/check.ts';
import { addCheckModelCommand } from './commands/check-model.ts';
import { addDoctorCommand } from './commands/doctor.ts';
import { addEvalCommand } from './commands/eval.ts';
import { addLogsCommand } from './commands/logs.ts';
import { addMaelstromCommand } from './commands/maelstrom.ts';
import { addServeCommand } from './commands/serve.ts';
import { addSetupCommand } from './commands/setup.ts';
import { addSimulateCommand } from './commands/simulate.ts';
import { addSolveCommand } from './commands/solve.ts';
import { addSpecCommand } from './commands/spec.ts';
import { addSweepCommand, addWorkerCommand } from './commands/sweep.ts';
import { addTestCommand } from './commands/test.ts';
import { addToolsCommand } from './commands/tools.ts';
import type { CommandLine } from './context.ts';
import { EXIT, type ExitCode, exitCodeOfFailure } from './exit-code.ts';
import { examples } from './help.ts';
import { pageFor } from './render/page.ts';
import { withoutControls } from './render/wrap.ts';

/** Names the default as the other descriptions do; that of repeatable options is an empty list, which says nothing. */
function optionDescription({ description, defaultValue }: Option): string {
  return typeof defaultValue === 'string' ? `${description}; default ${defaultValue}` : description;
}

/** Runs the command in `args`, and returns the exit code. Rejects only on an internal error. */
export async function runCommandLine(args: readonly string[], commandLine: CommandLine): Promise<ExitCode> {
  const { terminal } = commandLine;
  let exitCode: ExitCode = EXIT.done;
  const program = createProgram(commandLine, (code) => {
    exitCode = code;
  });
  try {
    await program.parseAsync(args, { from: 'user' });
    return exitCode;
  } catch (error) {
    if (error instanceof CommanderError) return error.exitCode === 0 ? EXIT.done : EXIT.refused;
    if (!(error instanceof FailureError)) throw error;
    terminal.err.write(`${withoutControls(renderFailure(error.failure))}\n`);
    return exitCodeOfFailure(error.failure);
  }
}

export function createProgram(commandLine: CommandLine, setExitCode: (code: ExitCode) => void): Command {
  const { terminal, version } = commandLine;
  const program = new Command('quorate')
    .description('A distributed-systems engineer: quorums, protocols and designs, computed with evidence.')
    .version(version, '-V, --version', 'print the version')
    .helpOption('-h, --help', 'print this help')
    .helpCommand('help [command]', 'print the help for a command')
    .configureHelp({ showGlobalOptions: false, optionDescription })
    .showSuggestionAfterError()
    .exitOverride()
    .configureOutput({
      writeOut: terminal.out.write,
      writeErr: terminal.err.write,
      getOutHelpWidth: () => pageFor(terminal.out, terminal.environment).columns,
      getErrHelpWidth: () => pageFor(terminal.err, terminal.environment).columns,
      outputError: (text, write) => write(`${withoutControls(text)}Next: quorate --help lists commands and options.\n`),
    });
  const session = { ...commandLine, setExitCode };
  addServeCommand(program, commandLine);
  addSetupCommand(program, commandLine);
  addToolsCommand(program, commandLine);
  addCallCommand(program, session);
  addSolveCommand(program, session);
  addAskCommand(program, session);
  addSimulateCommand(program, session);
  addCheckModelCommand(program, session);
  addSpecCommand(program, session);
  addCheckCommand(program, session);
  addTestCommand(program, session);
  addMaelstromCommand(program, session);
  addLogsCommand(program, session);
  addEvalCommand(program, session);
  addSweepCommand(program, session);
  addWorkerCommand(program, commandLine);
  addDoctorCommand(program, session);
  return program.addHelpText(
    'after',
    examples([
      ['quorate solve consensus --nodes 5 --failures 2', 'a protocol, its settings and what failures do'],
      ['quorate ask "Do 4 Raft nodes survive 2 failures?"', 'a model that has these tools'],
      ['quorate call analyze_quorum node_count=5 node_availability=0.99', 'one quorum system'],
      ['quorate simulate raft --nodes 5 --runs 100', 'a protocol under random faults'],
      ['quorate check-model raft --nodes 3 --max-term 1', 'a protocol under every schedule within bounds'],
      ['quorate check history.edn', 'a history recorded by the clients of a real store'],
      ['quorate test ./raft.py', 'your own program under faults'],
      ['quorate logs node1.log node2.log node3.log', 'what happened in a cluster, and what to do'],
      ['quorate tools analyze_quorum', 'the parameters and the answer of a tool'],
      ['quorate serve', 'the MCP server, over standard input and output'],
      ['quorate setup claude-code', 'how an MCP host starts that server'],
    ]),
  );
}

/**
 * The CLI: registers the commands and reports failures to the user.
 *
 * Standard output carries only results. Failures go to standard error, in the three-line format that an agent
 * receives but with advice for the shell, and set the exit code. Any other exception is an internal error and crashes with a stack trace.
 */

import { Command, CommanderError, type Option } from 'commander';
import { FailureError } from '../../kernel/failure.ts';
import { findTarget } from '../linux/target.ts';
import { renderShellFailure } from './advice/shell-failure.ts';
import { describeUsageError } from './advice/usage-error.ts';
import { addAskCommand } from './commands/ask.ts';
import { addAuditCommand } from './commands/audit.ts';
import { addCallCommand } from './commands/call.ts';
import { addCheckCommand } from './commands/check.ts';
import { addCheckModelCommand } from './commands/check-model.ts';
import { addCompletionCommand } from './commands/completion.ts';
import { addContainerCommand } from './commands/container.ts';
import { addDoctorCommand } from './commands/doctor.ts';
import { addEvalCommand } from './commands/eval.ts';
import { addExampleCommand } from './commands/example.ts';
import { addInitCommand } from './commands/init.ts';
import { addLogsCommand } from './commands/logs.ts';
import { addMaelstromCommand } from './commands/maelstrom.ts';
import { addRecordCommand } from './commands/record.ts';
import { addScanCommand } from './commands/scan.ts';
import { addServeCommand } from './commands/serve.ts';
import { addSetupCommand } from './commands/setup.ts';
import { addSimulateCommand } from './commands/simulate.ts';
import { addSolveCommand } from './commands/solve.ts';
import { addSpecCommand } from './commands/spec.ts';
import { addSweepCommand, addWorkerCommand } from './commands/sweep.ts';
import { addTestCommand } from './commands/test.ts';
import { addTlcCommand } from './commands/tlc.ts';
import { addToolsCommand } from './commands/tools.ts';
import type { CliContext } from './context.ts';
import { EXIT, type ExitCode, exitCodeOfFailure } from './exit-code.ts';
import { examples } from './help.ts';
import { pageFor } from './render/page.ts';
import { addSynonymFlags } from './synonym-flags.ts';
import { runningCommandOf } from './tool-binding.ts';

/**
 * Appends string defaults in the style of the other descriptions. The empty-list default of repeatable options is
 * omitted.
 */
function optionDescription({ description, defaultValue }: Option): string {
  return typeof defaultValue === 'string' ? `${description}; default ${defaultValue}` : description;
}

/** Runs the command in `args`, and returns the exit code. Rejects only on an internal error. */
export async function runCommandLine(args: readonly string[], cli: CliContext): Promise<ExitCode> {
  const { terminal } = cli;
  let exitCode: ExitCode = EXIT.done;
  const program = createProgram(cli, (code) => {
    exitCode = code;
  });
  try {
    const target = startsPrograms(args, cli) && findTarget(process.cwd(), terminal.environment, cli.stateDirectory);
    if (target) {
      const { forwardCommand } = await import('./forward-command.ts');
      return await forwardCommand(target, args, terminal, cli.interruption());
    }
    await program.parseAsync(args, { from: 'user' });
    return exitCode;
  } catch (error) {
    if (error instanceof CommanderError) return error.exitCode === 0 ? EXIT.done : EXIT.badInput;
    if (!(error instanceof FailureError)) throw error;
    const shell = { registry: cli.registry, command: runningCommandOf(program) };
    terminal.err.write(`${renderShellFailure(error.failure, shell)}\n`);
    return exitCodeOfFailure(error.failure);
  }
}

/** Such a command runs on the project's Linux target, if it has one. */
function startsPrograms([command = '', ...rest]: readonly string[], { registry }: CliContext): boolean {
  const words = rest.includes('--') ? rest.slice(0, rest.indexOf('--')) : rest;
  if (words.includes('--help') || words.includes('-h')) return false;
  if (command === 'init') return words.includes('--try');
  if (command === 'call') return registry.tools.some((tool) => tool.startsPrograms && words.includes(tool.name));
  return ['test', 'scan', 'record', 'maelstrom'].includes(command);
}

export function createProgram(cli: CliContext, setExitCode: (code: ExitCode) => void): Command {
  const { terminal, version } = cli;
  const program: Command = new Command('quorate')
    .description(
      'A distributed-systems engineer: tests code for races and crashes, checks designs and diagnoses clusters.',
    )
    .version(version, '-V, --version', 'print the version')
    .helpOption('-h, --help', 'print this help')
    .configureHelp({ showGlobalOptions: false, optionDescription })
    .showSuggestionAfterError()
    .exitOverride()
    .configureOutput({
      writeOut: terminal.out.write,
      writeErr: terminal.err.write,
      getOutHelpWidth: () => pageFor(terminal.out, terminal.environment).columns,
      getErrHelpWidth: () => pageFor(terminal.err, terminal.environment).columns,
      outputError: (text, write) => write(describeUsageError(text, program, cli.registry)),
    });
  const session = { ...cli, setExitCode, runningCommand: () => runningCommandOf(program) };
  program.commandsGroup('Start:');
  addExampleCommand(program, cli);
  addSetupCommand(program, cli);
  addDoctorCommand(program, session);
  addContainerCommand(program, cli);
  program.commandsGroup('Test your code:');
  addInitCommand(program, session);
  addRecordCommand(program, session);
  addScanCommand(program, session);
  addTestCommand(program, session);
  addCheckCommand(program, session);
  addMaelstromCommand(program, session);
  program.commandsGroup('Check a design:');
  addSpecCommand(program, session);
  addTlcCommand(program, session);
  addCheckModelCommand(program, session);
  addSimulateCommand(program, session);
  program.commandsGroup('Operate:');
  addAuditCommand(program, session);
  addLogsCommand(program, session);
  program.commandsGroup('Get advice:');
  addSolveCommand(program, session);
  addCallCommand(program, session);
  addAskCommand(program, session);
  program.commandsGroup('Reference:');
  addToolsCommand(program, cli);
  addServeCommand(program, cli);
  addSweepCommand(program, session);
  addWorkerCommand(program, cli);
  addEvalCommand(program, session);
  addCompletionCommand(program, cli);
  program.helpCommand('help [command]', 'print the help for a command');
  addSynonymFlags(program);
  return program.addHelpText(
    'after',
    examples([
      ['quorate example vouchers', 'copy a web service with a race to ./vouchers'],
      ['quorate test vouchers/quorate.yaml', 'find the race; in your own service, start with quorate init'],
      ['quorate example raft', 'copy a Raft node with a bug to ./raft'],
      ['quorate test raft/raft.mjs', 'find the bug in deterministic simulation'],
      ['quorate solve consensus --nodes 5 --failures 2', 'recommend a protocol and settings, with failure scenarios'],
      ['quorate ask "Do 4 Raft nodes survive 2 failures?"', 'ask a model that can call these tools'],
      ['quorate call analyze_quorum node_count=5 node_availability=0.99', 'analyze a quorum system'],
      ['quorate simulate raft --nodes 5 --runs 100', 'simulate a protocol under random faults'],
      ['quorate check-model raft --nodes 3 --max-term 1', 'model-check a protocol within bounds'],
      ['quorate check examples/histories/jepsen.edn', 'check a recorded history for linearizability'],
      ['quorate spec examples/election/Election.tla', 'model-check a TLA+ specification'],
      ['quorate logs examples/etcd', 'diagnose a cluster incident from its logs'],
      ['quorate tools analyze_quorum', 'show the parameters and result fields of a tool'],
      ['quorate serve', 'run the MCP server over stdio'],
      ['quorate setup claude-code', 'configure an MCP host to start that server'],
    ]),
  );
}

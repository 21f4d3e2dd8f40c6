/** All commands, in the order of `quorate --help`. Each is loaded on demand. */
import type { Command } from 'commander';
import type { CommandContext } from './context.ts';

type AddCommand = (program: Command, cli: CommandContext) => void;

/** Maps the heading of each group to its commands, by name. */
export const COMMAND_GROUPS: Readonly<Record<string, Readonly<Record<string, () => Promise<AddCommand>>>>> = {
  'Design and diagnose:': {
    quorum: async () => (await import('./commands/quorum.ts')).addQuorumCommand,
    simulate: async () => (await import('./commands/simulate.ts')).addSimulateCommand,
    retry: async () => (await import('./commands/retry.ts')).addRetryCommand,
    logs: async () => (await import('./commands/logs.ts')).addLogsCommand,
    call: async () => (await import('./commands/call.ts')).addCallCommand,
    tools: async () => (await import('./commands/tools.ts')).addToolsCommand,
    solve: async () => (await import('./commands/solve.ts')).addSolveCommand,
    audit: async () => (await import('./commands/audit.ts')).addAuditCommand,
    spec: async () => (await import('./commands/spec.ts')).addSpecCommand,
    'check-model': async () => (await import('./commands/check-model.ts')).addCheckModelCommand,
    ask: async () => (await import('./commands/ask.ts')).addAskCommand,
  },
  'Set up:': {
    example: async () => (await import('./commands/example.ts')).addExampleCommand,
    setup: async () => (await import('./commands/setup.ts')).addSetupCommand,
    doctor: async () => (await import('./commands/doctor.ts')).addDoctorCommand,
    container: async () => (await import('./commands/container.ts')).addContainerCommand,
  },
  'Test your code:': {
    init: async () => (await import('./commands/init.ts')).addInitCommand,
    record: async () => (await import('./commands/record.ts')).addRecordCommand,
    scan: async () => (await import('./commands/scan.ts')).addScanCommand,
    test: async () => (await import('./commands/test.ts')).addTestCommand,
    check: async () => (await import('./commands/check.ts')).addCheckCommand,
  },
  'Advanced:': {
    serve: async () => (await import('./commands/serve.ts')).addServeCommand,
    maelstrom: async () => (await import('./commands/maelstrom.ts')).addMaelstromCommand,
    tlc: async () => (await import('./commands/tlc.ts')).addTlcCommand,
    sweep: async () => (await import('./commands/sweep.ts')).addSweepCommand,
    worker: async () => (await import('./commands/worker.ts')).addWorkerCommand,
    queue: async () => (await import('./commands/queue.ts')).addQueueCommand,
    eval: async () => (await import('./commands/eval.ts')).addEvalCommand,
    completion: async () => (await import('./commands/completion.ts')).addCompletionCommand,
  },
};

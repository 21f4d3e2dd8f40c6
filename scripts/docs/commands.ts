/** Finds the commands that a page shows without their output, and decides which of them a test can run. */
import type { Command } from 'commander';
import { createProgram } from '../../src/app/cli/command-line.ts';
import type { CliContext } from '../../src/app/cli/context.ts';
import { splitShellWords } from '../../src/kernel/shell-words.ts';
import { registry } from '../../tools/index.ts';

/** These commands are only parsed. */
const NOT_RUN = {
  'needs an API key, or the results of a model':
    /quorate ask (?!--backend scripted)|--spend-usd|eval (?:compare|grade)/,
  'needs another server or program':
    /quorate container |--queue|--store|example stores |doctor --server|kubectl|completion (?:zsh|fish)|redis-cli|setup .*--write/,
  'needs packages, and runs in the docs test': /example (?:hashicorp-raft|payments|checkout|saga) /,
  'needs packages, and runs in npm run e2e': /example agents /,
  'needs the files that the transcript of its page writes': /--scenario stale-read\.yaml/,
  "needs the user's service and recording": /^quorate (?:scan |sweep test_service scan=|test quorate-findings )/,
  "needs the user's telemetry stores": /^quorate logs (?:.*--namespace |postmortem)/,
  "needs the user's repository": /--upgrade-from origin/,
  'runs in large-sizes.full.long.test.ts, which also checks the answers': /eval run --large/,
  'does not end': /serve .*--http/,
};
/** These commands run only with `FULL_TESTS=1`, and are otherwise parsed. */
const FULL_SIZE_ONLY = {
  'takes from several seconds to minutes':
    /^quorate eval(?: quorum .*)?$|eval (?:export|generate)|--seeds 50|--max-term 4|--mode real|maelstrom test/,
  'repeats the search of an example':
    /^quorate test \S+(?:raft\.mjs(?! --save)|broadcast\.py)|--scenario failing\.yaml$|client\.py \{address\}'$/,
};

/** The commands in indented blocks and `sh` blocks. */
export function commandsOf(markdown: string): string[] {
  const blocks = [...markdown.matchAll(/^```(\w*)\n(.*?)^```$|^ {4}(quorate [^\n]*)$/gms)];
  const text = blocks.map(([, kind, fenced, indented]) => (kind === 'sh' ? fenced : indented) ?? '').join('\n');
  return (text.replaceAll('\\\n', '').match(/^quorate .*/gm) ?? []).map((line) => line.replace(/ +# .*/, ''));
}

export function canRun(command: string): boolean {
  return !Object.values(NOT_RUN).some((pattern) => pattern.test(command));
}

export function isSlow(command: string): boolean {
  return Object.values(FULL_SIZE_ONLY).some((pattern) => pattern.test(command));
}

/** Two seeds or runs exercise a command as well as hundreds. */
export function withSmallSample(command: string): string {
  return command.replace(/(?<=--(?:seeds|runs) )\d+/, '2');
}

/** Throws if the command line does not know the command or one of its flags. */
export async function parseCommand(command: string): Promise<void> {
  const words = splitShellWords(command.replace(/^(?:.*&& |.*?\b)quorate | (?:[|>]|&&) .*|\)$/g, ''));
  await (await inertProgram()).program.parseAsync(words, { from: 'user' });
}

/** The command line with inert actions, and the examples in the help of each command. */
export async function inertProgram(): Promise<{ program: Command; help: Map<string, string[]> }> {
  let text = '';
  const write = (each: string): void => {
    text += each;
  };
  const out = { write, isTerminal: false, columns: 1_000 };
  const cli = { registry, version: '0', terminal: { out, err: out, environment: {} } } as unknown as CliContext;
  const program = await createProgram(cli, () => {});
  const help = new Map<string, string[]>();
  const visit = (command: Command, name: string): void => {
    text = '';
    command.action(() => {}).outputHelp();
    help.set(`${name} --help`, text.match(/(?<=^ {2}\$ ).*/gm) ?? []);
    for (const each of command.commands) visit(each, `${name} ${each.name()}`);
  };
  visit(program, 'quorate');
  return { program, help };
}

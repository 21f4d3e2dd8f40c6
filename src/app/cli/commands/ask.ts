/**
 * `quorate ask`: sends a question to a model that can call the tools. Progress goes to standard error, the answer to
 * standard output, and every step to a transcript, from which the conversation can be resumed.
 */

import { join } from 'node:path';
import type { Command } from 'commander';
import { fail } from '../../../kernel/failure.ts';
import { shellQuote } from '../../../kernel/shell-words.ts';
import { createDirectory } from '../../../runtime/files/create-directory.ts';
import { writeErrorReason } from '../../../runtime/files/write-failure.ts';
import { withoutPrograms, withSources } from '../../../runtime/registry/tool-groups.ts';
import { prepareSources } from '../../../runtime/sources/telemetry-sources.ts';
import { RESPONSE_FORMATS, withDefaultFormat } from '../../../runtime/threads/response-format.ts';
import { registryTools } from '../../agent/agent-tools.ts';
import { ASK_FORMAT, ASK_LIMITS, type AskResult, ask } from '../../agent/ask.ts';
import type { ModelBackend } from '../../agent/backend.ts';
import type { Entry } from '../../agent/conversation.ts';
import { AGENT_TEXT } from '../../agent/persona.generated.ts';
import { prepareTranscript, reopenTranscript, writeEntry } from '../../agent/transcript.ts';
import { restrictPersona } from '../../mcp/served-content.ts';
import { existingFolder } from '../../setup/existing-folder.ts';
import { withSettingsAdvice } from '../../setup/extension-settings.ts';
import type { CliContext, CommandContext } from '../context.ts';
import { EXIT, type ExitCode, exitCodeOfFailure } from '../exit-code.ts';
import { addCommand } from '../help.ts';
import { readText, STANDARD_INPUT } from '../input/read-input.ts';
import { withoutControls } from '../render/wrap.ts';
import { createAskView, describeEnding, describeUsage } from './ask-view.ts';
import { createModelBackend, EFFORT_HELP, MODEL_HELP, type ModelFlags } from './model-backend.ts';
import { parseResponseFormat } from './serve-options.ts';

interface AskFlags extends ModelFlags {
  readonly answers?: string;
  readonly files?: readonly string[];
  readonly run?: string;
  readonly sources?: string;
  readonly maxTurns?: string;
  readonly contextTokens?: string;
  readonly timeLimitMs?: string;
  readonly backend?: string;
  readonly resume?: string;
  readonly transcript?: string;
  readonly json?: true;
}

const SCRIPTED = 'scripted:';
const TIME_LIMIT_MS_DEFAULT = 30 * 60 * 1000;
const ENABLE_TESTS = 'The user can enable the test tools with quorate ask --run FOLDER.';
const ADVICE = { 'file/not_allowed': 'Ask the user to allow the directory: quorate ask --files FOLDER' };

export function addAskCommand(program: Command, cli: CommandContext): void {
  addCommand(program, 'ask', {
    summary: 'ask a model that can call these tools',
    description:
      'Asks a model that can call the tools. If the model proposes a design, the tools review it before you see the answer. ' +
      'Requires ANTHROPIC_API_KEY, and ANTHROPIC_BASE_URL for another server with the Messages API; `quorate solve` works without a model.\n\n' +
      'Exit codes: 0 answered, 2 bad input, or the API rejected the request or stayed unavailable, 3 the model gave no answer, or only unreviewed prose; ' +
      '--resume continues from the transcript.',
    examples: [
      ['quorate ask "Do 4 Raft nodes survive 2 failures?"', 'ask a question'],
      [
        'quorate ask "Why did the cluster in examples/etcd refuse writes?"',
        'the tools may read files below the working directory',
      ],
      ['quorate ask --run . "Does raft.mjs lose writes?"', 'the model may test the programs in this folder'],
      ['quorate ask --resume FILE "And with 7 nodes?"', 'ask a follow-up question'],
      [
        'quorate ask --backend scripted:examples/inputs/ask-quorum.yaml "Is it enough?"',
        'replay a script, without an API key or a model',
      ],
    ],
  })
    .argument('[question]', 'the question, or - for standard input')
    .option('-m, --model <name>', MODEL_HELP)
    .option('--effort <level>', EFFORT_HELP)
    .option(
      '--answers <format>',
      `format of the tool results that the model receives: ${RESPONSE_FORMATS.join(', ')}; default brief`,
    )
    .option(
      '--files <folder>',
      'let the tools also read files in this folder; repeatable',
      (folder: string, earlier: readonly string[] | undefined) => [...(earlier ?? []), folder],
    )
    .option('--run <folder>', 'let the test tools start the programs in this folder; without it, the model lacks them')
    .option('--sources <file>', 'let the model fetch from the telemetry stores in this file; default QUORATE_SOURCES')
    .option('--resume <file>', 'resume the conversation in a transcript')
    .option('--transcript <file>', 'transcript path; default a new file in the state directory')
    .option('--max-turns <count>', `maximum number of model turns; default ${ASK_LIMITS.turns}`)
    .option(
      '--context-tokens <count>',
      `token budget for the conversation context; default ${ASK_LIMITS.contextTokens}`,
    )
    .option('--time-limit-ms <ms>', `time limit for the whole conversation; default ${TIME_LIMIT_MS_DEFAULT}`)
    .option('--backend <backend>', 'scripted:FILE replays a scenario instead of calling a model')
    .option('--json', 'print the answer with all calls, tokens and cost as JSON')
    .action(async (question: string | undefined, flags: AskFlags) => {
      cli.setExitCode(await runAsk(cli, question, flags));
    });
}

async function runAsk(cli: CliContext, argument: string | undefined, flags: AskFlags): Promise<ExitCode> {
  const { terminal, registry, runs, createPooledExecutor, interruption } = cli;
  const { resume, json } = flags;
  const question = argument === STANDARD_INPUT ? await readText(argument, terminal.stdin.chunks) : argument;
  if ((question ?? '').trim() === '' && resume === undefined) failOnQuestion();
  const limits = {
    turns: parseLimit(flags.maxTurns, '--max-turns', ASK_LIMITS.turns),
    contextTokens: parseLimit(flags.contextTokens, '--context-tokens', ASK_LIMITS.contextTokens),
  };
  const answers = parseResponseFormat(flags.answers ?? ASK_FORMAT);
  const timeLimitMs = parseLimit(flags.timeLimitMs, '--time-limit-ms', TIME_LIMIT_MS_DEFAULT);
  const fileRoots = flags.files?.map((folder) => existingFolder(folder));
  const runFolder = flags.run === undefined ? undefined : existingFolder(flags.run, '--run');
  if (flags.transcript !== undefined) prepareTranscript(flags.transcript);
  const history = resume === undefined ? [] : reopenTranscript(resume);
  const backend = await createBackend(cli, flags);
  const path = flags.transcript ?? resume ?? (await newTranscript(cli));
  const transcript = transcriptWriter(path);
  const sourcesFile = flags.sources ?? (terminal.environment.QUORATE_SOURCES || undefined);
  if (sourcesFile !== undefined) await prepareSources(sourcesFile, cli.stateDirectory);
  const pool = createPooledExecutor(fileRoots, runFolder, sourcesFile);
  const executor = withDefaultFormat(answers, withSettingsAdvice({ advice: ADVICE }, pool));
  const view = createAskView(terminal);
  const served = runFolder === undefined ? withoutPrograms(registry, ENABLE_TESTS) : registry;
  const outcome = await ask(question, {
    backend,
    system: runFolder === undefined ? `${restrictPersona(AGENT_TEXT, served)}\n\n${ENABLE_TESTS}` : AGENT_TEXT,
    tools: registryTools(sourcesFile === undefined ? served : withSources(served), executor),
    unserved: served.unserved,
    runs,
    limits,
    history,
    signal: AbortSignal.any([interruption(), AbortSignal.timeout(timeLimitMs)]),
    record: transcript.record,
    watch: view.show,
    nowMs: terminal.nowMs,
  });
  await executor.close();
  view.end();
  writeAnswer(cli, outcome, backend, json === true);
  const ending = describeEnding(outcome, limits);
  if (ending !== undefined) terminal.err.write(`${withoutControls(ending)}\n`);
  terminal.err.write(`${describeUsage(outcome, backend.name)}\n${transcript.closingLine()}\n`);
  return exitCodeOf(outcome);
}

async function createBackend({ terminal }: CliContext, flags: AskFlags): Promise<ModelBackend> {
  if (flags.backend?.startsWith(SCRIPTED) === true) {
    const path = flags.backend.slice(SCRIPTED.length);
    const { createScriptedBackend } = await import('../../agent/scripted-backend.ts');
    return createScriptedBackend(await readText(path, terminal.stdin.chunks), path);
  }
  if (flags.backend !== undefined) failOnBackend(flags.backend);
  return createModelBackend(terminal, flags);
}

async function newTranscript({ stateDirectory }: CliContext): Promise<string> {
  const directory = join(stateDirectory, 'conversations');
  // If this fails, the first write fails too and reports the error.
  await createDirectory(directory).catch(() => {});
  return join(directory, `${new Date().toISOString().replaceAll(/[:.]/g, '-')}.jsonl`);
}

interface TranscriptWriter {
  readonly record: (entry: Entry) => void;
  /** Returns the command that resumes the conversation, or the reason why it cannot be resumed. */
  readonly closingLine: () => string;
}

/**
 * A write error does not abort the conversation, which has already cost money. Writing stops, so that the file has no
 * gaps.
 */
function transcriptWriter(path: string): TranscriptWriter {
  let reason: string | undefined;
  return {
    record: (entry) => {
      try {
        if (reason === undefined) writeEntry(path, entry);
      } catch (error) {
        reason = writeErrorReason(error);
      }
    },
    closingLine: () =>
      reason === undefined
        ? `To continue: quorate ask --resume ${shellQuote(path)}`
        : `Warning: the transcript ${path} could not be written because ${reason}. Choose another file with --transcript.`,
  };
}

function writeAnswer({ terminal }: CliContext, outcome: AskResult, { name }: ModelBackend, json: boolean): void {
  const text = outcome.answer === undefined ? outcome.prose : String(outcome.answer.answer);
  if (json) {
    terminal.out.write(`${JSON.stringify({ backend: name, ...outcome })}\n`);
  } else if (text !== undefined) {
    const label = name.startsWith(SCRIPTED) ? `[${name}; no model was called]\n\n` : '';
    terminal.out.write(`${label}${withoutControls(text).trimEnd()}\n`);
  }
}

function exitCodeOf({ ending, failure }: AskResult): ExitCode {
  if (ending === 'answered') return EXIT.done;
  return ending === 'failed' && failure !== undefined ? exitCodeOfFailure(failure) : EXIT.unknown;
}

function parseLimit(text: string | undefined, path: string, defaultValue: number): number {
  const count = text === undefined ? defaultValue : Number(text);
  if (Number.isSafeInteger(count) && count > 0) return count;
  return fail('input/invalid', {
    message: 'the limit is not a positive integer',
    path,
    received: JSON.stringify(text),
    expected: 'an integer of at least 1',
    nextStep: `The default is ${path} ${defaultValue}.`,
  });
}

function failOnBackend(received: string): never {
  return fail('input/invalid', {
    message: 'there is no such backend',
    path: '--backend',
    received: JSON.stringify(received),
    expected: `${SCRIPTED}FILE, or no --backend to ask a model`,
    nextStep: `For example: --backend ${SCRIPTED}examples/inputs/ask-quorum.yaml`,
  });
}

function failOnQuestion(): never {
  return fail('input/missing', {
    message: 'the question is missing',
    path: 'question',
    expected: 'a question in quotes, or - for standard input',
    nextStep: 'quorate ask "Do 4 Raft nodes survive 2 failures?"',
  });
}

/**
 * `quorate ask`: puts a question to a model that has the tools. Progress goes to standard error, the answer to standard
 * output, and every step into a transcript, from which the conversation can be resumed.
 */
import { join } from 'node:path';
import type { Command } from 'commander';
import { fail } from '../../../kernel/failure.ts';
import { answeringIn, RESPONSE_FORMATS } from '../../../runtime/runs/answer-format.ts';
import { createDirectory } from '../../../runtime/runs/create-directory.ts';
import { writeErrorReason } from '../../../runtime/runs/write-failure.ts';
import { registryTools } from '../../agent/agent-tools.ts';
import { ASK_LIMITS, type Asked, ask } from '../../agent/ask.ts';
import type { ModelBackend } from '../../agent/backend.ts';
import type { Entry } from '../../agent/conversation.ts';
import { AGENT_TEXT } from '../../agent/persona.generated.ts';
import { reopenTranscript, writeEntry } from '../../agent/transcript.ts';
import type { CommandLine, Session } from '../context.ts';
import { EXIT, type ExitCode, exitCodeOfFailure } from '../exit-code.ts';
import { addCommand } from '../help.ts';
import { readText, STANDARD_INPUT } from '../input/read-input.ts';
import { withoutControls } from '../render/wrap.ts';
import { createAskView, endingText, reportText } from './ask-view.ts';
import { createModelBackend, EFFORT_HELP, MODEL_HELP, type ModelFlags } from './model-backend.ts';
import { answerFormat } from './serve-options.ts';

interface AskFlags extends ModelFlags {
  readonly answers?: string;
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

export function addAskCommand(program: Command, commandLine: Session): void {
  addCommand(program, 'ask', {
    summary: 'ask a model that has these tools',
    description:
      'Asks a model that has the tools. If it proposes a design, the tools review the design before you see the answer. ' +
      'Needs ANTHROPIC_API_KEY; `quorate solve` works without a model.\n\n' +
      'Exit codes: 0 answered, 2 bad input, or the API rejected the request or stayed unavailable, 3 the model gave no answer; ' +
      '--resume continues from the transcript.',
    examples: [
      ['quorate ask "Do 4 Raft nodes survive 2 failures?"', 'a question'],
      [
        'quorate ask "Why did the cluster in logs/ lose its leader?"',
        'the tools may read files below the working directory',
      ],
      ['quorate ask --resume FILE "And with 7 nodes?"', 'a follow-up question'],
      ['quorate ask --backend scripted:docs/examples/ask-quorum.yaml "Is it enough?"', 'without a key or a model'],
    ],
  })
    .argument('[question]', 'the question, or - for standard input')
    .option('-m, --model <name>', MODEL_HELP)
    .option('--effort <level>', EFFORT_HELP)
    .option(
      '--answers <form>',
      `length of the tools' answers to the model: ${RESPONSE_FORMATS.join(', ')}; default brief`,
    )
    .option('--resume <file>', 'resume the conversation in a transcript')
    .option('--transcript <file>', 'where to write the transcript; default a new file in the state directory')
    .option('--max-turns <count>', `how many turns the model may take; default ${ASK_LIMITS.turns}`)
    .option(
      '--context-tokens <count>',
      `how much of the conversation to send the model; default ${ASK_LIMITS.contextTokens}`,
    )
    .option('--time-limit-ms <ms>', `time for the whole conversation; default ${TIME_LIMIT_MS_DEFAULT}`)
    .option('--backend <backend>', 'scripted:FILE plays a scenario instead of asking a model')
    .option('--json', 'print the answer with all calls, tokens and cost as JSON')
    .action(async (question: string | undefined, flags: AskFlags) => {
      commandLine.setExitCode(await runAsk(commandLine, question, flags));
    });
}

async function runAsk(commandLine: CommandLine, asked: string | undefined, flags: AskFlags): Promise<ExitCode> {
  const { terminal, registry, runs, createPooledExecutor, interruption } = commandLine;
  const { resume, json } = flags;
  const question = asked === STANDARD_INPUT ? await readText(asked, terminal.stdin.chunks) : asked;
  if ((question ?? '').trim() === '' && resume === undefined) failOnQuestion();
  const limits = {
    turns: countOf(flags.maxTurns, '--max-turns', ASK_LIMITS.turns),
    contextTokens: countOf(flags.contextTokens, '--context-tokens', ASK_LIMITS.contextTokens),
  };
  const answers = answerFormat(flags.answers ?? 'brief');
  const timeLimitMs = countOf(flags.timeLimitMs, '--time-limit-ms', TIME_LIMIT_MS_DEFAULT);
  const history = resume === undefined ? [] : reopenTranscript(resume);
  const backend = await createBackend(commandLine, flags);
  const path = flags.transcript ?? resume ?? (await newTranscript(commandLine));
  const transcript = transcriptWriter(path);
  const executor = answeringIn(answers, createPooledExecutor());
  const view = createAskView(terminal);
  const outcome = await ask(question, {
    backend,
    system: AGENT_TEXT,
    tools: registryTools(registry, executor),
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
  writeAnswer(commandLine, outcome, backend, json === true);
  const ending = endingText(outcome, limits);
  if (ending !== undefined) terminal.err.write(`${withoutControls(ending)}\n`);
  terminal.err.write(`${reportText(outcome, backend.name)}\n${transcript.closingLine()}\n`);
  return exitCodeOf(outcome);
}

async function createBackend({ terminal }: CommandLine, flags: AskFlags): Promise<ModelBackend> {
  if (flags.backend?.startsWith(SCRIPTED) === true) {
    const path = flags.backend.slice(SCRIPTED.length);
    const { createScriptedBackend } = await import('../../agent/scripted-backend.ts');
    return createScriptedBackend(await readText(path, terminal.stdin.chunks), path);
  }
  if (flags.backend !== undefined) failOnBackend(flags.backend);
  return createModelBackend(terminal, flags);
}

async function newTranscript({ stateDirectory }: CommandLine): Promise<string> {
  const directory = join(stateDirectory, 'conversations');
  // If this fails, so does the first write, which reports it.
  await createDirectory(directory).catch(() => {});
  return join(directory, `${new Date().toISOString().replaceAll(/[:.]/g, '-')}.jsonl`);
}

interface TranscriptWriter {
  readonly record: (entry: Entry) => void;
  /** Says how to resume the conversation, or why that is not possible. */
  readonly closingLine: () => string;
}

/** A write error does not end the conversation, which has been paid for. Writing stops, so that the file has no gap. */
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
        ? `To continue: quorate ask --resume ${path}`
        : `Warning: the transcript ${path} could not be written because ${reason}. Choose another file with --transcript.`,
  };
}

function writeAnswer({ terminal }: CommandLine, outcome: Asked, { name }: ModelBackend, json: boolean): void {
  if (json) {
    terminal.out.write(`${JSON.stringify({ backend: name, ...outcome })}\n`);
  } else if (outcome.answer !== undefined) {
    const label = name.startsWith(SCRIPTED) ? `[${name}; no model was asked]\n\n` : '';
    terminal.out.write(`${label}${withoutControls(String(outcome.answer.answer)).trimEnd()}\n`);
  }
}

function exitCodeOf({ ending, failure }: Asked): ExitCode {
  if (ending === 'answered') return EXIT.done;
  return ending === 'failed' && failure !== undefined ? exitCodeOfFailure(failure) : EXIT.unknown;
}

function countOf(text: string | undefined, path: string, unlessGiven: number): number {
  const count = text === undefined ? unlessGiven : Number(text);
  if (Number.isSafeInteger(count) && count > 0) return count;
  return fail('input/invalid', {
    message: 'the limit is not a whole number',
    path,
    received: JSON.stringify(text),
    expected: 'a whole number, 1 or more',
    nextStep: `The default is ${path} ${unlessGiven}.`,
  });
}

function failOnBackend(received: string): never {
  return fail('input/invalid', {
    message: 'there is no such backend',
    path: '--backend',
    received: JSON.stringify(received),
    expected: `${SCRIPTED}FILE, or no --backend to ask a model`,
    nextStep: `For example: --backend ${SCRIPTED}docs/examples/ask-quorum.yaml`,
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

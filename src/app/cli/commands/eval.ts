/**
 * `quorate eval`: asks questions with known answers, either the tools alone or a model with more or less help. Also
 * compares results, and generates new questions.
 */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Command } from 'commander';
import { defined } from '../../../kernel/defined.ts';
import { fail } from '../../../kernel/failure.ts';
import { writing } from '../../../runtime/runs/write-failure.ts';
import type { ModelBackend } from '../../agent/backend.ts';
import { AGENT_TEXT } from '../../agent/persona.generated.ts';
import type { Arm } from '../../evals/arms/arm.ts';
import { callsInTurn } from '../../evals/arms/calls-in-turn.ts';
import { ARM_NAMES, type ArmServices, createArm, MODEL_ALONE, OFFLINE } from '../../evals/arms/catalogue.ts';
import { readCases } from '../../evals/cases/read-cases.ts';
import { createJudge, type Judge } from '../../evals/grading/judge.ts';
import { renderHtmlReport } from '../../evals/reports/html-report.ts';
import { renderJunitReport } from '../../evals/reports/junit-report.ts';
import { openResultStore } from '../../evals/result-store.ts';
import { type EvalOutcome, runEvals } from '../../evals/run-evals.ts';
import type { CommandLine, Session } from '../context.ts';
import type { ExitCode } from '../exit-code.ts';
import { addCommand } from '../help.ts';
import { repeatable } from '../input/repeatable.ts';
import { shippedPath } from '../input/shipped-path.ts';
import { createProgressBar } from '../progress-bar.ts';
import { renderEvalOutcome } from '../render/eval-outcome.ts';
import { pageFor } from '../render/page.ts';
import { withoutControls } from '../render/wrap.ts';
import { writeText } from './answer-files.ts';
import { addCompareCommand } from './eval-compare.ts';
import { addExportCommand, addGradeCommand } from './eval-exchange.ts';
import { exitCodeOfOutcome } from './eval-exit-code.ts';
import { addGenerateCommand, addListCommand, CASES } from './eval-questions.ts';
import { createModelBackend, EFFORT_HELP, MODEL_HELP, type ModelFlags, requirePrice } from './model-backend.ts';
import { wholeNumber } from './whole-number.ts';

const CONCURRENCY_MAX = 64;
const REPEATS_MAX = 100;
/** The least number of threads. */
const CALLS_AT_ONCE = 2;
/** For one call; generous, because nobody is waiting. */
const LARGE_TIME_LIMIT_MS = 600_000;
/** For one question to a model. */
const QUESTION_MS_MAX = 15 * 60 * 1000;
/** A batch expires after a day, and a rejected answer takes another one. */
const BATCHED_QUESTION_MS_MAX = 3 * 24 * 60 * 60 * 1000;

interface EvalFlags extends ModelFlags {
  readonly arm: readonly string[];
  readonly cases: string;
  readonly large?: true;
  readonly repeats: string;
  readonly concurrency: string;
  readonly spendUsd: string;
  readonly batch?: true;
  readonly judge?: string;
  readonly results?: string;
  readonly html?: string;
  readonly junit?: string;
  readonly json?: true;
}

export function addEvalCommand(program: Command, commandLine: Session): void {
  const command = addCommand(program, 'eval', {
    summary: 'measure answers to questions with known answers',
    description:
      'Puts questions with known answers to one or more arms, and grades the answers mechanically. The arm `offline` is the ' +
      'tools on their own; it costs nothing and says which questions it does not cover. `quorate eval run --help` lists the ' +
      'options.\n\n' +
      'Exit codes: 0 every answer is right, 1 an answer is wrong, 2 bad input, 3 not everything was asked or checked, 70 internal error.',
  });
  addRunCommand(command, commandLine);
  addCompareCommand(command, commandLine);
  addGenerateCommand(command, commandLine);
  addListCommand(command, commandLine);
  addExportCommand(command, commandLine);
  addGradeCommand(command, commandLine);
}

function addRunCommand(command: Command, commandLine: Session): void {
  addCommand(command, 'run', {
    isDefault: true,
    summary: 'ask and grade; the default of `quorate eval`',
    examples: [
      ['quorate eval', 'all questions, answered by the tools alone'],
      ['quorate eval quorum histories --html report.html', 'two topics, with a report'],
      ['quorate eval headline -a model+code -a model+tools --spend-usd 20 --results all.jsonl', 'do the tools help?'],
      ['quorate eval run --large --results large.jsonl', 'slow questions too; run it again to resume'],
    ],
  })
    .argument('[name...]', 'topics, ids of cases, or headline; default all')
    .option('-a, --arm <name>', `who answers: ${ARM_NAMES.join(', ')}; repeatable; default ${OFFLINE}`, repeatable, [])
    .option('-m, --model <name>', `for arms with a model: ${MODEL_HELP}`)
    .option('--effort <level>', EFFORT_HELP)
    .option('--cases <folder>', 'YAML files of cases', CASES)
    .option('--large', 'include slow questions, and generated ones at their large size')
    .option('--repeats <count>', 'how often arms with a model answer each question', '1')
    .option('--concurrency <count>', 'questions at a time', '1')
    .option('--spend-usd <amount>', 'spending limit for all models together; 0 sends nothing', '0')
    .option('--price-usd <in/out>', 'dollars per million tokens, for models whose price is not known, e.g. 10/50')
    .option('--batch', `let the arm ${MODEL_ALONE} answer in batches: half the price, but up to a day`)
    .option('--judge <model>', 'let this model grade answers in prose, instead of looking for phrases')
    .option('--results <file>', 'store results there, and skip questions that it already answers')
    .option('--html <file>', 'write a page with every question and answer')
    .option('--junit <file>', 'write results for a CI server')
    .option('--json', 'print each result as JSON, one a line')
    .action(async (names: string[], flags: EvalFlags) => commandLine.setExitCode(await run(commandLine, names, flags)));
}

async function run(commandLine: CommandLine, names: readonly string[], flags: EvalFlags): Promise<ExitCode> {
  const { terminal } = commandLine;
  const limits = {
    repeats: wholeNumber('--repeats', flags.repeats, { max: REPEATS_MAX }),
    concurrency: wholeNumber('--concurrency', flags.concurrency, { max: CONCURRENCY_MAX }),
    spendUsdMax: amount(flags.spendUsd),
  };
  const cases = readCases(shippedPath(flags.cases), { names, large: flags.large === true });
  const directory = writing(tmpdir(), () => mkdtempSync(join(tmpdir(), 'quorate-eval-')));
  const bar = createProgressBar(terminal);
  const services = createServices(commandLine, directory, flags, bar.clear);
  const isLarge = flags.large === true;
  let outcome: EvalOutcome;
  try {
    const arms = await createArms(services, flags);
    outcome = await runEvals({
      cases,
      arms,
      directory,
      ...limits,
      nowMs: terminal.nowMs,
      // A batch has room for all questions; the spending limit still applies.
      concurrency: flags.batch === true ? cases.length * limits.repeats : limits.concurrency,
      // Large calls keep this thread busy, so it could not react to an interrupt, which therefore ends the process as
      // if nobody listened.
      signal: isLarge && !arms.some(({ isPaid }) => isPaid) ? new AbortController().signal : commandLine.interruption(),
      judge: flags.judge === undefined ? undefined : await createNamedJudge(flags.judge, services),
      store: openResultStore(flags.results),
      watch: ({ arm, case: id }, done, total) => bar.report?.(done, total, `${arm}: ${id}`),
    });
  } finally {
    bar.clear();
    await services.close();
    rmSync(directory, { recursive: true, force: true });
  }
  if (flags.html !== undefined) await writeText(flags.html, renderHtmlReport(outcome.results, cases), terminal);
  if (flags.junit !== undefined) await writeText(flags.junit, renderJunitReport(outcome.results), terminal);
  const text =
    flags.json === true
      ? outcome.results.map((result) => `${JSON.stringify(result)}\n`).join('')
      : renderEvalOutcome(outcome, pageFor(terminal.out, terminal.environment));
  terminal.out.write(text);
  return exitCodeOfOutcome(outcome);
}

interface EvalServices extends ArmServices {
  readonly createJudgeBackend: (model: string) => Promise<ModelBackend>;
  readonly close: () => Promise<void>;
}

function createServices(
  { terminal, registry, runs, version, createExecutor, createPooledExecutor }: CommandLine,
  directory: string,
  flags: EvalFlags,
  clearBar: () => void,
): EvalServices {
  let lastRemark = '';
  const onRemark = (text: string): void => {
    // Many questions may wait for the same thing.
    if (text === lastRemark) return;
    lastRemark = text;
    clearBar();
    terminal.err.write(`${withoutControls(text)}\n`);
  };
  // Questions can bring programs along.
  const pool = createPooledExecutor([directory], directory);
  const executor = callsInTurn(pool, CALLS_AT_ONCE);
  const isBatched = flags.batch === true;
  const isLarge = flags.large === true;
  const patient = callsInTurn(createExecutor([directory], LARGE_TIME_LIMIT_MS), CALLS_AT_ONCE);
  // Programs start slowly on a busy machine, which is no reason to give up.
  const startsPrograms = (name: string): boolean =>
    registry.tools.some((tool) => tool.name === name && tool.startsPrograms === true);
  const createPricedBackend = async (model: ModelFlags, batchLedger?: string): Promise<ModelBackend> => {
    const backend = await createModelBackend(terminal, model, batchLedger);
    if (Number(flags.spendUsd) > 0) requirePrice(backend);
    return backend;
  };
  return {
    registry,
    runs,
    version,
    onRemark,
    executor,
    persona: AGENT_TEXT,
    offlineExecutor: {
      call: (tool, ...rest) => (isLarge || startsPrograms(tool) ? patient : executor).call(tool, ...rest),
      close: () => patient.close(),
    },
    createBackend: () => createPricedBackend(flags, isBatched ? `${flags.results}.batches` : undefined),
    createJudgeBackend: (model) => createPricedBackend({ ...defined({ priceUsd: flags.priceUsd }), model }),
    timeLimitMs: isBatched ? BATCHED_QUESTION_MS_MAX : QUESTION_MS_MAX,
    close: async () => void (await Promise.all([pool.close(), patient.close()])),
  };
}

async function createArms(services: EvalServices, { arm, batch, results }: EvalFlags): Promise<Arm[]> {
  const names = arm.length === 0 ? [OFFLINE] : [...new Set(arm)];
  if (batch === true && (results === undefined || names.some((name) => name !== MODEL_ALONE))) failOnBatch();
  return Promise.all(names.map((name) => createArm(name, services)));
}

function failOnBatch(): never {
  return fail('input/invalid', {
    message: 'batches work only for questions that take one turn, and need a file for the answers you paid for',
    path: '--batch',
    expected: `--arm ${MODEL_ALONE} and --results FILE`,
    nextStep: `quorate eval --arm ${MODEL_ALONE} --batch --spend-usd 5 --results model.jsonl`,
  });
}

async function createNamedJudge(model: string, services: EvalServices): Promise<Judge> {
  const { runs, registry, createJudgeBackend } = services;
  const toolNames = registry.tools.map(({ name }) => name);
  return createJudge({ runs, toolNames, backend: await createJudgeBackend(model) });
}

function amount(text: string): number {
  const usd = Number(text);
  if (text.trim() !== '' && usd >= 0) return usd;
  return fail('input/invalid', {
    message: 'this is not an amount of money',
    path: '--spend-usd',
    received: JSON.stringify(text),
    expected: 'dollars, 0 or more',
    nextStep: 'For example: --spend-usd 5, or 0 to send nothing.',
  });
}

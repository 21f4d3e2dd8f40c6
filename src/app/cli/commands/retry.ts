/** `quorate retry`: checks a retry policy and writes its configuration, with the tool `generate_retry_config`. */
import { statSync } from 'node:fs';
import { type Command, Option } from 'commander';
import { fail } from '../../../kernel/failure.ts';
import { inputSchemaOf } from '../../../runtime/registry/json-schema.ts';
import type { CommandContext } from '../context.ts';
import type { ExitCode } from '../exit-code.ts';
import { addCommand, DETAILED, type Examples } from '../help.ts';
import { applyAssignments } from '../input/assignments.ts';
import { type FieldFlags, fieldAssignments } from '../input/field-flags.ts';
import { isAssignment, plainOperands } from '../input/operands.ts';
import { repeatable } from '../input/repeatable.ts';
import { printRetryResult } from '../screens/print-retry.ts';
import { createOutFolder, writeToFolder } from './out-folder.ts';
import { writeOutputFiles } from './output-files.ts';
import { pictureFiles, requestFiles } from './picture-files.ts';
import { runCall } from './run-call.ts';

const FIELDS = {
  target: 'targets',
  idempotent: 'idempotent',
  retryOn: 'retry_on',
  maxAttempts: 'max_attempts',
  initialDelayMs: 'initial_delay_ms',
  maxDelayMs: 'max_delay_ms',
  multiplier: 'multiplier',
  jitterMode: 'jitter_mode',
  attemptTimeoutMs: 'attempt_timeout_ms',
  deadlineMs: 'deadline_ms',
  outageMs: 'outage_ms',
  retryBudget: 'retry_budget',
  layers: 'layers',
  failureRate: 'failure_rate',
} as const;

interface RetryFlags extends FieldFlags<typeof FIELDS> {
  readonly target: readonly string[];
  readonly layer: readonly string[];
  readonly retries?: string;
  readonly out?: string;
  readonly html?: string;
  readonly svg?: string;
  readonly json?: true;
}

const EXAMPLES: Examples = [
  ['quorate retry "POST /payouts" --target istio', 'print a configuration; add > retry.yaml to save it'],
  [
    'quorate retry "GET /stock" --target grpc,envoy --deadline-ms 10s --retry-budget 0.1 --out settings',
    'write settings/grpc.json and settings/envoy.yaml',
  ],
  ['quorate retry "GET /stock" --max-attempts 3 --layers 3,3', 'check a policy behind two other layers that retry'],
  ['quorate retry "GET /stock" --target got --outage-ms 30s', 'keep retrying through a failover of 30 s'],
  [
    'quorate retry "GET /stock" --outage-ms 10s --layer "got max_attempts=3" --layer "envoy max_attempts=3"',
    'check a client and its proxy as one chain',
  ],
  ["quorate retry --target '?'", 'list the targets'],
];

export function addRetryCommand(program: Command, cli: CommandContext): void {
  addCommand(program, 'retry', {
    calls: { tool: 'generate_retry_config', argument: 'operation', fields: FIELDS },
    summary: 'check a retry policy, and write it for a library or proxy',
    description:
      'Checks a retry policy with exponential backoff for duplicates and overload, and writes its configuration. ' +
      'With one target, standard output has only the configuration, and the report goes to standard error. ' +
      'If your values admit no safe settings, there is no configuration, and the report says which value to change. ' +
      'A duration may have a unit, as in 2s. `quorate tools generate_retry_config` lists the other input fields.\n\n' +
      'Exit codes: 0 done, 1 the settings do harm or none are returned, 2 bad input, 3 unknown, 70 internal error.',
    examples: EXAMPLES,
  })
    .argument('[operation]', 'the request or method to retry, e.g. "POST /payouts" or shop.Payments/Charge')
    .argument('[key=value...]', 'other input fields, e.g. hedge_after_ms=50 latency_ms=20,200')
    .option('-t, --target <name,...>', 'client library or proxy, e.g. grpc, envoy, istio, tenacity', repeatable, [])
    .option('--idempotent', 'the operation is safe to repeat, or has an idempotency key')
    .option('--no-idempotent', 'the operation is not safe to repeat; the default for POST and PATCH')
    .option('--retry-on <error,...>', 'errors to retry, e.g. connect_failure,timeout or 5xx', repeatable, [])
    .option('-n, --max-attempts <count>', 'attempts, including the first')
    .addOption(
      new Option('--retries <count>', 'or the maximum number of retries, which is one less').conflicts('maxAttempts'),
    )
    .option('--initial-delay-ms <ms>', 'base delay of the backoff: the wait before the first retry')
    .option('--max-delay-ms <ms>', 'cap of the backoff: the longest wait')
    .option('--multiplier <factor>', 'growth of the backoff from one wait to the next')
    .option('--jitter-mode <mode>', 'none, proportional, full, equal or decorrelated')
    .option('--attempt-timeout-ms <ms>', 'timeout of each attempt')
    .option('--deadline-ms <ms>', 'total time for all attempts and waits')
    .option('--outage-ms <ms>', 'size the retries so that a call outlasts an outage of this length')
    .option('--retry-budget <ratio>', 'retries per success, e.g. 0.1')
    .option('--layers <attempts,...>', 'attempts of each other layer that retries, e.g. 3,3', repeatable, [])
    .addOption(
      new Option('--layer <fields>', 'or one policy of the whole chain, the caller first, e.g. "envoy max_attempts=3"')
        .argParser(repeatable)
        .default([])
        .conflicts('layers'),
    )
    .option('--failure-rate <p>', 'probability that an attempt fails, e.g. 0.05')
    .option('-o, --out <folder>', 'write the configuration of each target to a file in this folder')
    .option('--html <file>', 'write the charts of load and recovery as an HTML page')
    .option('--svg <file>', 'write only the charts, as one SVG')
    .option('--detailed', DETAILED)
    .option('--json', 'print the result as JSON, as an agent receives it')
    .action(async (_operation: unknown, _others: unknown, flags: RetryFlags, { args }: Command) => {
      cli.setExitCode(await generate(cli, args, flags));
    });
}

async function generate(cli: CommandContext, operands: readonly string[], flags: RetryFlags): Promise<ExitCode> {
  const { out } = flags;
  const tool = cli.registry.find('generate_retry_config');
  const { RETRY_TARGETS } = await import('../../../engines/retry/targets/catalog.ts');
  const words = plainOperands(operands);
  // In `quorate retry envoy`, the operand names no operation.
  const targets = words.filter((word) => RETRY_TARGETS.some(({ name }) => name === word));
  const operation = words.filter((word) => !targets.includes(word));
  const [name = ''] = operation;
  // The tool knows a file only by its extension.
  if (operation.length === 1 && isFile(name))
    (await import('../../../../tools/generate-retry-config/ambiguous-operation.ts')).failOnFileName(name);
  const assignments = [
    ...operationAssignment(operation),
    ...fieldAssignments(FIELDS, {
      ...flags,
      maxAttempts: flags.maxAttempts ?? attemptsOf(flags.retries),
      target: [...targets, ...flags.target],
    }),
    ...flags.layer.flatMap(layerAssignments),
    ...operands.filter(isAssignment),
  ];
  const files = pictureFiles(tool, flags);
  const input = requestFiles(applyAssignments({}, assignments, inputSchemaOf(tool)), files);
  if (out !== undefined) await createOutFolder(out);
  return runCall(cli, tool, input, {
    json: flags.json === true,
    print: printRetryResult,
    postProcess: async (result) => {
      const rest = await writeOutputFiles(result, files, cli);
      return out === undefined ? rest : writeToFolder(out, rest, cli);
    },
  });
}

/** A word without `=` is the target. A duration may have a unit. */
function layerAssignments(fields: string, index: number): string[] {
  return fields
    .trim()
    .split(/\s+/)
    .flatMap((word) => {
      const [, field = 'target', value = word] = /^([^=]+)=(.*)$/.exec(word) ?? [];
      return fieldAssignments({ value: `layers[${index}].${field}` }, { value });
    });
}

function isFile(path: string): boolean {
  try {
    return statSync(path).isFile();
  } catch {
    return false;
  }
}

function attemptsOf(retries: string | undefined): string | undefined {
  if (retries === undefined) return undefined;
  if (/^\d+$/.test(retries)) return String(Number(retries) + 1);
  return fail('input/invalid', {
    message: 'the number of retries is not valid',
    path: '--retries',
    received: JSON.stringify(retries),
    expected: 'an integer of at least 0',
    nextStep: 'For example: quorate retry "GET /stock" --retries 2',
  });
}

/** A method and its path need no quotes. Any other second word, as in `--idempotent false`, is a mistake. */
function operationAssignment(words: readonly string[]): string[] {
  if (words.length === 0) return [];
  if (words.length === 1 || (words.length === 2 && words[1]?.startsWith('/'))) return [`operation=${words.join(' ')}`];
  return fail('input/conflict', {
    message: 'there is more than one operation',
    received: words.map((word) => JSON.stringify(word)).join(' and '),
    expected: 'one operation, in quotes if it has spaces',
    nextStep: 'For example: quorate retry "POST /payouts" --target istio',
  });
}

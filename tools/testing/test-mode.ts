/**
 * The record of a test mode, and the refusals that follow from it. The command line loads the records for its help, so
 * they import no driver or schema.
 */
import { fail } from '../../src/kernel/failure.ts';
import { formatList } from '../../src/kernel/format.ts';
import type { TestRequest } from './schema.ts';

export type Argument = keyof TestRequest;

export interface TestMode {
  /** The systems under test, as the headings of the help name them. */
  readonly subject: string;
  /** Whether the top-level mapping of a test file belongs to this mode. */
  readonly describes?: (document: object) => boolean;
  /** The arguments that can have an effect. Any other is refused, or named in the summary. */
  readonly arguments: readonly Argument[];
  /** Why an argument of this mode has no effect in another mode. */
  readonly whyUnused: string;
  readonly refusal?: Refusal;
}

interface Refusal {
  /** The subject of the error message. */
  readonly test: string;
  /** Default: all arguments of other modes. */
  readonly arguments?: readonly Argument[];
  /** The unsupported values of the mode's own arguments. */
  readonly values: (request: TestRequest) => readonly string[];
  readonly expected: readonly Argument[];
  readonly nextStep: string;
}

export const COMMON_ARGUMENTS: readonly Argument[] = [
  'file',
  'mode',
  'faults',
  'seconds',
  'replay',
  'include',
  'response_format',
];

/** The arguments of every mode in which clients run a workload against a cluster. */
export const CLUSTER_ARGUMENTS: readonly Argument[] = [
  ...COMMON_ARGUMENTS,
  'scenario',
  'runs',
  'seed',
  'shrink',
  'workload',
  'consistency',
  'nodes',
  'first_node',
  'clients',
  'rate',
  'latency_ms',
  'latency_distribution',
  'topology',
  'clock_speed',
  'expect_failover',
  'expect_traffic',
  'availability',
  'keys',
  'transaction_length_max',
  'writes_per_key_max',
];

export function hasArgument(mode: TestMode, name: string): boolean {
  return mode.arguments.some((each) => each === name);
}

export function rejectArguments(mode: TestMode, request: TestRequest, provided: readonly string[]): void {
  const { refusal } = mode;
  if (refusal === undefined) return;
  const refused = [
    ...provided.filter((name) => refusal.arguments?.some((each) => each === name) ?? !hasArgument(mode, name)),
    ...(request.mode === 'simulated' ? ['mode simulated'] : []),
    ...refusal.values(request),
  ];
  if (refused.length === 0) return;
  fail('input/conflict', {
    message: `${refusal.test} does not support ${formatList(refused, 'or')}`,
    received: refused.join(', '),
    expected: formatList(refusal.expected, 'or'),
    nextStep: refusal.nextStep,
  });
}

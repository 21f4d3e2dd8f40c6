/**
 * What a trial found out about the program.
 */

import { canonicalJson } from '../../../kernel/canonical-json.ts';
import { listed } from '../../../kernel/format.ts';
import type { TrialOperation } from '../clients.ts';
import type { TrialPlan } from '../test-plan.ts';
import type { TrialRecord } from '../test-record.ts';

export const FINDING_KINDS = [
  'acknowledged-by-few',
  'answered-alone',
  'history-violated',
  'lost',
  'wrong-sum',
  'commit-forgotten',
  'reads-nothing',
  'duplicate-id',
  'wrong-answer',
  'no-progress',
  'unavailable',
  'answers-late',
  'node-ended',
  'not-ready',
  'not-json',
  'unknown-receiver',
  'client-ended',
  'client-repeats-writes',
  'client-denies-writes',
] as const;

/** Who has to change. */
export type Blamed = 'program' | 'client' | 'surroundings';

/** What a program that gets no processor does as well. */
const KINDS_OF_SLOW: ReadonlySet<string> = new Set(['no-progress', 'unavailable', 'answers-late']);
const LATENESS_MS_MAX = 250;

export function blamedFor({ kind }: Pick<Finding, 'kind'>, { latenessMs = 0, clockSpeed = 1 }: TrialRecord): Blamed {
  if (kind.startsWith('client-')) return 'client';
  // It may hang, or start slowly where many start at once.
  if (kind === 'not-ready') return 'surroundings';
  const isUncertain = latenessMs > LATENESS_MS_MAX || clockSpeed !== 1;
  return KINDS_OF_SLOW.has(kind) && isUncertain ? 'surroundings' : 'program';
}

export interface Finding {
  readonly kind: (typeof FINDING_KINDS)[number];
  readonly atMs: number;
  /** One clause that begins in lower case, unless with a name. */
  readonly text: string;
  readonly operation?: TrialOperation | undefined;
  /** Numbers of the nodes that it is about. */
  readonly nodes: readonly number[];
  /** How many more there are of this kind. */
  readonly others: number;
}

export interface Trial {
  readonly plan: TrialPlan;
  readonly record: TrialRecord;
}

export function namesOf({ plan }: Pick<Trial, 'plan'>, nodes: readonly number[]): string {
  const names = nodes.map((node) => plan.nodes[node] ?? `node ${node}`);
  return names.length === 0 ? 'no node' : listed(names);
}

const SHOWN_LENGTH_MAX = 80;

/** `write 3=7 by c4`. */
export function describeOperation({ f, key, input, process }: TrialOperation): string {
  const place = key === undefined ? '' : ` ${canonicalJson(key)}`;
  const value = input === null ? '' : `${place === '' ? ' ' : '='}${canonicalJson(input)}`;
  return `${f}${place}${value.slice(0, SHOWN_LENGTH_MAX)} by ${process}`;
}

/**
 * Answers that are wrong by themselves, or beside one other: echoes, identifiers, and reads that never show anything.
 */

import { canonicalJson } from '../../../kernel/canonical-json.ts';
import type { Value } from '../../histories/history.ts';
import type { TrialOperation } from '../clients.ts';
import { type Finding, namesOf, type Trial } from './finding.ts';

export function findWrongAnswers(trial: Trial): Finding[] {
  const { plan, record } = trial;
  const answered = record.operations.filter(({ outcome }) => outcome === 'ok');
  return [...oddAnswers(trial), ...byWorkload(trial, plan.workload, answered)];
}

function byWorkload(trial: Trial, workload: Trial['plan']['workload'], answered: readonly TrialOperation[]): Finding[] {
  switch (workload) {
    case 'echo':
      return inOne(
        answered.filter(({ input, output = null }) => canonicalJson(input) !== canonicalJson(output)),
        'wrong-answer',
        ({ input, output = null }) => `an echo of ${canonicalJson(input)} came back as ${canonicalJson(output)}`,
      );
    case 'unique-ids':
      return duplicates(trial, answered);
    case 'txn-list-append':
    case 'txn-rw-register':
      return emptyReads(answered);
    default:
      return [];
  }
}

function inOne(
  [first, ...others]: readonly TrialOperation[],
  kind: Finding['kind'],
  text: (first: TrialOperation) => string,
): Finding[] {
  if (first === undefined) return [];
  const { endMs = first.startMs, node } = first;
  return [{ kind, atMs: endMs, text: text(first), operation: first, nodes: [node], others: others.length }];
}

function oddAnswers({ record }: Trial): Finding[] {
  const [first, ...others] = record.oddAnswers;
  if (first === undefined) return [];
  const { operation, text } = first;
  const { startMs: atMs, node } = operation;
  const says = `${operation.f} was answered with something else: ${text}`;
  return [{ kind: 'wrong-answer', atMs, text: says, operation, nodes: [node], others: others.length }];
}

function duplicates(trial: Trial, answered: readonly TrialOperation[]): Finding[] {
  const owners = new Map<string, TrialOperation>();
  const again = answered.filter((operation) => {
    const id = canonicalJson(operation.output ?? null);
    if (owners.has(id)) return true;
    owners.set(id, operation);
    return false;
  });
  return inOne(again, 'duplicate-id', ({ output = null, node }) => {
    const id = canonicalJson(output);
    const from = [...new Set([owners.get(id)?.node ?? node, node])];
    return `the id ${id} was given twice, by ${namesOf(trial, from)}${from.length === 1 ? ' alone' : ''}`;
  });
}

/** Fewer can be chance. */
const WRITES_MIN = 20;

/** A store that returns nothing at all contradicts no weak consistency model. */
function emptyReads(answered: readonly TrialOperation[]): Finding[] {
  const micros = answered.flatMap(({ output }) => (Array.isArray(output) ? (output as readonly Value[]) : []));
  const reads = micros.filter((micro) => Array.isArray(micro) && micro[0] === 'r');
  const writes = micros.length - reads.length;
  const isEmpty = (value: unknown): boolean => value === null || (Array.isArray(value) && value.length === 0);
  if (writes < WRITES_MIN || reads.length < WRITES_MIN || !reads.every((micro) => isEmpty((micro as Value[])[2]))) {
    return [];
  }
  const text = `all ${reads.length} reads returned nothing, although ${writes} writes were acknowledged`;
  return [{ kind: 'reads-nothing', atMs: answered.at(-1)?.startMs ?? 0, text, nodes: [], others: 0 }];
}

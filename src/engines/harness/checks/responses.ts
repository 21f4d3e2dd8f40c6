/** Checks that need no history checker: wrong echoes, duplicate ids, and reads that are always empty. */

import { canonicalJson } from '../../../kernel/canonical-json.ts';
import type { Value } from '../../histories/history.ts';
import type { ClientOperation } from '../operation-log.ts';
import { hasServers } from './coverage.ts';
import { type Finding, namesOf, type TestRun } from './finding.ts';
import { checkLocks } from './locks.ts';

export function findWrongResponses(testRun: TestRun): Finding[] {
  const { plan, record } = testRun;
  const successes = record.operations.filter(({ outcome }) => outcome === 'ok');
  return [...invalidResponses(testRun), ...workloadFindings(testRun, plan.workload, successes)];
}

function workloadFindings(
  testRun: TestRun,
  workload: TestRun['plan']['workload'],
  successes: readonly ClientOperation[],
): Finding[] {
  switch (workload) {
    case 'echo':
      return mergeFindings(
        successes.filter(({ input, output = null }) => canonicalJson(input) !== canonicalJson(output)),
        'wrong-answer',
        ({ input, output = null }) => `an echo of ${canonicalJson(input)} came back as ${canonicalJson(output)}`,
      );
    case 'unique-ids':
      return duplicates(testRun, successes);
    case 'lock':
      return checkLocks(testRun);
    case 'txn-list-append':
    case 'txn-rw-register':
      return emptyReads(successes);
    default:
      return [];
  }
}

function mergeFindings(
  [first, ...others]: readonly ClientOperation[],
  kind: Finding['kind'],
  text: (first: ClientOperation) => string,
): Finding[] {
  if (first === undefined) return [];
  const { endMs = first.startMs, node } = first;
  return [{ kind, atMs: endMs, text: text(first), operation: first, nodes: [node], others: others.length }];
}

function invalidResponses({ plan, record }: TestRun): Finding[] {
  const [first, ...others] = record.invalidResponses;
  if (first === undefined) return [];
  const { operation, text } = first;
  const { startMs: atMs, node } = operation;
  const finding = { atMs, operation, nodes: [node], others: others.length };
  if (!hasServers(plan)) {
    return [{ ...finding, kind: 'wrong-answer', text: `${operation.f} got an unexpected response: ${text}` }];
  }
  const message = `the client's "value" for ${operation.f} must be ${EXPECTED_VALUES[operation.f]}, but the response was ${text}`;
  return [{ ...finding, kind: 'client-invalid-value', text: message }];
}

/** The values that the client program of a server must return. */
const EXPECTED_VALUES: Readonly<Record<string, string>> = {
  read: 'a list, such as [3,7]',
  txn: 'the transaction with its reads filled in, such as [["r",1,[3,4]],["append",1,5]]',
  acquire: 'the fencing token, as an integer or, above 2^53, a string of digits',
};

function duplicates(testRun: TestRun, successes: readonly ClientOperation[]): Finding[] {
  const owners = new Map<string, ClientOperation>();
  const repeated = successes.filter((operation) => {
    const id = canonicalJson(operation.output ?? null);
    if (owners.has(id)) return true;
    owners.set(id, operation);
    return false;
  });
  return mergeFindings(repeated, 'duplicate-id', ({ output = null, node }) => {
    const id = canonicalJson(output);
    const from = [...new Set([owners.get(id)?.node ?? node, node])];
    return `the id ${id} was issued twice, by ${namesOf(testRun, from)}${from.length === 1 ? ' alone' : ''}`;
  });
}

/** With fewer operations, empty reads could be a coincidence. */
const WRITES_MIN = 20;

/** A store whose reads are always empty satisfies every weak consistency model, so it needs its own check. */
function emptyReads(successes: readonly ClientOperation[]): Finding[] {
  const microOps = successes.flatMap(({ output }) => (Array.isArray(output) ? (output as readonly Value[]) : []));
  const reads = microOps.filter((micro) => Array.isArray(micro) && micro[0] === 'r');
  const writes = microOps.length - reads.length;
  const isEmpty = (value: unknown): boolean => value === null || (Array.isArray(value) && value.length === 0);
  if (writes < WRITES_MIN || reads.length < WRITES_MIN || !reads.every((micro) => isEmpty((micro as Value[])[2]))) {
    return [];
  }
  const text = `all ${reads.length} reads returned nothing, although ${writes} writes were acknowledged`;
  return [{ kind: 'reads-nothing', atMs: successes.at(-1)?.startMs ?? 0, text, nodes: [], others: 0 }];
}

/**
 * Compares the final reads, taken after the workload and the faults, with the acknowledged writes. Nodes with the same
 * failure share one finding.
 */
import { canonicalJson } from '../../../kernel/canonical-json.ts';
import { groupBy } from '../../../kernel/group-by.ts';
import type { ClientOperation } from '../operation-log.ts';
import { possibleSums } from '../workloads/counters.ts';
import { findLostCommit, lastCommits, type Offsets } from '../workloads/kafka.ts';
import { hasServers } from './coverage.ts';
import { checkFinalState } from './final-state.ts';
import { type Finding, namesOf, type TestRun } from './finding.ts';

export function checkFinalReads(testRun: TestRun): Finding[] {
  if (hasServers(testRun.plan)) return checkFinalState(testRun);
  const { finalReads } = testRun.record;
  return [
    ...findUnresponsive(
      testRun,
      finalReads.filter(({ outcome }) => outcome !== 'ok'),
    ),
    ...findWrongReads(
      testRun,
      finalReads.filter(({ outcome }) => outcome === 'ok'),
    ),
  ];
}

/** Reports nodes that did not respond to the final read, so that their state is unknown. */
function findUnresponsive(testRun: TestRun, unresponsive: readonly ClientOperation[]): Finding[] {
  const [first] = unresponsive;
  if (first === undefined) return [];
  const nodes = unresponsive.map(({ node }) => node);
  const { f, startMs: atMs, error = 'no response' } = first;
  const text = `${namesOf(testRun, nodes)} did not respond to the final ${f} after all faults had healed: ${error}`;
  return [{ kind: 'no-progress', atMs, text, operation: first, nodes, others: 0 }];
}

function findWrongReads(testRun: TestRun, reads: readonly ClientOperation[]): Finding[] {
  switch (testRun.plan.workload) {
    case 'broadcast':
    case 'g-set':
      return findLost(testRun, reads);
    case 'g-counter':
    case 'pn-counter':
      return findWrongSums(testRun, reads);
    case 'kafka':
      return findLostCommits(testRun, reads);
    default:
      return [];
  }
}

/** Reports the node that is missing the most elements. */
function findLost(testRun: TestRun, reads: readonly ClientOperation[]): Finding[] {
  const acknowledged = testRun.record.operations.filter(({ f, outcome }) => f !== 'read' && outcome === 'ok');
  const incomplete = reads.flatMap(({ output, node }) => {
    const observed = new Set(Array.isArray(output) ? output : []);
    const lost = acknowledged.filter(({ input }) => !observed.has(input));
    return lost.length === 0 ? [] : [{ node, lost }];
  });
  incomplete.sort((a, b) => b.lost.length - a.lost.length);
  const [worst, ...others] = incomplete;
  const [first] = worst?.lost ?? [];
  if (worst === undefined || first === undefined) return [];
  const { node, lost } = worst;
  const count = `${lost.length} of ${acknowledged.length} acknowledged elements`;
  const by = namesOf(testRun, [first.respondedBy ?? first.node]);
  const text = `${namesOf(testRun, [node])} is missing ${count}, such as ${canonicalJson(first.input)}, which ${by} acknowledged`;
  const nodes = [node, ...others.map((each) => each.node)];
  // Use the time of the acknowledgment, when a fault may have prevented replication.
  return [{ kind: 'lost', atMs: first.endMs ?? first.startMs, text, operation: first, nodes, others: others.length }];
}

function findWrongSums(testRun: TestRun, reads: readonly ClientOperation[]): Finding[] {
  const sums = possibleSums(testRun.record.operations);
  const min = Math.min(...sums);
  const max = Math.max(...sums);
  const expected = min === max ? `${min}` : `from ${min} to ${max}`;
  const wrong = reads.filter(({ output }) => typeof output !== 'number' || !sums.has(output));
  return [...groupBy(wrong, ({ output = null }) => canonicalJson(output))].flatMap(([observed, group]): Finding[] => {
    const [operation] = group;
    if (operation === undefined) return [];
    const nodes = group.map(({ node }) => node);
    const text = `${namesOf(testRun, nodes)} read ${observed}, but the sum of the additions is ${expected}`;
    return [{ kind: 'wrong-sum', atMs: operation.startMs, text, operation, nodes, others: 0 }];
  });
}

function findLostCommits(testRun: TestRun, reads: readonly ClientOperation[]): Finding[] {
  const commits = lastCommits(testRun.record.operations);
  const wrong = reads.flatMap((operation) => {
    const { f, output = null } = operation;
    const log = f === 'list_committed' ? findLostCommit(commits, output) : undefined;
    return log === undefined ? [] : [{ operation, log, listed: (output as Offsets)[log] ?? 'none' }];
  });
  const [first, ...others] = wrong;
  if (first === undefined) return [];
  const { operation, log, listed } = first;
  const name = namesOf(testRun, [operation.node]);
  const text = `offset ${commits.get(log)} of log ${log} was committed, but the final read on ${name} lists ${listed}`;
  const nodes = wrong.map((each) => each.operation.node);
  return [{ kind: 'commit-forgotten', atMs: operation.startMs, text, operation, nodes, others: others.length }];
}

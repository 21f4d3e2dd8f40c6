/**
 * What the nodes show once the load and the faults are over, compared with what they acknowledged. Nodes that fail alike
 * are one finding.
 */
import { canonicalJson } from '../../../kernel/canonical-json.ts';
import { groupBy } from '../../../kernel/group-by.ts';
import type { TrialOperation } from '../clients.ts';
import { possibleSums } from '../workloads/counters.ts';
import { forgottenCommit, lastCommits, type Offsets } from '../workloads/kafka.ts';
import { type Finding, namesOf, type Trial } from './finding.ts';

export function findInLastAnswers(trial: Trial): Finding[] {
  const { lastAnswers } = trial.record;
  return [
    ...findSilent(
      trial,
      lastAnswers.filter(({ outcome }) => outcome !== 'ok'),
    ),
    ...findWrong(
      trial,
      lastAnswers.filter(({ outcome }) => outcome === 'ok'),
    ),
  ];
}

/** Of a node that does not answer, nobody knows what it shows. */
function findSilent(trial: Trial, silent: readonly TrialOperation[]): Finding[] {
  const [first] = silent;
  if (first === undefined) return [];
  const nodes = silent.map(({ node }) => node);
  const { f, startMs: atMs, error = 'no answer' } = first;
  const text = `${namesOf(trial, nodes)} did not answer the last ${f}, when all faults were over: ${error}`;
  return [{ kind: 'no-progress', atMs, text, operation: first, nodes, others: 0 }];
}

function findWrong(trial: Trial, answers: readonly TrialOperation[]): Finding[] {
  switch (trial.plan.workload) {
    case 'broadcast':
    case 'g-set':
      return findLost(trial, answers);
    case 'g-counter':
    case 'pn-counter':
      return findWrongSums(trial, answers);
    case 'kafka':
      return findForgottenCommits(trial, answers);
    default:
      return [];
  }
}

/** Tells of the node that lacks most. */
function findLost(trial: Trial, answers: readonly TrialOperation[]): Finding[] {
  const acknowledged = trial.record.operations.filter(({ f, outcome }) => f !== 'read' && outcome === 'ok');
  const lacking = answers.flatMap(({ output, node }) => {
    const shown = new Set(Array.isArray(output) ? output : []);
    const lost = acknowledged.filter(({ input }) => !shown.has(input));
    return lost.length === 0 ? [] : [{ node, lost }];
  });
  lacking.sort((a, b) => b.lost.length - a.lost.length);
  const [worst, ...others] = lacking;
  const [first] = worst?.lost ?? [];
  if (worst === undefined || first === undefined) return [];
  const { node, lost } = worst;
  const count = `${lost.length} of ${acknowledged.length} acknowledged elements`;
  const by = namesOf(trial, [first.answeredBy ?? first.node]);
  const text = `${namesOf(trial, [node])} does not show ${count}, such as ${canonicalJson(first.input)}, which ${by} acknowledged`;
  const nodes = [node, ...others.map((each) => each.node)];
  // When it was acknowledged, a fault may have kept it from the others.
  return [{ kind: 'lost', atMs: first.endMs ?? first.startMs, text, operation: first, nodes, others: others.length }];
}

function findWrongSums(trial: Trial, answers: readonly TrialOperation[]): Finding[] {
  const sums = possibleSums(trial.record.operations);
  const least = Math.min(...sums);
  const most = Math.max(...sums);
  const expected = least === most ? `${least}` : `from ${least} to ${most}`;
  const wrong = answers.filter(({ output }) => typeof output !== 'number' || !sums.has(output));
  return [...groupBy(wrong, ({ output = null }) => canonicalJson(output))].flatMap(([shown, alike]): Finding[] => {
    const [operation] = alike;
    if (operation === undefined) return [];
    const nodes = alike.map(({ node }) => node);
    const show = nodes.length === 1 ? 'shows' : 'show';
    const text = `${namesOf(trial, nodes)} ${show} ${shown}, but the sum of what was added is ${expected}`;
    return [{ kind: 'wrong-sum', atMs: operation.startMs, text, operation, nodes, others: 0 }];
  });
}

function findForgottenCommits(trial: Trial, answers: readonly TrialOperation[]): Finding[] {
  const commits = lastCommits(trial.record.operations);
  const wrong = answers.flatMap((operation) => {
    const { f, output = null } = operation;
    const log = f === 'list_committed' ? forgottenCommit(commits, output) : undefined;
    return log === undefined ? [] : [{ operation, log, listed: (output as Offsets)[log] ?? 'none' }];
  });
  const [first, ...others] = wrong;
  if (first === undefined) return [];
  const { operation, log, listed } = first;
  const name = namesOf(trial, [operation.node]);
  const text = `offset ${commits.get(log)} of log ${log} was committed, but in the end ${name} lists ${listed}`;
  const nodes = wrong.map((each) => each.operation.node);
  return [{ kind: 'commit-forgotten', atMs: operation.startMs, text, operation, nodes, others: others.length }];
}

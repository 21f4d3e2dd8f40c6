import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { minimizeViolation } from '../../src/engines/histories/explanation/minimize-history.ts';
import { checkLinearizability } from '../../src/engines/histories/linearizability/linearizability.ts';
import { readHistory } from '../../src/engines/histories/readers/read-history.ts';
import { checkTransactions } from '../../src/engines/histories/transactions/check-transactions.ts';
import { stepBudget } from '../../src/kernel/budget.ts';
import { linearizabilityDiagram, transactionsDiagram } from './history-diagram.ts';

const ETCD = new URL('../../src/engines/histories/linearizability/testdata/', import.meta.url);
const CAS_REGISTER = { name: 'cas-register' } as const;

function checkedEtcd(file: string) {
  const history = readHistory([readFileSync(new URL(file, ETCD), 'utf8')]);
  const result = checkLinearizability(history, CAS_REGISTER, { linearize: true }, stepBudget(1e8));
  return { history, result };
}

/** The register's value after each step, computed directly from the history. */
function replay(order: readonly number[], operations: ReturnType<typeof readHistory>['operations']): string[] {
  let value: unknown = null;
  return order.map((id) => {
    const { f, input } = operations[id] ?? {};
    if (f === 'write') value = input;
    if (f === 'cas') value = (input as readonly unknown[])[1];
    return JSON.stringify(value);
  });
}

test("a violation's diagram has the culprit, the counterexample and the preceding register states", () => {
  const { history, result } = checkedEtcd('etcd_000.log');
  const { violation } = result;
  if (violation === undefined) throw new Error('etcd_000 is not linearizable');
  const minimal = minimizeViolation(violation, CAS_REGISTER, stepBudget(1e8));
  const { finding, operations } = linearizabilityDiagram(history, result, CAS_REGISTER, minimal);
  expect(operations).toHaveLength(85);
  expect(finding).toMatchObject({ verdict: 'violated', culprit: 43, isMinimal: true });
  expect(finding.proof.map(({ operation }) => operation)).toContain(43);
  const [order = []] = finding.orders;
  const ids = order.map(({ operation }) => operation);
  expect(order.map(({ state }) => state)).toEqual(replay(ids, history.operations));
  expect(finding.states.map(({ state }) => state)).toContain(order.at(-1)?.state);
});

test("a linearizable history's diagram has a linearization of all completed operations", () => {
  const { history, result } = checkedEtcd('etcd_018.log');
  const { finding } = linearizabilityDiagram(history, result, CAS_REGISTER);
  const [order = []] = finding.orders;
  const ids = order.map(({ operation }) => operation);
  const completed = history.operations.filter(({ outcome }) => outcome === 'ok').map(({ id }) => id);
  expect(new Set(ids)).toEqual(new Set([...ids, ...completed]));
  expect(order.map(({ state }) => state)).toEqual(replay(ids, history.operations));
});

test("a transaction cycle's diagram names the transactions and explains each edge", () => {
  const text = [
    '{:index 0 :type :invoke :process 0 :f :txn :value [[:r x nil] [:append y 1]]}',
    '{:index 1 :type :invoke :process 1 :f :txn :value [[:r y nil] [:append x 1]]}',
    '{:index 2 :type :ok :process 0 :f :txn :value [[:r x []] [:append y 1]]}',
    '{:index 3 :type :ok :process 1 :f :txn :value [[:r y []] [:append x 1]]}',
    '{:index 4 :type :invoke :process 0 :f :txn :value [[:r x nil] [:r y nil]]}',
    '{:index 5 :type :ok :process 0 :f :txn :value [[:r x [1]] [:r y [1]]]}',
  ].join('\n');
  const history = readHistory([text]);
  const options = { workload: 'list-append', consistency: 'serializable' } as const;
  const { finding } = transactionsDiagram(history, checkTransactions(history, options, stepBudget(1e6)));
  expect(finding.sentence).toMatch(/^serializable is violated by G2-item \(write skew\): T1 < T2, because T1 observed/);
  expect(finding.proof).toEqual([
    { operation: 0, name: 'T1' },
    { operation: 1, name: 'T2' },
  ]);
  expect(finding.edges.map(({ from, to, kind }) => [from, to, kind])).toEqual([
    [0, 1, 'rw'],
    [1, 0, 'rw'],
  ]);
  expect(finding.notes.map(({ name }) => name)).toContain('Models ruled out');
});

/** Properties with many temporal operators. The small step budget fails any check that is exponential in their number. */
import { expect, test } from 'vitest';
import { stepBudget } from '../../../kernel/budget.ts';
import { configurationFromArguments } from '../configuration/parse-configuration.ts';
import { type CheckOutcome, SpecificationCheck } from './check-specification.ts';
import { specificationOf } from './testdata/read-model.ts';

/** Leadership rotates around a ring of 24 nodes, without fairness. */
const RING = String.raw`---- MODULE Ring ----
EXTENDS Naturals
VARIABLES leader, served
vars == <<leader, served>>
Node == 1..24
Init == leader = 1 /\ served = FALSE
Pass(n) == leader = n /\ leader' = (n % 24) + 1 /\ served' = (served \/ n = 24)
Next == \E n \in Node : Pass(n)
Spec == Init /\ [][Next]_vars
====`;

function check(property: string, constraints: readonly string[] = []): CheckOutcome {
  const { configuration } = configurationFromArguments({ specification: 'Spec', properties: [property], constraints });
  const limits = { statesMax: 1000, bytesMax: 2 ** 30 };
  return new SpecificationCheck(specificationOf(RING, undefined, configuration), limits).run(stepBudget(100_000));
}

test.each([
  [String.raw`(\A n \in Node : WF_vars(Pass(n))) => <>served`, 'holds'],
  [String.raw`(\A n \in Node : SF_vars(Pass(n))) => <>served`, 'holds'],
  [String.raw`(\A n \in Node \ {9} : SF_vars(Pass(n))) => <>served`, 'violated'],
  [String.raw`(\A n \in Node : WF_vars(Pass(n))) => \A n \in Node : SF_vars(Pass(n))`, 'holds'],
  [String.raw`(\A n \in Node : []([]ENABLED <<Pass(n)>>_vars => <><<Pass(n)>>_vars)) => <>served`, 'holds'],
  [String.raw`(\A n \in Node : []<>(leader = n)) <=> WF_vars(Next)`, 'holds'],
  [String.raw`(\A n \in Node : leader = n ~> leader # n) => <>served`, 'holds'],
  [String.raw`\E n \in Node : <>[](leader = n)`, 'violated'],
  [String.raw`served ~> \E n \in Node : <>[](leader = n)`, 'violated'],
  [String.raw`[]<>served \/ \E n \in Node : <>[](leader = n)`, 'holds'],
  [String.raw`\E n \in Node : []<>(leader = n)`, 'holds'],
  [String.raw`\E n \in Node : [](leader # n)`, 'violated'],
  [String.raw`<>(leader = 24) \/ \E n \in Node : [](leader # n)`, 'holds'],
])('%s: %s', (property, expected) => {
  const { verdict, reason } = check(property);
  expect(reason).toBeUndefined();
  expect(verdict).toBe(expected);
});

test('a loop that avoids some states is found inside a larger component', () => {
  const { finding } = check(String.raw`[]<>(~served) \/ []<>(leader # 5)`);
  expect(finding?.trace.at(-1)?.changes).toEqual({ leader: '5' });
  expect([finding?.trace.length, finding?.backTo]).toEqual([29, 28]);
});

test.each([1, 2])('a loop is found if only alternative %i of a disjunction has one', (node) => {
  const premise = String.raw`<>[](leader = 1) \/ <>[](leader = 2)`;
  expect(check(String.raw`(${premise}) => <>[](~served \/ leader # ${node})`).verdict).toBe('violated');
});

test('a fairness premise that no behavior within the constraint meets makes the property vacuous', () => {
  const { verdict, properties, reason } = check('WF_vars(Next) => <>served', ['leader < 5']);
  expect([verdict, properties[0]?.status, reason]).toEqual(['unknown', 'unknown', undefined]);
});

test('a formula with exponentially many cases obeys the budget', () => {
  const { verdict, stop } = check(String.raw`<>(leader = 1) \/ \E n \in Node : []<>(leader = n) /\ <>(leader > n)`);
  expect([verdict, stop?.limit.kind]).toEqual(['unknown', 'steps']);
});

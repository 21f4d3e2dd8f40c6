import { describe, expect, it, test } from 'vitest';
import { stepBudget } from '../../../kernel/budget.ts';
import { configurationFromArguments } from '../configuration/parse-configuration.ts';
import { textAt } from '../syntax/source.ts';
import { ValueError } from '../values/value-error.ts';
import { SpecificationCheck } from './check-specification.ts';
import { check, readModel, specificationOf } from './testdata/read-model.ts';

/** TLC's results for the same files, with one worker. */
const TLC = [
  { module: 'Ways', configuration: 'Ways', verdict: 'holds', distinct: 10, generated: 48, depth: 4 },
  { module: 'Mailboxes', configuration: 'Mailboxes', verdict: 'holds', distinct: 58, generated: 101, depth: 9 },
  {
    module: 'Mailboxes',
    configuration: 'MailboxesSymmetric',
    verdict: 'holds',
    distinct: 111,
    generated: 260,
    depth: 13,
  },
  { module: 'Locks', configuration: 'LocksStrong', verdict: 'holds', distinct: 3, generated: 5, depth: 2 },
  { module: 'Locks', configuration: 'LocksWeak', verdict: 'NoStarvation', distinct: 3, generated: 5, depth: 2 },
  { module: 'Window', configuration: 'WindowConstraint', verdict: 'holds', distinct: 18, generated: 28, depth: 11 },
  { module: 'Window', configuration: 'WindowView', verdict: 'holds', distinct: 4, generated: 7, depth: 4 },
  { module: 'Window', configuration: 'WindowViolated', verdict: 'Never', distinct: 21, generated: 29, depth: 12 },
  { module: 'Every', configuration: 'Every', verdict: 'holds', distinct: 41, generated: 123, depth: 7 },
  { module: 'Order', configuration: 'Order', verdict: 'Few', distinct: 9, generated: 11, depth: 4 },
] as const;

test.each(TLC)('$configuration: matches TLC', ({ module, configuration, ...expected }) => {
  const { verdict, finding, counts } = check(readModel(module, configuration));
  const { distinct, generated, depth } = counts;
  expect({ verdict: finding?.property ?? verdict, distinct, generated, depth }).toEqual(expected);
});

test('checks an algorithm with procedures and process-local variables in several process sets', () => {
  const { verdict, counts } = check(
    specificationOf(`---- MODULE M ----
EXTENDS Naturals, Sequences
(* --algorithm M {
  variable sum = 0;
  procedure add(n) { Add: sum := sum + n; return }
  process (p \\in 1 .. 2) variable mine = self; { P: call add(mine) }
  process (q \\in 3 .. 4) variable mine = 2 * self; { Q: call add(mine) }
} *)
Final == (\\A i \\in 1 .. 4 : pc[i] = "Done") => sum = 17
====`),
  );
  expect([verdict, counts.distinct]).toEqual(['holds', 81]);
});

test('a search that continues after a violation counts every state and reports the first violation', () => {
  const checkWith = (invariants: readonly string[], continuesAfterViolation: boolean) => {
    const text = moduleOf(
      'Init == x = 0',
      "Next == x' = (x + 1) % 7 \\/ x' = (x + 3) % 7",
      'Spec == Init /\\ [][Next]_x',
    );
    const { configuration } = configurationFromArguments({ specification: 'Spec', checkDeadlock: false, invariants });
    const limits = { statesMax: 100, bytesMax: 2 ** 30, continuesAfterViolation };
    return check(specificationOf(text, undefined, configuration), limits);
  };
  const outcome = checkWith(['x < 4', 'x /= 6', 'x < 7'], true);
  expect(outcome.counts).toEqual({ ...checkWith([], false).counts, bytes: outcome.counts.bytes });
  expect(outcome.finding).toEqual(checkWith(['x < 4', 'x /= 6', 'x < 7'], false).finding);
  expect(outcome).toMatchObject({ verdict: 'violated', isComplete: true });
  expect(outcome.properties.map(({ status }) => status)).toEqual(['violated', 'violated', 'holds']);
});

describe('TLCGet("level")', () => {
  const checkWith = (next: string, options: Parameters<typeof configurationFromArguments>[0]) => {
    const text = moduleOf('Init == x = 0', `Next == ${next}`, 'Spec == Init /\\ [][Next]_x /\\ WF_x(Next)');
    const { configuration } = configurationFromArguments({ specification: 'Spec', checkDeadlock: false, ...options });
    return check(specificationOf(text, undefined, configuration));
  };

  it('is the level of the source state in an action', () => {
    const { counts } = checkWith('x\' = x + 1 /\\ TLCGet("level") < 3', {});
    expect(counts).toMatchObject({ distinct: 3, generated: 3, depth: 3 });
  });

  it('is the level of the checked state in constraints and invariants', () => {
    const options = { constraints: ['TLCGet("level") < 4'], invariants: ['TLCGet("level") = x + 1'] };
    expect(checkWith("x' = x + 1", options)).toMatchObject({ verdict: 'holds', counts: { distinct: 3 } });
  });

  it('keeps the steps within a level constraint for liveness checking', () => {
    const options = { constraints: ['TLCGet("level") < 6'], properties: ['<>(x = 3)'] };
    expect(checkWith("x' = x + 1 \\/ (x = 1 /\\ x' = 0)", options).finding).toMatchObject({
      kind: 'temporal',
      backTo: 0,
    });
  });
});

function moduleOf(...lines: readonly string[]): string {
  return ['---- MODULE Test ----', 'EXTENDS Naturals, Sequences, TLC', 'VARIABLE x', ...lines, '===='].join('\n');
}

describe('a finding', () => {
  it('has a trace of named actions with only the changed variables', () => {
    const { finding } = check(readModel('Mailboxes', 'Mailboxes'));
    expect(finding).toBeUndefined();
    const { finding: violated } = check(readModel('Order', 'Order'));
    expect(violated?.trace.map(({ action, changes }) => [action, Object.keys(changes)])).toEqual([
      [undefined, ['x', 'seen']],
      ['Next', ['x', 'seen']],
      ['Next', ['x', 'seen']],
      ['Next', ['x', 'seen']],
    ]);
    expect(violated?.trace[1]?.arguments).toEqual({ n: 'n3' });
  });

  it('prints long values as diffs', () => {
    const text = moduleOf(
      'VARIABLES log, sent, count',
      'Message(t) == [type |-> "append entries", term |-> t]',
      'Init == x = 0 /\\ log = [n \\in {"n1", "n2"} |-> [term |-> 0, vote |-> "nobody", entries |-> <<>>]]',
      '  /\\ sent = {Message(0)} /\\ count = (Message(0) :> 1)',
      "Next == x' = 1 /\\ log' = [log EXCEPT !.n1.entries = <<7>>]",
      "  /\\ sent' = sent \\union {Message(1)} /\\ count' = count @@ (Message(1) :> 1)",
    );
    const { configuration } = configurationFromArguments({ init: 'Init', next: 'Next', invariants: ['x = 0'] });
    const { finding } = check(specificationOf(text, undefined, configuration));
    const message = '[type |-> "append entries", term |-> 1]';
    expect(finding?.trace.at(-1)?.changes).toEqual({
      x: '1',
      'log["n1"].entries': '<<7>>',
      sent: `sent \\union {${message}}`,
      count: `(${message} :> 1) @@ count`,
    });
  });

  it('names the conjunct that is false', () => {
    const text = moduleOf('Init == x = 0', "Next == x' = x + 1", 'Inv == /\\ x >= 0', '       /\\ x < 2');
    const specification = specificationOf(text);
    const inv = specification.definitions.get('Inv');
    if (inv === undefined) throw new Error('Inv is defined');
    const { finding } = check({ ...specification, checked: { ...specification.checked, invariants: [inv] } });
    expect(finding?.at && textAt(finding.at)).toBe('x < 2');
    expect(finding?.trace).toHaveLength(3);
  });

  it('names the values for which it is false', () => {
    const { finding } = check(readModel('Mailboxes', 'MailboxesViolated'));
    expect(finding?.property).toBe('NobodyWaits');
    expect(finding?.values).toEqual({ c: 'c1' });
  });

  it('names the witnesses of a negated existential quantifier', () => {
    const { configuration } = configurationFromArguments({
      init: 'Init',
      next: 'Next',
      invariants: ['~ \\E i, j \\in 1 .. 3 : x = i * j /\\ i > j'],
    });
    const text = moduleOf('Init == x = 5', "Next == x' = x + 1");
    expect(check(specificationOf(text, undefined, configuration)).finding?.values).toEqual({ i: '3', j: '2' });
  });

  it('is a deadlock if no action is enabled', () => {
    const { verdict, finding } = check(specificationOf(moduleOf('Init == x = 0', "Next == x < 2 /\\ x' = x + 1")));
    expect([verdict, finding?.kind, finding?.trace.length]).toEqual(['violated', 'deadlock', 3]);
  });

  // TLC reports these depths for the same modules.
  it.each([
    ["(x = 0 /\\ x' \\in {1, 2}) \\/ (x = 1 /\\ x' = 3)", 3],
    ["(x = 0 /\\ x' \\in {1, 2}) \\/ (x = 2 /\\ x' = 3)", 2],
  ])('at a deadlock has the depth of the deepest state found: %s', (next, depth) => {
    const { finding, counts } = check(specificationOf(moduleOf('Init == x = 0', `Next == ${next}`)));
    expect([finding?.kind, counts.depth]).toEqual(['deadlock', depth]);
  });

  it('is an evaluation error with its location, value and state', () => {
    const { verdict, finding } = check(specificationOf(moduleOf('Init == x = 0', 'Next == x\' = x + Head(<<"a">>)')));
    expect([verdict, finding?.kind, finding?.text]).toEqual([
      'unknown',
      'error',
      'expected an integer, found the string "a"',
    ]);
    expect(finding?.at && textAt(finding.at)).toBe('x + Head(<<"a">>)');
    expect(finding?.trace.map(({ changes }) => changes)).toEqual([{ x: '0' }]);
  });

  it('is an assumption or a temporal property that cannot be evaluated', () => {
    const lines = ['RECURSIVE Loop(_)', 'Loop(n) == Loop(n + 1)', 'Init == x = 0', "Next == x' = 1 - x"];
    const assumed = check(specificationOf(moduleOf(...lines, 'ASSUME Loop(1)')));
    expect([assumed.verdict, assumed.finding?.text]).toEqual([
      'unknown',
      'recursion is too deep or does not terminate',
    ]);
    const specification = specificationOf(moduleOf(...lines, 'Odd == <>(x = "a")'));
    const odd = specification.definitions.get('Odd');
    if (odd === undefined) throw new Error('Odd is defined');
    const { verdict, finding } = check({ ...specification, checked: { ...specification.checked, properties: [odd] } });
    expect([verdict, finding?.kind]).toEqual(['unknown', 'error']);
  });

  it('locates an error in a set that is evaluated at compile time, as for fairness', () => {
    const text = moduleOf(
      'Node == 1 .. Len(2)',
      'Init == x = 0',
      "Step(n) == x' = n",
      'Next == \\E n \\in Node : Step(n)',
      'Spec == Init /\\ [][Next]_x /\\ \\A n \\in Node : WF_x(Step(n))',
    );
    const { configuration } = configurationFromArguments({ specification: 'Spec' });
    let location = '';
    try {
      check(specificationOf(text, undefined, configuration));
    } catch (error) {
      if (error instanceof ValueError && error.at !== undefined) location = textAt(error.at);
    }
    expect(location).toBe('Len(2)');
  });

  it('is found quickly in definitions that expand exponentially', () => {
    const uses = Array.from({ length: 30 }, (_, index) => `D${index + 1} == D${index} + D${index} + D${index}`);
    const text = moduleOf('D0 == CHOOSE n : n > 0', ...uses, 'Init == x = D30', "Next == x' = x");
    expect(check(specificationOf(text)).finding?.text).toMatch(/^CHOOSE without a set cannot be evaluated/);
  });

  it('is a variable that an action does not assign', () => {
    const text = moduleOf('VARIABLE y', 'Init == x = 0 /\\ y = 0', "Next == x' = 1");
    expect(check(specificationOf(text)).finding?.text).toContain('does not assign y');
  });
});

test('reports the liveness counterexample with the shortest prefix', () => {
  const text = moduleOf(
    'Init == x = 0',
    "Next == x < 6 /\\ x' = x + 1",
    "Spec == Init /\\ [][Next]_x /\\ WF_x(x < 2 /\\ x' = x + 1)",
  );
  const options = { specification: 'Spec', checkDeadlock: false, properties: ['<>(x = 6)'] };
  const { finding } = check(specificationOf(text, undefined, configurationFromArguments(options).configuration));
  expect(finding?.trace.map(({ changes }) => changes.x)).toEqual(['0', '1', '2']);
});

describe('an incomplete check', () => {
  const endless = moduleOf('Init == x = 0', "Next == x' = x + 1");

  it('is unknown and reports the explored states', () => {
    const { verdict, counts, reason } = check(specificationOf(endless), { statesMax: 500, bytesMax: 2 ** 30 });
    expect([verdict, reason]).toEqual(['unknown', 'state limit of 500 reached']);
    expect(counts.distinct).toBeGreaterThanOrEqual(500);
  });

  it('stops at the budget while generating initial states', () => {
    const text = moduleOf(
      'VARIABLES y, z',
      'Init == x \\in 1..1000 /\\ y \\in 1..1000 /\\ z \\in 1..1000',
      'Next == UNCHANGED <<x, y, z>>',
    );
    const { verdict, reason, stop } = new SpecificationCheck(specificationOf(text), {
      statesMax: 1_000_000,
      bytesMax: 2 ** 30,
    }).run(stepBudget(20_000));
    expect([verdict, reason, stop?.subject]).toEqual(['unknown', 'step limit of 20000 reached', 'the initial states']);
  });

  it('reports a property as unknown if there is no behavior', () => {
    const specification = specificationOf(moduleOf('Fine == x < 3'));
    const fine = specification.definitions.get('Fine');
    if (fine === undefined) throw new Error('Fine is defined');
    const { verdict, properties } = check({
      ...specification,
      checked: { ...specification.checked, invariants: [fine] },
    });
    expect([verdict, properties]).toEqual(['unknown', [{ name: 'Fine', status: 'unknown' }]]);
  });
});

it('names actions that never fired', () => {
  const text = moduleOf('Init == x = 0', "Flip == x' = 1 - x", "Jump == x > 5 /\\ x' = 0", 'Next == Flip \\/ Jump');
  expect(check(specificationOf(text)).neverFired.map(({ name }) => name)).toEqual(['Jump']);
});

it('respects fairness: without it, a behavior may stutter forever', () => {
  const lines = ['Init == x = 0', "Next == x < 3 /\\ x' = x + 1", 'Ends == <>(x = 3)'];
  const verdicts = ['', ' /\\ WF_x(Next)'].map((fairness) => {
    const specification = specificationOf(moduleOf(...lines, `Spec == Init /\\ [][Next]_x${fairness}`));
    const ends = specification.definitions.get('Ends');
    if (ends === undefined) throw new Error('Ends is defined');
    const checked = { ...specification.checked, properties: [ends], checkDeadlock: false };
    return check({ ...specification, checked }).verdict;
  });
  expect(verdicts).toEqual(['violated', 'holds']);
});

import { describe, expect, it } from 'vitest';
import { resolveSpecification } from '../names/resolve-specification.ts';
import { parseModule } from '../syntax/parse-module.ts';
import { positionOf } from '../syntax/source.ts';
import type { Module, Unit } from '../syntax/syntax-tree.ts';
import { differences, translateModule } from './translate-module.ts';

/** A module with an algorithm in a comment, followed by `rest`. */
function moduleWith(algorithm: string, rest = ''): string {
  return `---- MODULE M ----\nEXTENDS Integers, Sequences, TLC\n(*${algorithm}*)\n${rest}\n====`;
}

function translate(text: string): { units: readonly Unit[]; notes: string[]; problems: string[] } {
  const source = { name: 'M', text };
  const { module, problems, notes, warnings } = translateModule(parseModule(source).module as Module, source);
  const format = ({ at, message }: { at: Parameters<typeof positionOf>[0]; message: string }): string =>
    `${positionOf(at).line}: ${message}`;
  return { units: module.units, notes: [...warnings, ...notes].map(format), problems: problems.map(format) };
}

const WITH_END = `--algorithm Transfer
variables total = 0, paid = [p \\in {1, 2} |-> 0];
macro pay(who, amount) begin paid[who] := paid[who] + amount; end macro;
fair process payer \\in {1, 2}
variable left = 3;
begin
  Pay: while left > 0 do
         with amount \\in 1 .. left do
           left := left - amount;
           pay(self, amount);
         end with;
         if left = 0 then total := total + 1; else skip; end if;
       end while;
  Check: assert paid[self] = 3;
end process;
end algorithm;`;

const WITH_BRACES = `--algorithm Transfer {
variables total = 0, paid = [p \\in {1, 2} |-> 0];
macro pay(who, amount) { paid[who] := paid[who] + amount; }
fair process (payer \\in {1, 2})
variable left = 3; {
  Pay: while (left > 0) {
         with (amount \\in 1 .. left) {
           left := left - amount;
           pay(self, amount);
         };
         if (left = 0) total := total + 1; else skip;
       };
  Check: assert paid[self] = 3;
} }`;

const EXPECTED_TRANSLATION = `VARIABLES pc, total, paid, left
vars == <<pc, total, paid, left>>
ProcSet == {1, 2}
Init ==
  /\\ total = 0
  /\\ paid = [p \\in {1, 2} |-> 0]
  /\\ left = [self \\in {1, 2} |-> 3]
  /\\ pc = [self \\in ProcSet |-> "Pay"]
Pay(self) ==
  /\\ pc[self] = "Pay"
  /\\ IF left[self] > 0
       THEN /\\ \\E amount \\in 1 .. left[self] :
                 /\\ left' = [left EXCEPT ![self] = left[self] - amount]
                 /\\ paid' = [paid EXCEPT ![self] = paid[self] + amount]
            /\\ IF left'[self] = 0 THEN total' = total + 1 ELSE TRUE /\\ UNCHANGED total
            /\\ pc' = [pc EXCEPT ![self] = "Pay"]
       ELSE /\\ pc' = [pc EXCEPT ![self] = "Check"]
            /\\ UNCHANGED <<total, paid, left>>
Check(self) ==
  /\\ pc[self] = "Check"
  /\\ Assert(paid[self] = 3, "Failure of assertion at line 17, column 10.")
  /\\ pc' = [pc EXCEPT ![self] = "Done"]
  /\\ UNCHANGED <<total, paid, left>>
payer(self) == Pay(self) \\/ Check(self)
Terminating == (\\A self \\in ProcSet : pc[self] = "Done") /\\ UNCHANGED vars
Next == (\\E self \\in {1, 2} : payer(self)) \\/ Terminating
Spec == Init /\\ [][Next]_vars /\\ \\A self \\in {1, 2} : WF_vars(payer(self))
Termination == <>(\\A self \\in ProcSet : pc[self] = "Done")`;

describe('an algorithm', () => {
  it('translates to the expected TLA+', () => {
    const { module } = parseModule({ name: 'M', text: moduleWith('', EXPECTED_TRANSLATION) });
    expect(differences(translate(moduleWith(WITH_END)).units, module?.units ?? [])).toEqual([]);
  });

  it('has the same translation in both syntaxes', () => {
    const [a, b] = [WITH_END, WITH_BRACES].map((text) => translate(moduleWith(text)));
    expect(differences(a?.units ?? [], b?.units ?? [])).toEqual([]);
  });

  it('is inserted before the definitions that use its variables', () => {
    const text = moduleWith(WITH_END, 'Paid == total = 2 => \\A p \\in {1, 2} : pc[p] # "Pay"');
    const { problems } = resolveSpecification({ root: { name: 'M', text }, textOf: () => undefined });
    expect(problems).toEqual([]);
  });

  it('gets missing labels added', () => {
    const { notes } = translate(
      moduleWith('--algorithm A { variable x = 0; { x := 1; x := 2; while (x < 5) x := x + 1 } }'),
    );
    expect(notes).toEqual([
      '3: a new step begins here, so the label Lbl_1 was added',
      '3: a new step begins here, so the label Lbl_2 was added',
      '3: a new step begins here, so the label Lbl_3 was added',
    ]);
  });
});

describe('procedures', () => {
  it('keep their variables on a stack', () => {
    const algorithm = `--algorithm Sum { variable sum = 0;
      procedure add(n) variable half; { A: half := n \\div 2; sum := sum + half; B: return }
      process (p \\in 1 .. 2) { Start: call add(self); Last: call add(4) } }`;
    const expected = `Last(self) ==
  /\\ pc[self] = "Last"
  /\\ n' = [n EXCEPT ![self] = 4]
  /\\ stack' = [stack EXCEPT ![self] = <<[procedure |-> "add", pc |-> "Done", half |-> half[self], n |-> n[self]]>> \\o stack[self]]
  /\\ half' = [half EXCEPT ![self] = defaultInitValue]
  /\\ pc' = [pc EXCEPT ![self] = "A"]
  /\\ sum' = sum
B(self) ==
  /\\ pc[self] = "B"
  /\\ pc' = [pc EXCEPT ![self] = Head(stack[self]).pc]
  /\\ half' = [half EXCEPT ![self] = Head(stack[self]).half]
  /\\ n' = [n EXCEPT ![self] = Head(stack[self]).n]
  /\\ stack' = [stack EXCEPT ![self] = Tail(stack[self])]
  /\\ sum' = sum`;
    const { module } = parseModule({ name: 'M', text: moduleWith('', expected) });
    expect(differences(module?.units ?? [], translate(moduleWith(algorithm)).units)).toEqual([]);
  });
});

describe('an existing translation', () => {
  const marked = (translation: string): string => `\\* BEGIN TRANSLATION\n${translation}\n\\* END TRANSLATION`;

  it('is kept if it matches the algorithm', () => {
    const { units, notes } = translate(moduleWith(WITH_END, marked(EXPECTED_TRANSLATION)));
    expect(notes).toEqual([]);
    expect(units.every(({ at }) => positionOf(at).line > 19)).toBe(true);
  });

  it('is kept if `define` has a recursive operator, whose declaration and definition share a name', () => {
    const sum = 'RECURSIVE Sum(_)\nSum(n) == IF n = 0 THEN 0 ELSE n + Sum(n - 1)';
    const algorithm = `--algorithm A { variable x = 0; define { ${sum} } { L: x := Sum(3) } }`;
    const translation = `VARIABLES pc, x\n${sum}
vars == <<pc, x>>
Init == x = 0 /\\ pc = "L"
L == pc = "L" /\\ x' = Sum(3) /\\ pc' = "Done"
Terminating == pc = "Done" /\\ UNCHANGED vars
Next == L \\/ Terminating
Spec == Init /\\ [][Next]_vars
Termination == <>(pc = "Done")`;
    expect(translate(moduleWith(algorithm, marked(translation))).notes).toEqual([]);
  });

  it('is kept if an older translator wrote it without a definition of Terminating', () => {
    const older = EXPECTED_TRANSLATION.replace(/^Terminating ==.*\n(?: .*\n)*/m, '').replace(
      /\\\/ Terminating/,
      '\\/ ((\\A self \\in ProcSet : pc[self] = "Done") /\\ UNCHANGED vars)',
    );
    expect(older).not.toContain('Terminating');
    expect(translate(moduleWith(WITH_END, marked(older))).notes).toEqual([]);
  });

  it('is replaced when the algorithm has changed', () => {
    const { notes } = translate(moduleWith(WITH_END.replace('total + 1', 'total + 2'), marked(EXPECTED_TRANSLATION)));
    expect(notes).toEqual([expect.stringMatching(/^3: the translation in the file was ignored .* in Pay$/)]);
  });
});

describe('an error in an algorithm', () => {
  it.each([
    ['--algorithm A { variable x; { x = 1 } }', '3: found "="'],
    ['--algorithm A { { call f(1) } }', '3: the procedure "f" is not defined'],
    [
      '--algorithm A { variable x; { with (y \\in {1}) { x := 1; x := 2 } } }',
      '3: this "with" would take more than one step',
    ],
    ['--algorithm A { { return } }', '3: found "return" outside of a procedure'],
    ['--algorithm A begin if TRUE skip; end if; end algorithm', '3: found "skip"'],
  ])('%s', (algorithm, problem) => {
    expect(translate(moduleWith(algorithm)).problems).toEqual([problem]);
  });
});

/** A search that is saved and gone on with again and again comes to what one search comes to. */
import { expect, test } from 'vitest';
import { stepBudget } from '../../../kernel/budget.ts';
import { FailureError } from '../../../kernel/failure.ts';
import { ByteReader, ByteWriter } from '../../model-checker/explore/saved-bytes.ts';
import { configurationFromArguments } from '../configuration/parse-configuration.ts';
import type { Specification } from '../names/specification.ts';
import { type CheckOutcome, SpecificationCheck } from './check-specification.ts';
import { check, specificationOf } from './testdata/read-model.ts';

const LIMITS = { statesMax: 1_000_000, bytesMax: 2 ** 30 };

/** Messages are sequences of records and strings, so that states need values that no text names. */
const POST = String.raw`---- MODULE Post ----
EXTENDS Naturals, Sequences, FiniteSets, TLC
CONSTANTS Node, Most
VARIABLES box, seen
vars == <<box, seen>>
Init == box = [n \in Node |-> <<>>] /\ seen = {}
Send(from, to) ==
  /\ Len(box[to]) < Most
  /\ box' = [box EXCEPT ![to] = Append(@, [by |-> from, text |-> ToString(Len(@))])]
  /\ UNCHANGED seen
Receive(n) ==
  /\ box[n] # <<>>
  /\ seen' = seen \union {<<Head(box[n]).by, n>>}
  /\ box' = [box EXCEPT ![n] = Tail(@)]
Next == \E n \in Node : Receive(n) \/ \E to \in Node : Send(n, to)
Spec == Init /\ [][Next]_vars /\ \A n \in Node : WF_vars(Receive(n))
Early == TLCGet("level") < 9
Look == <<box, TLCGet("level") > 4>>
Read == \A n \in Node : box[n] # <<>> ~> box[n] = <<>>
Silent == Cardinality(seen) < 4
====`;

const ASKED = {
  'every state': {},
  'up to symmetry': { symmetry: 'Permutations(Node)' },
  'within a constraint': { constraints: ['Early'] },
  'a breach': { invariants: ['Silent'] },
  'what must come true': { properties: ['Read'] },
} as const;

function post(asked: Parameters<typeof configurationFromArguments>[0], view?: string): Specification {
  const constants = { Node: '{n1, n2}', Most: '2' };
  const { configuration } = configurationFromArguments({ specification: 'Spec', constants, ...asked });
  if (configuration === undefined) throw new Error('the arguments cannot be read');
  const specification = specificationOf(POST, undefined, configuration);
  const definition = view === undefined ? undefined : specification.definitions.get(view);
  return definition === undefined
    ? specification
    : { ...specification, checked: { ...specification.checked, view: definition } };
}

/** Each search gets three times the steps of the one before, so that one can also judge what must come true. */
function inSlices(read: () => Specification): { readonly outcome: CheckOutcome; readonly slices: number } {
  let bytes: Uint8Array | undefined;
  for (let slices = 1; ; slices++) {
    const part = new SpecificationCheck(read(), LIMITS, bytes && new ByteReader(bytes));
    const outcome = part.run(stepBudget(30 * 3 ** slices));
    if (outcome.reason === undefined) return { outcome, slices };
    if (part.search.hasAdvanced) bytes = saved(part);
  }
}

function saved(part: SpecificationCheck): Uint8Array {
  const into = new ByteWriter(2 ** 24);
  part.save(into);
  return into.written.slice();
}

function told({ verdict, counts, finding, neverFired }: CheckOutcome): object {
  const { bytes: _, ...counted } = counts;
  return { verdict, counted, neverFired, trace: finding?.trace.map(({ action, changes }) => [action, changes]) };
}

test.each(Object.entries(ASKED))('%s', (_, asked) => {
  const { outcome, slices } = inSlices(() => post(asked));
  expect(slices).toBeGreaterThan(2);
  expect(told(outcome)).toEqual(told(check(post(asked))));
});

test('under a view that looks at the level', () => {
  const { outcome, slices } = inSlices(() => post({}, 'Look'));
  expect(slices).toBeGreaterThan(2);
  expect(told(outcome)).toEqual(told(check(post({}, 'Look'))));
});

test('nothing is kept of a state whose successors were not all made', () => {
  const many = "VARIABLE x\nInit == x = 0\nNext == x' = 1 \\/ (x = 1 /\\ \\E y \\in 0 .. 9999 : x' = y)";
  const read = () => specificationOf(`---- MODULE Many ----\nEXTENDS Naturals\n${many}\n====`);
  const part = new SpecificationCheck(read(), { ...LIMITS, statesMax: 5000 });
  const { counts, reason } = part.run(stepBudget(1e9));
  expect(reason).toBe('5000 states were reached');
  expect(counts.waiting).toBeGreaterThan(0);
  const outcome = new SpecificationCheck(read(), LIMITS, new ByteReader(saved(part))).run(stepBudget(1e9));
  expect(told(outcome)).toEqual(told(new SpecificationCheck(read(), LIMITS).run(stepBudget(1e9))));
});

test('what another specification saved is refused', () => {
  const part = new SpecificationCheck(post({}), LIMITS);
  part.run(stepBudget(500));
  const other = specificationOf('---- MODULE O ----\nVARIABLE x\nInit == x = "a"\nNext == x\' = "b"\n====');
  expect(() => new SpecificationCheck(other, LIMITS, new ByteReader(saved(part)))).toThrow(FailureError);
});

/** A search that is repeatedly saved and resumed has the same result as an uninterrupted search. */
import { expect, test } from 'vitest';
import { stepBudget } from '../../../kernel/budget.ts';
import { FailureError } from '../../../kernel/failure.ts';
import { ByteReader, ByteWriter } from '../../model-checker/explore/checkpoint-codec.ts';
import { configurationFromArguments } from '../configuration/parse-configuration.ts';
import type { Specification } from '../names/specification.ts';
import { type CheckOutcome, SpecificationCheck } from './check-specification.ts';
import { check, specificationOf } from './testdata/read-model.ts';

const LIMITS = { statesMax: 1_000_000, bytesMax: 2 ** 30 };

/** Messages are built from records and strings at run time, so the checkpoint must include the value store. */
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

const CASES = {
  'resumes an exhaustive search': {},
  'resumes a search with symmetry': { symmetry: 'Permutations(Node)' },
  'resumes a search with a constraint': { constraints: ['Early'] },
  'resumes a search that finds a violation': { invariants: ['Silent'] },
  'resumes the counts and witnesses of _POSSIBLE': { possible: ['seen # {}', "seen' # seen"] },
  'resumes a liveness check': { properties: ['Read'] },
} as const;

function post(options: Parameters<typeof configurationFromArguments>[0], view?: string): Specification {
  const constants = { Node: '{n1, n2}', Most: '2' };
  const { configuration } = configurationFromArguments({ specification: 'Spec', constants, ...options });
  if (configuration === undefined) throw new Error('the arguments cannot be parsed');
  const specification = specificationOf(POST, undefined, configuration);
  const definition = view === undefined ? undefined : specification.definitions.get(view);
  return definition === undefined
    ? specification
    : { ...specification, checked: { ...specification.checked, view: definition } };
}

/**
 * Each slice gets three times the budget of the previous slice, so that one eventually completes the liveness check.
 */
function runInSlices(read: () => Specification): { readonly outcome: CheckOutcome; readonly slices: number } {
  let bytes: Uint8Array | undefined;
  for (let slices = 1; ; slices++) {
    const partial = new SpecificationCheck(read(), LIMITS, bytes && new ByteReader(bytes));
    const outcome = partial.run(stepBudget(30 * 3 ** slices));
    if (outcome.reason === undefined) return { outcome, slices };
    if (partial.search.hasAdvanced) bytes = saveCheckpoint(partial);
  }
}

function saveCheckpoint(partial: SpecificationCheck): Uint8Array {
  const into = new ByteWriter(2 ** 24);
  partial.save(into);
  return into.written.slice();
}

function comparable({ verdict, counts, finding, neverFired, witnesses }: CheckOutcome): object {
  const { bytes: _, ...counted } = counts;
  const reached = witnesses.map(({ name, count, trace }) => [name, count, trace.map(({ changes }) => changes)]);
  return {
    verdict,
    counted,
    neverFired,
    reached,
    trace: finding?.trace.map(({ action, changes }) => [action, changes]),
  };
}

test.each(Object.entries(CASES))('%s', (_, options) => {
  const { outcome, slices } = runInSlices(() => post(options));
  expect(slices).toBeGreaterThan(2);
  expect(comparable(outcome)).toEqual(comparable(check(post(options))));
});

test('resumes a search with a view that reads the level', () => {
  const { outcome, slices } = runInSlices(() => post({}, 'Look'));
  expect(slices).toBeGreaterThan(2);
  expect(comparable(outcome)).toEqual(comparable(check(post({}, 'Look'))));
});

test('a checkpoint omits the successors of a partially explored state', () => {
  const many = "VARIABLE x\nInit == x = 0\nNext == x' = 1 \\/ (x = 1 /\\ \\E y \\in 0 .. 9999 : x' = y)";
  const read = () => specificationOf(`---- MODULE Many ----\nEXTENDS Naturals\n${many}\n====`);
  const partial = new SpecificationCheck(read(), { ...LIMITS, statesMax: 5000 });
  const { counts, reason } = partial.run(stepBudget(1e9));
  expect(reason).toBe('state limit of 5000 reached');
  expect(counts.waiting).toBeGreaterThan(0);
  const outcome = new SpecificationCheck(read(), LIMITS, new ByteReader(saveCheckpoint(partial))).run(stepBudget(1e9));
  expect(comparable(outcome)).toEqual(comparable(new SpecificationCheck(read(), LIMITS).run(stepBudget(1e9))));
});

test('rejects a checkpoint of a different specification', () => {
  const partial = new SpecificationCheck(post({}), LIMITS);
  partial.run(stepBudget(500));
  const other = specificationOf('---- MODULE O ----\nVARIABLE x\nInit == x = "a"\nNext == x\' = "b"\n====');
  expect(() => new SpecificationCheck(other, LIMITS, new ByteReader(saveCheckpoint(partial)))).toThrow(FailureError);
});

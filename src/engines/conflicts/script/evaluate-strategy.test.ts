import { describe, expect, test } from 'vitest';
import { buildScript } from './causal-script.ts';
import { evaluateStrategy } from './evaluate-strategy.ts';
import type { FamilyName } from './families.ts';
import { markText } from './marked-text.ts';
import { readScript } from './read-script.ts';
import { strategiesFor } from './strategies.ts';

/** For each strategy, the merged value and the lost steps with their reasons. */
function compare(family: FamilyName, lines: readonly string[]) {
  const steps = readScript(lines);
  const { steps: marked, decode } =
    family === 'text' ? markText(steps, false) : { steps, decode: (value: unknown) => value };
  const script = buildScript(marked);
  return Object.fromEntries(
    strategiesFor(family, script).map((strategy) => {
      const { merged, lost, anomalies } = evaluateStrategy(strategy, family, script);
      const reasons = lost.map(({ update, because }) => `${update.id}: ${because}`);
      return [strategy.name, { merged: decode(merged), lost: reasons, anomalies }];
    }),
  );
}

/** Shapiro et al., INRIA RR-7506, sections 3.3.2 to 3.3.5. */
describe('sets', () => {
  test('a 2P-set cannot re-add a removed element', () => {
    const { two_phase_set: twoPhase, or_set: orSet } = compare('set', ['A: add(x)', 'A: remove(x)', 'A: add(x)']);
    expect(twoPhase).toEqual({ merged: [], lost: ['e3: has no effect after e2'], anomalies: [] });
    expect(orSet).toEqual({ merged: ['x'], lost: [], anomalies: [] });
  });

  test('in an OR-set an add wins over a concurrent remove', () => {
    const { or_set: orSet, two_phase_set: twoPhase } = compare('set', [
      'A: add(x)',
      'sync',
      'B: remove(x)',
      'A: add(x)',
    ]);
    expect(orSet).toEqual({ merged: ['x'], lost: ['e3: e4 is concurrent and wins'], anomalies: [] });
    expect(twoPhase).toEqual({ merged: [], lost: ['e4: e3 is concurrent and wins'], anomalies: [] });
  });

  test('a PN-set keeps an element that was added twice and removed once', () => {
    expect(compare('set', ['A: add(x)', 'B: add(x)', 'sync', 'A: remove(x)']).pn_set).toMatchObject({ merged: ['x'] });
  });

  /** DeCandia et al. 2007, section 4.4: deleted items can resurface. */
  test('merging shopping carts by union resurrects a removed item', () => {
    const { union, or_set: orSet } = compare('set', [
      'A: add(book)',
      'A: add(pen)',
      'B merges A',
      'A: remove(book)',
      'B: add(ink)',
    ]);
    expect(union).toMatchObject({
      merged: ['book', 'ink', 'pen'],
      lost: ['e4: the surviving value does not include this update'],
    });
    expect(orSet).toMatchObject({ merged: ['ink', 'pen'], lost: [] });
  });
});

test('last write wins keeps one of two concurrent amounts', () => {
  const { lww, max, pn_counter: counter } = compare('counter', ['A: increment(2)', 'B: increment(3)']);
  expect(counter).toMatchObject({ merged: 5, lost: [] });
  expect(lww).toMatchObject({ merged: 3, lost: ['e1: the surviving value does not include this update'] });
  expect(max).toMatchObject({ merged: 3, lost: ['e1: the surviving value does not include this update'] });
});

test('last write wins discards a write with a lagging clock, but an LWW-register does not', () => {
  const { lww, lww_register: register } = compare('register', ['A: write(x) @ 200', 'B merges A', 'B: write(y) @ 100']);
  expect(lww).toMatchObject({ merged: 'x', lost: ['e3: causally follows e1, but has a smaller timestamp'] });
  expect(register).toMatchObject({ merged: 'y', lost: [] });
});

describe('text', () => {
  test('counts lost text by character', () => {
    const { fugue, lww } = compare('text', [
      'A: insert(0, "one ")',
      'B: insert(0, "two ")',
      'B merges A',
      'B: delete(0, 4)',
    ]);
    expect(fugue).toEqual({ merged: 'two ', lost: [], anomalies: [] });
    expect(lww).toEqual({ merged: '', lost: ['e1: the text is missing although it was never deleted'], anomalies: [] });
  });

  test('detects interleaving inside shared text', () => {
    const lines = ['A: insert(0, "()")', 'B merges A', ...Array.from('cba', (letter) => `A: insert(1, "${letter}")`)];
    const { fugue, rga } = compare('text', [...lines, ...Array.from('321', (digit) => `B: insert(1, "${digit}")`)]);
    expect(fugue).toMatchObject({ merged: '(abc123)', anomalies: [] });
    expect(rga).toMatchObject({ merged: '(1a2b3c)', anomalies: ['interleaves the text of two nodes here'] });
  });
});

/** The compatibility test: everything that worked in a release still works and returns the same results. */
import { describe, expect, test } from 'vitest';
import { type Fact, factChanges, factsOf } from './facts.ts';
import { callChanges, type RecordedCall } from './recorded-calls.ts';
import { compareWithAccepted, covers, REAL_TIME_TOOL, RELEASES, read } from './releases.ts';
import type { Direction, Shape } from './shape.ts';
import { shapeChanges } from './shape-changes.ts';
import { currentSurface, type Surface, surfaceChanges } from './surface.ts';

test.each(RELEASES)('everything that release %s offered still works', async (release) => {
  const changes = surfaceChanges(read<Partial<Surface>>(`${release}/surface.yaml`), await currentSurface());
  for (const call of read<RecordedCall[]>(`${release}/answers.yaml`))
    if (call.call !== REAL_TIME_TOOL) changes.push(...(await callChanges(call)));
  // Other files check the remaining entries.
  const outcome = compareWithAccepted(
    release,
    changes,
    (change) => !change.startsWith('fields ') && !change.startsWith(`${REAL_TIME_TOOL} {`),
  );
  expect(outcome).toEqual({ unaccepted: [], obsolete: [] });
});

test('an accepted change must match the whole line, and * matches any part of it', () => {
  expect(covers('answers a.*: is gone', 'answers a.rows[].b: is gone')).toBe(true);
  expect(covers('answers a.*: is gone', 'answers ab.rows: is gone')).toBe(false);
  expect(covers('answers a.b', 'answers a.b: is gone')).toBe(false);
});

describe('detection of breaking changes', () => {
  test.each<[Direction, Shape, Shape, string]>([
    ['input', { 'a?': 'integer' }, {}, 'a: is gone'],
    ['input', { 'a?': 'integer' }, { a: 'integer' }, 'a: could be left out, and is required'],
    ['input', {}, { a: 'integer' }, 'a: was unknown, and is required'],
    ['input', 'integer 1..9', 'integer 1..5', ': took integer 1..9, takes integer 1..5'],
    ['input', 'number 0..1', 'number >0..1', ': took number 0..1, takes number >0..1'],
    ['input', 'string ..9', 'string ..9 /^a/', ': took string ..9, takes string ..9 /^a/'],
    ['input', 'integer 1..9 = 3', 'integer 1..9 = 4', ': left out, it was 3, and is 4'],
    ['input', 'number', 'integer', ': was number, is integer'],
    ['input', 'word fast safe', 'word fast', ': safe is refused'],
    ['input', 'word fast safest', 'string ..5', ': took word fast safest, takes string ..5'],
    ['input', ['integer', 'string'], ['integer', 'boolean'], ': was string, is integer'],
    ['input', { 'a list 1..9': 'integer' }, { 'a list 2..9': 'integer' }, 'a: took list 1..9, takes list 2..9'],
    ['input', { 'a list': { 'b?': 'integer' } }, { 'a list': {} }, 'a[].b: is gone'],
    ['output', { a: 'integer' }, { 'a?': 'integer' }, 'a: was always there, and may be missing'],
    ['output', { 'a map': 'integer' }, { 'a map': 'number' }, 'a{}: was integer, is number'],
    ['output', 'word holds violated', 'word holds broken', ': violated is never answered any more'],
    ['output', 'integer', ['integer', 'string'], ': was integer, is string'],
  ])('%s: %j became %j', (side, before, now, change) => {
    expect(shapeChanges(before, now, side, '')).toEqual([change]);
  });

  test.each<[Direction, Shape, Shape]>([
    ['input', { a: 'integer 1..5' }, { 'a?': 'integer 0..9', 'b?': 'string' }],
    ['input', { a: 'word fast' }, { a: 'word fast safe' }],
    ['input', { a: 'word fast safe' }, { a: 'string 1..9' }],
    ['input', { a: 'integer' }, { a: ['string', 'number'] }],
    ['input', { 'a list 1..5': 'integer' }, { a: ['string', { '_ list 1..9': 'integer' }] }],
    ['output', { 'a?': 'number' }, { a: 'integer', b: 'string' }],
    ['output', { a: 'word holds' }, { a: 'word holds unknown' }],
  ])('%s: %j to %j is compatible', (side, before, now) => {
    expect(shapeChanges(before, now, side, '')).toEqual([]);
  });

  test('detects a changed unit, and ignores new list items and reworded text', () => {
    const facts = factsOf({ share: 0.123456, nodes: [{ id: 'a', text: 'It is up.' }] }) as Fact;
    expect(facts).toEqual({ share: 0.12346, nodes: [{ id: 'a' }] });
    expect(factChanges(facts, { share: 0.1235, nodes: [{ id: 'b' }, { id: 'a', text: 'Up.' }] }, 'x')).toEqual([]);
    expect(factChanges(facts, { share: 12.3456, nodes: [] }, 'x')).toEqual([
      'x.share: was 0.12346, is 12.3456',
      'x.nodes[0]: is gone',
    ]);
  });
});

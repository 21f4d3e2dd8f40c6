import { describe, expect, test } from 'vitest';
import { holdsIfExercised, unknown, violated, weakestBasis, withNotes } from './verdict.ts';

const evidence = { summary: 'All reads are fresh.', basis: 'observed', exercised: { reads: 3, writes: 0 } } as const;
const read = { isMet: true, missing: 'No read returned', remedy: 'record reads' };
const write = { isMet: false, missing: 'No write was acknowledged', remedy: 'record writes' };

describe('holdsIfExercised', () => {
  test('holds with its basis and counts when every requirement is met', () => {
    expect(holdsIfExercised({ ...evidence, requires: [read], unused: [] })).toEqual({ ...evidence, verdict: 'holds' });
  });

  test('is unknown when a requirement is unmet, and says what is missing and how to supply it', () => {
    expect(holdsIfExercised({ ...evidence, requires: [read, write], unused: [] })).toEqual({
      ...evidence,
      verdict: 'unknown',
      summary: 'No write was acknowledged: record writes.',
    });
  });

  test('names every unmet requirement in order', () => {
    const { summary } = holdsIfExercised({ ...evidence, requires: [write, { ...read, isMet: false }], unused: [] });
    expect(summary).toBe('No write was acknowledged: record writes. No read returned: record reads.');
  });

  test('is unknown when unused input could change the verdict, and names it before the requirements', () => {
    const unused = [{ what: 'Line 4 was not read', remedy: 'pass whole lines' }];
    expect(holdsIfExercised({ ...evidence, requires: [read], unused }).verdict).toBe('unknown');
    expect(holdsIfExercised({ ...evidence, requires: [write], unused }).summary).toBe(
      'Line 4 was not read: pass whole lines. No write was acknowledged: record writes.',
    );
  });

  test('holds despite harmless unused input, and names it', () => {
    const unused = [{ what: 'Line 4 was skipped', harmlessBecause: 'it repeats line 3' }];
    expect(holdsIfExercised({ ...evidence, requires: [read], unused })).toMatchObject({
      verdict: 'holds',
      summary: 'All reads are fresh. Line 4 was skipped: it repeats line 3.',
    });
  });

  test.each([{}, { reads: 0 }])('is unknown when the counts are %j, even if all requirements are met', (exercised) => {
    const verdict = holdsIfExercised({ ...evidence, exercised, requires: [read], unused: [] });
    expect(verdict).toMatchObject({ verdict: 'unknown', summary: expect.stringMatching(/^Nothing was exercised: /) });
  });
});

test('violated and unknown carry the basis and the counts too', () => {
  expect(violated(evidence)).toEqual({ ...evidence, verdict: 'violated' });
  expect(unknown(evidence)).toEqual({ ...evidence, verdict: 'unknown' });
});

test('notes follow the summary, and empty ones are dropped', () => {
  expect(withNotes(violated(evidence), ['', 'seed had no effect.'])).toEqual({
    ...evidence,
    verdict: 'violated',
    summary: 'All reads are fresh. seed had no effect.',
  });
});

test('a combined result has the weakest basis of its parts', () => {
  expect(weakestBasis(['proof', 'sampled', 'exhaustive'])).toBe('sampled');
  expect(weakestBasis(['proof'])).toBe('proof');
  expect(weakestBasis([])).toBe('observed');
});

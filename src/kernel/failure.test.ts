import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { attempt, FAILURE_CODES, FailureError, fail, renderFailure, renderReceived } from './failure.ts';
import { InvariantError, invariant, unreachable } from './invariant.ts';

const root = fileURLToPath(new URL('../../', import.meta.url));
const sources = ['src', 'tools']
  .flatMap((folder) =>
    readdirSync(`${root}${folder}`, { recursive: true, encoding: 'utf8' }).map((file) => join(folder, file)),
  )
  .filter((path) => path.endsWith('.ts') && !path.endsWith('.test.ts') && !path.includes('testdata'))
  .map((path) => ({ path, text: readFileSync(`${root}${path}`, 'utf8') }));

describe('failure codes', () => {
  test.each(Object.entries(FAILURE_CODES))('%s has the form domain/reason and a one-line description', (code, line) => {
    expect(code).toMatch(/^[a-z]+\/[a-z][a-z_]*[a-z]$/);
    expect(line).toMatch(/^[A-Z][^\n]{10,120}\.$/);
  });

  test('are listed by domain, in alphabetical order of domains', () => {
    const domains = Object.keys(FAILURE_CODES).map((code) => code.split('/')[0] ?? '');
    expect(domains).toEqual(domains.toSorted());
  });

  test('are each used as a string literal in another non-test source file', () => {
    const others = sources.filter(({ path }) => path !== join('src', 'kernel', 'failure.ts'));
    const unused = Object.keys(FAILURE_CODES).filter((code) => !others.some(({ text }) => text.includes(`'${code}'`)));
    expect(unused).toEqual([]);
  });
});

describe('messages', () => {
  // A stub answers with the messages of its vendor, and the reason for an unknown verdict is a sentence of the summary.
  const messages = sources
    .filter(({ path }) => !path.includes(join('stubs', 'stripe')) && !path.endsWith(join('search', 'incomplete.ts')))
    .flatMap(({ text }) => messagesIn(text));

  /** Extracts the string literals after `message:`, including both branches of a conditional. */
  function messagesIn(source: string): string[] {
    const literal = String.raw`(?:'((?:[^'\\]|\\.)*)'|\`((?:[^\`\\]|\\.)*)\`)`;
    const pattern = new RegExp(String.raw`\bmessage:\s*(?:[^,;'\`]*\?\s*${literal}\s*:\s*)?${literal}`, 'g');
    return [...source.matchAll(pattern)].flatMap((match) => match.slice(1).filter((text) => text !== undefined));
  }

  test('are found in the sources', () => {
    expect(messages.length).toBeGreaterThan(80);
    expect(messages).toContain('a bearer token is required');
    expect(messages).toContain('the bearer token is not valid for this server');
  });

  test('are clauses that start in lowercase and have no trailing period', () => {
    // Redlock, acronyms and words with an inner capital are proper names.
    const wrong = messages.filter((message) => /^(?!Redlock\b)[A-Z][a-z]*\b/.test(message) || message.endsWith('.'));
    expect(wrong).toEqual([]);
  });
});

describe('attempt', () => {
  const details = { message: 'no such node', nextStep: 'Name another.' };

  test('turns a failure into a value', () => {
    expect(attempt(() => fail('quorum/unknown_node', details))).toEqual({
      ok: false,
      failure: { code: 'quorum/unknown_node', ...details },
    });
  });

  test('returns the value of a successful action', () => {
    expect(attempt(() => 7)).toEqual({ ok: true, value: 7 });
  });

  test('rethrows internal errors', () => {
    expect(() => attempt(() => invariant(false, 'two is three'))).toThrow(InvariantError);
    expect(() =>
      attempt(() => {
        throw new RangeError('bug');
      }),
    ).toThrow(RangeError);
  });

  test('an uncaught failure includes its code in the error message', () => {
    expect(() => fail('quorum/unknown_node', details)).toThrow(FailureError);
    expect(() => fail('quorum/unknown_node', details)).toThrow('quorum/unknown_node: no such node');
  });
});

describe('rendering', () => {
  test('renders three lines: the message, the received and expected values, and the next step', () => {
    const text = renderFailure({
      code: 'input/invalid',
      message: 'an argument is not valid',
      path: 'nodes[2].capacity',
      received: '-1',
      expected: 'more than 0',
      nextStep: 'Set it to 1000.',
    });
    expect(text).toBe(
      'input/invalid: an argument is not valid (at nodes[2].capacity)\ngot -1; expected more than 0\nNext: Set it to 1000.',
    );
  });

  test('the second line is omitted if it would be empty', () => {
    expect(renderFailure({ code: 'call/cancelled', message: 'cancelled', nextStep: 'Call again.' })).toBe(
      'call/cancelled: cancelled\nNext: Call again.',
    );
  });

  test.each([
    [Number.NaN, 'NaN'],
    [Number.NEGATIVE_INFINITY, '-Infinity'],
    ['5', '"5"'],
    [undefined, 'undefined'],
    [null, 'null'],
    [{ a: [1] }, '{"a":[1]}'],
  ])('the received value is shown unchanged: %s', (value, text) => {
    expect(renderReceived(value)).toBe(text);
  });

  test('truncates long values and reports their length', () => {
    const text = renderReceived('x'.repeat(1_000_000));
    expect(text).toHaveLength(120 + '… (1000002 characters)'.length);
    expect(text.endsWith('… (1000002 characters)')).toBe(true);
  });
});

describe('invariants', () => {
  test('report the violated condition', () => {
    expect(() => invariant(0, 'the sum is positive')).toThrow('invariant violated: the sum is positive');
    expect(() => invariant(1, 'the sum is positive')).not.toThrow();
  });

  test('unreachable reports the unhandled value', () => {
    expect(() => unreachable({ kind: 'new' } as never)).toThrow('unhandled case {"kind":"new"}');
  });
});

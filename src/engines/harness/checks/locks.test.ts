import { expect, test } from 'vitest';
import { createPrng } from '../../../kernel/prng.ts';
import type { ClientOperation } from '../operation-log.ts';
import { recordedRun, SERVERS } from '../testdata/recorded-run.ts';
import { checkLocks } from './locks.ts';

interface Hold {
  readonly token: number | string;
  readonly startMs: number;
  readonly endMs: number;
  readonly releaseMs?: number;
  readonly key?: number;
}

function check(holds: readonly Hold[]) {
  const operations = holds.flatMap(({ token, startMs, endMs, releaseMs, key = 0 }, owner): ClientOperation[] => {
    const common = { process: `c${owner}`, node: owner % 3, key, input: owner };
    const acquire = { ...common, f: 'acquire', outcome: 'ok', output: token, startMs, endMs } as const;
    if (releaseMs === undefined) return [acquire];
    return [acquire, { ...common, f: 'release', outcome: 'open', startMs: releaseMs }];
  });
  return checkLocks(recordedRun({ command: SERVERS, workload: 'lock', operations }));
}

test('a second holder is a violation during the lease, but not after it', () => {
  const first = { token: 1, startMs: 0, endMs: 10 };
  expect(check([first, { token: 2, startMs: 20, endMs: 30 }])[0]?.text).toBe(
    'two clients held lock 0 at once: c0 from n0 with token 1, and 20 ms later c1 from n1 with token 2',
  );
  expect(check([first, { token: 2, startMs: 1_990, endMs: 2_010 }])).toEqual([]);
});

test('tokens above 2^53 are compared exactly', () => {
  const findings = check([
    { token: '9007199254740993', startMs: 0, endMs: 1, releaseMs: 2 },
    { token: '9007199254740992', startMs: 3, endMs: 4 },
  ]);
  expect(findings[0]?.text).toMatch(/^the fencing token of lock 0 decreased: c0 from n0 got 9007199254740993,/);
});

test('the sweeps agree with a comparison of all pairs', () => {
  const rng = createPrng(1);
  const results = new Set<string>();
  for (let round = 0; round < 500; round++) {
    const holds = Array.from({ length: 4 }, () => {
      const startMs = 3_000 * rng.nextFloat();
      const endMs = startMs + 1_200 * rng.nextFloat();
      return { token: rng.nextInt(12), key: rng.nextInt(2), startMs, endMs, releaseMs: endMs + 900 * rng.nextFloat() };
    });
    const pairs = holds.flatMap((a) => holds.filter((b) => b !== a && b.key === a.key).map((b) => [a, b] as const));
    const isHeld = (hold: (typeof holds)[number], atMs: number): boolean =>
      hold.endMs <= atMs && atMs < hold.releaseMs && atMs < hold.startMs + 1_000;
    const expected = [
      ...(pairs.some(([a, b]) => isHeld(a, b.endMs) && isHeld(b, b.endMs)) ? ['lock-shared'] : []),
      ...(pairs.some(([a, b]) => a.token === b.token || (a.endMs < b.startMs && a.token > b.token))
        ? ['token-not-increasing']
        : []),
    ];
    expect(check(holds).map(({ kind }) => kind)).toEqual(expected);
    results.add(expected.join());
  }
  expect(results.size).toBe(4);
});

test('an owner that repeats its acquisition does not conflict with itself', () => {
  const common = { process: 'c1', node: 0, key: undefined, f: 'acquire', outcome: 'ok', output: { value: 1 } } as const;
  const kindsOf = (...owners: number[]): string[] => {
    const operations = owners.map((value, at) => ({ ...common, input: { key: 0, value }, startMs: at, endMs: at + 5 }));
    return checkLocks(recordedRun({ workload: 'lock', operations })).map(({ kind }) => kind);
  };
  expect(kindsOf(7, 7)).toEqual([]);
  expect(kindsOf(7, 8)).toEqual(['lock-shared', 'token-not-increasing']);
});

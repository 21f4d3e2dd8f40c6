/** A stub can make a client wait for a date, which may be far beyond the quiet period that ends a run. */
import { expect, test } from 'vitest';
import type { Testbed } from '../../../../kernel/services/testbed.ts';
import type { State } from '../../testdata/memory-testbed.ts';
import { every, increment, resultOf, steps } from '../../testdata/programs.ts';
import { action } from '../../testdata/runs.ts';
import { search } from '../../testdata/search-in-memory.ts';

const MONTH_MS = 30 * 86_400_000;
const WAIT = { stub: 'api', path: '/wait' };

/** Records how long each client has waited. */
function stubbed(waitsMs = new Set<number>()): Partial<Testbed> {
  return {
    send(this: Testbed, _actor, { path }, onResponse) {
      const headers = { location: `/${this.wallMs()}`, 'retry-after': String(MONTH_MS / 1_000) };
      if (path !== WAIT.path) waitsMs.add(this.wallMs() - Number(path.slice(1)));
      onResponse({ status: path === WAIT.path ? 307 : 200, headers, body: '', cookies: [] });
    },
  };
}

test.each([
  ['an action', []],
  ['the setup', action('A', WAIT).requests],
])('%s waits for a month beside a polling worker', async (_, setup) => {
  const waitsMs = new Set<number>();
  const record = await search({
    actions: [steps()],
    workers: { poller: every(1_000, steps(['get', 'jobs'])) },
    finally: ({ responses }) => responses.map(({ status }) => Number(status)).join() !== '200,200',
    plan: { setup, actions: [action('A', WAIT, WAIT)] },
    testbed: stubbed(waitsMs),
  });
  expect(resultOf(record)).toBe('holds');
  expect([...waitsMs]).toEqual([MONTH_MS]);
  expect(record.horizonMs).toBe(0);
});

test('a daily job runs on each day of the wait with the exact clock', async () => {
  const record = await search(
    {
      actions: [steps()],
      workers: { daily: every(MONTH_MS / 30, increment) },
      never: ({ data, responses }) => responses.length > 0 && (data.n ?? 0) < 30,
      plan: { actions: [action('A', WAIT)] },
      testbed: stubbed(),
    },
    { scenario: { order: ['A'], deviations: [], isExact: true } },
  );
  expect(record.shown).toMatchObject({ violation: undefined, pending: undefined, responses: [{ ok: true }] });
});

const DAY_MS = MONTH_MS / 30;

/** The worker stands for a service that notices a change at the stub half a day after its timer. */
test.each([
  ['finally', 0, 'violated', 'holds'],
  ['never', 1, 'holds', 'violated'],
] as const)('a %s check covers the day after the last timer of a stub', async (when, failsAt, without, withTimer) => {
  const hasViolation = async (timerMs: number): Promise<boolean> => {
    let startMs = 0;
    let wallMs = (): number => 0;
    const { shown } = await search(
      {
        actions: [steps(['set', 'paid', 1])],
        workers: {
          late: every(DAY_MS / 4, function* () {
            if ((yield ['get', 'paid']) && wallMs() >= startMs + 3.5 * DAY_MS) yield ['set', 'n', 1];
          }),
        },
        [when]: ({ data }: State) => (data.n ?? 0) === failsAt,
        testbed: {
          onStep(this: Testbed, actor) {
            wallMs = () => this.wallMs();
            if (actor === 'A') startMs = this.wallMs();
          },
          lastStubTimerMs: () => startMs + timerMs,
        },
      },
      { scenario: { order: ['A'], deviations: [] } },
    );
    return shown?.violation !== undefined;
  };
  expect(await hasViolation(-Infinity)).toBe(without === 'violated');
  expect(await hasViolation(3 * DAY_MS)).toBe(withTimer === 'violated');
});

test('a run ends although a stub has a periodic timer', async () => {
  const record = await search({
    actions: [steps(['push', 'a'])],
    finally: () => false,
    testbed: {
      lastStubTimerMs(this: Testbed) {
        return this.wallMs() + DAY_MS;
      },
    },
  });
  expect(resultOf(record)).toBe('holds');
});

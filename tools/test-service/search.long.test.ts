import { describe, expect, test } from 'vitest';
import { CHARGE, run } from './testdata/project.ts';

const SUM = {
  'lost update': 'select n from counters where id = 1 and n <> (select count(*) from quorate.responses where ok)',
};

describe.each(['postgres', 'mysql'])('%s', (kind) => {
  const database = { [kind]: 'schema.sql' };

  test('a lost update differs from every serial order', async () => {
    const { verdict, rows } = await run({ ...database, actions: [{ post: '/increment', times: 2 }] });
    expect(verdict).toBe('violated');
    expect(rows).toEqual(['counters: n is "1" instead of "2"']);
  });

  test('row locks, deadlocks and injected errors lose no update', async () => {
    const result = await run(
      {
        ...database,
        actions: [{ post: '/both/1/2' }, { post: '/both/2/1' }],
        finally: SUM,
        allow_errors: ['deadlock', 500],
      },
      { faults: ['error'], schedules: 26 },
    );
    expect(result.summary).toMatch(
      /^No check failed in all \d+ schedules of 2 actions with at most one preemption or error/,
    );
  });

  test('a commit whose response is lost has still happened', async () => {
    const { summary, rows, steps } = await run({ ...database, actions: [{ post: '/increment/locked' }], finally: SUM });
    expect(summary).toBe('lost update: the response to commit was lost, and the client of A retried.');
    expect(steps?.[1]).toMatch(/for update \[1\] ⇒ SELECT 1 \(0\)$/);
    expect(rows).toEqual(['{"n":2}']);
  });
});

test('the statement that closes a lock cycle is the victim', async () => {
  const steps = ['A', 'B'].map((node) => ({ do: 'hold', node, at: 'update', count: 2 }));
  const result = await run(
    {
      postgres: 'schema.sql',
      actions: [{ post: '/both/1/2' }, { post: '/both/2/1' }],
      finally: SUM,
      allow_errors: ['deadlock', 500],
    },
    { scenario: { steps } },
  );
  expect(result.verdict).toBe('holds');
  expect(result.steps?.filter((step) => step.includes('⇒ ERROR: deadlock'))).toEqual([
    expect.stringContaining('B → postgres'),
  ]);
});

test('two preemptions reach every interleaving of two calls with two others', async () => {
  // ABAB and BABA are the only interleavings that need two preemptions.
  const check =
    "export default ({ calls }) => (calls.map(({ actor }) => actor).join('') === 'ABAB' ? 'found' : undefined);";
  const result = await run(
    { ...CHARGE, actions: [{ post: '/twice', times: 2 }], never: { alternated: 'check.mjs' }, faults: [] },
    {},
    { 'check.mjs': check },
  );
  expect(result.summary).toBe("alternated: B ran before A's POST /second; then A ran before B's POST /second.");
});

test('a failure replays, and passes once the call has a key', async () => {
  const { scenario, page_html: page } = await run(
    { ...CHARGE, never: { '<b>twice': 'twice.ts' } },
    { include: ['page_html'] },
  );
  expect(scenario?.steps).toEqual([
    { do: 'start', nodes: ['A'] },
    { do: 'drop', to: 'A', at: 'provider POST /charges' },
  ]);
  expect(page).toContain('&#60;b&#62;twice');
  expect((await run(CHARGE, { scenario, runs: 3 })).repeats).toEqual({ failed: 3, runs: 3 });
  expect((await run({ ...CHARGE, actions: [{ post: '/charge/k' }] }, { scenario })).verdict).toBe('holds');
});

test('one call and one response allow twelve faults, and setup supplies variables', async () => {
  const setup = [{ post: '/login', save: { token: 'user.token' } }];
  const result = await run(
    { ...CHARGE, setup, stubs: { provider: { 'POST /ch*': { status: 201 } } }, actions: [{ post: '/charge/$token' }] },
    { trace: {} },
  );
  expect(result).toMatchObject({
    verdict: 'holds',
    basis: 'exhaustive',
    exercised: {
      schedules: 13,
      outages: 1,
      post_write_outages: 1,
      gateway_errors: 1,
      late_requests: 1,
      client_timeouts: 1,
      lost_responses: 2,
      kills: 2,
      pauses: 1,
      errors: 1,
      lost_requests: 1,
    },
  });
  expect(result.steps?.[1]).toContain('(key t1) {"amount":5} ⇒ 201');
});

test('a kill loses the work that follows a response', async () => {
  const { summary } = await run({
    ...CHARGE,
    actions: [{ post: '/later' }],
    finally: { unsent: 'unsent.mjs' },
    faults: ['crash'],
  });
  expect(summary).toBe('unsent: A was killed after its response to POST /later.');
});

test('state in the memory of a process does not hide a bug', async () => {
  expect((await run({ ...CHARGE, actions: [{ post: '/once' }] })).verdict).toBe('violated');
});

test('only a pause expires a lease', async () => {
  const file = {
    redis: true,
    actions: [{ post: '/leased', times: 2 }],
    finally: { lost: { run: 'redis-cli -p $REDIS_PORT get n | grep -vx 2; true' } },
  };
  expect((await run(file, { faults: [], depth: 'quick' })).verdict).toBe('holds');
  expect((await run(file, { faults: ['pause'] })).summary).toBe('lost: A paused before SET n for 6 min.');
});

test('expiry does not repair a stale cache', async () => {
  const file = {
    redis: true,
    setup: [{ put: '/price/1' }],
    actions: { read: { get: '/fill' }, write: { put: '/price/2' } },
  };
  const stale = "select value from quorate.redis where key = 'cache' and value <> '2'";
  expect((await run({ ...file, finally: { stale } })).summary).toContain("stale: write ran before read's SET cache.");
  expect(await run(file)).toMatchObject({ verdict: 'unknown', summary: expect.stringContaining('expiring key cache') });
});

test('the reply to a blocking pop can be lost', async () => {
  const file = {
    ...CHARGE,
    redis: true,
    workers: { worker: 'node service.cjs pop' },
    actions: [{ post: '/enqueue' }],
    finally: { 'job lost': 'unsent.mjs' },
  };
  expect((await run(file, { faults: ['loss'] })).summary).toMatch(/^job lost: the response to BLPOP jobs was lost/);
});

test('workers do not consume seeded jobs before the search', async () => {
  const { summary } = await run({
    service: undefined,
    postgres: 'psql -qf schema.sql',
    stubs: ['provider'],
    workers: { relay: { run: 'node service.cjs poll', times: 2 } },
    never: {
      duplicate: "select path from quorate.calls where body->>'amount' = '5' group by path having count(*) > 1",
    },
  });
  expect(summary).toBe("duplicate: relay2 ran before relay1's POST /send/1.");
});

const GO_SLEEPER = `package main
import ("net/http"; "os"; "time"; "fmt")
func main() {
  start := time.Now().Unix()
  time.Sleep(50 * time.Minute)
  http.Get(fmt.Sprint(os.Getenv("PROVIDER_URL"), "/slept/", time.Now().Unix()-start >= 3000))
}`;
const PYTHON_SLEEPER = `import os, select, threading, time, urllib.request
start = time.time()
time.sleep(1000); threading.Event().wait(1000); select.select([], [], [], 1000)
urllib.request.urlopen(f"{os.environ['PROVIDER_URL']}/slept/{str(time.time() - start >= 3000).lower()}")`;

test.each([['python3 sleeper.py'], ...(process.arch === 'x64' ? [['go run sleeper.go']] : [])])(
  '%s sleeps in virtual time',
  async (command) => {
    const files = { 'sleeper.go': GO_SLEEPER, 'sleeper.py': PYTHON_SLEEPER };
    const { verdict, steps } = await run(
      { ...CHARGE, service: undefined, timeout_seconds: 500, actions: [{ run: command }] },
      { scenario: { steps: [] } },
      files,
    );
    expect(steps).toContainEqual(expect.stringContaining('GET /slept/true'));
    expect(verdict).toBe('holds');
  },
);

import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { attempt } from '../../../kernel/failure.ts';
import type { AnyDefinition } from '../definition.ts';
import { createScriptedCluster } from '../scripted-cluster.ts';
import { readSettings } from '../settings.ts';
import { runRandomSchedule } from '../testdata/random-schedule.ts';
import { runTranscript } from '../testdata/transcript.ts';
import { abdRegister } from './abd-register.ts';
import { abdRegisterDefinition } from './abd-register-definition.ts';

const definition = abdRegisterDefinition as unknown as AnyDefinition;

function configOf({
  nodes = 3,
  variant,
  settings = {},
}: {
  nodes?: number;
  variant?: string;
  settings?: Record<string, string>;
} = {}) {
  return abdRegisterDefinition.configure({
    nodes,
    settings: readSettings('abd-register', abdRegisterDefinition.settings, settings),
    ...(variant === undefined ? {} : { variant }),
  });
}

/** Servers 0 to 2, gateways 3 and 4. */
function clusterOf(options: Parameters<typeof configOf>[0] = {}) {
  const config = configOf(options);
  return createScriptedCluster({
    protocol: abdRegister,
    config,
    nodeCount: config.servers + config.gateways,
  });
}

const answersOf = (cluster: ReturnType<typeof clusterOf>) =>
  cluster.answered.map(({ request, response }) => [
    request.client,
    request.number,
    'value' in response ? response.value : response.status,
  ]);

describe('an operation', () => {
  test('costs 2n messages a phase, 4n in all, and reads what was written', () => {
    for (const nodes of [1, 3, 5]) {
      const cluster = clusterOf({ nodes });
      cluster.request(nodes, 0, 1, { kind: 'write', key: 4, value: 7 });
      const written = cluster.settle();
      cluster.request(nodes + 1, 1, 1, { kind: 'read', key: 4 });
      expect([written, cluster.settle()]).toEqual([4 * nodes, 4 * nodes]);
      expect(answersOf(cluster)).toEqual([
        [0, 1, 'ok'],
        [1, 1, 7],
      ]);
      expect(abdRegisterDefinition.messagesPerOperation?.(configOf({ nodes })).count).toBe(4 * nodes);
    }
  });

  test('reads null where nothing was written', () => {
    const cluster = clusterOf();
    cluster.request(3, 0, 1, { kind: 'read', key: 0 });
    cluster.settle();
    expect(answersOf(cluster)).toEqual([[0, 1, null]]);
  });

  test('goes on when a minority is down, and waits when a majority is', () => {
    const cluster = clusterOf();
    cluster.crash(0);
    cluster.request(3, 0, 1, { kind: 'write', key: 0, value: 1 });
    cluster.settle();
    cluster.crash(1);
    cluster.request(3, 0, 2, { kind: 'write', key: 0, value: 2 });
    cluster.settle();
    expect(answersOf(cluster)).toEqual([[0, 1, 'ok']]);
    cluster.restart(1);
    cluster.fire(3, 'retry');
    cluster.fire(3, 'retry');
    cluster.settle();
    expect(answersOf(cluster)).toEqual([
      [0, 1, 'ok'],
      [0, 2, 'ok'],
    ]);
  });

  test('that is repeated is answered again without being done again', () => {
    const cluster = clusterOf();
    cluster.request(3, 0, 1, { kind: 'write', key: 0, value: 1 });
    cluster.settle();
    cluster.request(3, 0, 1, { kind: 'write', key: 0, value: 1 });
    expect(cluster.settle()).toBe(0);
    expect(answersOf(cluster)).toEqual([
      [0, 1, 'ok'],
      [0, 1, 'ok'],
    ]);
  });

  test('that a restarted gateway repeats keeps its tag, so that it cannot come after later writes', () => {
    const cluster = clusterOf();
    cluster.request(3, 0, 1, { kind: 'write', key: 0, value: 1 });
    cluster.settle(9);
    cluster.crash(3);
    cluster.request(4, 1, 1, { kind: 'write', key: 0, value: 2 });
    cluster.settle();
    cluster.restart(3);
    cluster.request(3, 0, 1, { kind: 'write', key: 0, value: 1 });
    cluster.settle();
    cluster.request(4, 1, 2, { kind: 'read', key: 0 });
    cluster.settle();
    expect(answersOf(cluster)).toEqual([
      [1, 1, 'ok'],
      [0, 1, 'ok'],
      [1, 2, 2],
    ]);
  });

  test('does not count what servers said of another tag before the gateway restarted', () => {
    const cluster = clusterOf();
    cluster.request(3, 0, 1, { kind: 'write', key: 0, value: 1 });
    cluster.settle();
    cluster.request(4, 1, 1, { kind: 'read', key: 0 });
    // Queries, answers, updates; what the servers say to these stays on its way.
    for (const server of [0, 1, 2]) cluster.deliver(4, server);
    for (const server of [0, 1, 2]) cluster.deliver(server, 4);
    for (const server of [0, 1, 2]) cluster.deliver(4, server);
    cluster.crash(4);
    cluster.restart(4);
    cluster.request(3, 0, 2, { kind: 'write', key: 0, value: 2 });
    for (const server of [0, 1]) {
      cluster.deliver(3, server);
      cluster.deliver(server, 3);
    }
    cluster.deliver(3, 0);
    cluster.request(4, 1, 1, { kind: 'read', key: 0 });
    for (const server of [0, 1]) {
      cluster.deliver(4, server);
      cluster.deliver(server, 4, 1);
    }
    for (const server of [0, 1, 2]) cluster.deliver(server, 4);
    expect(cluster.states[4]).toMatchObject({ sessions: [{ phase: 'update', cell: { value: 2 }, heard: [] }] });
  });

  test('of another kind is refused', () => {
    const cluster = clusterOf();
    cluster.request(3, 0, 1, { kind: 'increment', key: 0 });
    expect(cluster.answered[0]?.response).toMatchObject({ status: 'failed' });
  });

  test('counts no server twice', () => {
    const cluster = clusterOf();
    cluster.request(3, 0, 1, { kind: 'read', key: 0 });
    cluster.deliver(3, 0);
    cluster.inFlight.push(...cluster.inFlight.filter(({ from }) => from === 0));
    cluster.deliver(0, 3, 0);
    cluster.deliver(0, 3, 0);
    expect(cluster.states[3]).toMatchObject({ sessions: [{ phase: 'query', heard: [0] }] });
  });
});

/** A write has reached n1 alone; a reader that hears n1 and n2 ends; a later one hears n2 and n3. */
const INVERSION = `request g1 0 1 write 0 1
settle
request g1 0 2 write 0 2
deliver g1 n1
deliver g1 n2
deliver n1 g1
deliver n2 g1
drop g1 n3
deliver g1 n1
drop g1 n2
drop g1 n3
# The write of 2 is at n1 alone. Client 1 reads from n1 and n2.
request g2 1 1 read 0
deliver g2 n1
deliver g2 n2
drop g2 n3
deliver n1 g2
deliver n2 g2
# A phase more: the reader stores what it found. Without it, it has answered already.
deliver g2 n2
deliver n2 g2
deliver g2 n3
deliver n3 g2
# Client 1 reads once more, now from n2 and n3.
request g2 1 2 read 0
deliver g2 n2
deliver g2 n3
drop g2 n1 2
deliver n2 g2
deliver n3 g2
settle
`;

describe('the read inversion', () => {
  test('does not happen when readers store what they found', async () => {
    const text = runTranscript({ definition, config: configOf(), script: INVERSION });
    expect(text).not.toContain('"value":1');
    await expect(
      `# ABD, section 3: a value that one reader has seen is seen by all later ones, although its write has reached one server only.\n${text}`,
    ).toMatchFileSnapshot('testdata/read-inversion-prevented.txt');
  });

  test('happens when they do not: 2, then 1', async () => {
    const text = runTranscript({
      definition,
      config: configOf({ variant: 'quorum-no-read-repair' }),
      script: INVERSION,
    });
    const told = text.split('\n').filter((line) => line.includes('tells client 1'));
    expect(told).toEqual([
      '  g2 tells client 1: {"status":"ok","value":2}',
      '  g2 tells client 1: {"status":"ok","value":1}',
    ]);
    await expect(
      `# The variant quorum-no-read-repair: client 1 reads 2 and then 1, which no order of the operations explains.\n${text}`,
    ).toMatchFileSnapshot('testdata/read-inversion.txt');
  });
});

describe('random schedules', () => {
  test('keep all properties, and settle', () => {
    const reached = new Set<string>();
    fc.assert(
      fc.property(fc.integer({ min: 0, max: 2 ** 31 }), fc.constantFrom(2, 3, 5), (seed, nodes) => {
        const outcome = runRandomSchedule({ definition, config: configOf({ nodes }), seed, steps: 400 });
        for (const name of outcome.reached) reached.add(name);
        expect(outcome).toMatchObject({ byHolds: undefined, byMonitors: undefined, unsettled: [] });
      }),
      { seed: 42, numRuns: 100 },
    );
    expect([...reached]).toEqual(['a value is read']);
  });

  test('break `stored by a quorum` when quorums do not meet, for check and monitor alike', () => {
    const config = configOf({ variant: 'quorums-do-not-meet' });
    const outcomes = Array.from({ length: 20 }, (_, seed) =>
      runRandomSchedule({ definition, config, seed, steps: 200 }),
    );
    expect(outcomes.some(({ byHolds }) => byHolds?.startsWith('stored by a quorum') === true)).toBe(true);
    for (const { byHolds, byMonitors } of outcomes) expect(byMonitors).toBe(byHolds);
  });
});

describe('a setup', () => {
  test('with no server, or an unknown variant, is refused', () => {
    for (const options of [{ nodes: 0 }, { nodes: 26 }, { variant: 'no-such' }])
      expect(attempt(() => configOf(options))).toMatchObject({ ok: false, failure: { code: 'input/invalid' } });
  });
});

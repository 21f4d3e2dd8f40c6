/**
 * Follows the advice of `run_simulation` for Redis Sentinel on real servers. The steps are read from the answer, and
 * any words that no step accounts for fail the check.
 */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { productById } from '../../src/catalog/products/catalog.ts';
import type { SimulationReport } from '../../tools/run-simulation/schema.ts';
import { toolCaller } from '../../tools/testdata/tool-caller.ts';
import { expectThat } from '../check.ts';
import { countLoss, judge, until } from './load.ts';
import { info, infoField, MASTER_NAME, SentinelCluster, type Server, send } from './sentinel-cluster.ts';

const { resultOf } = toolCaller<SimulationReport>('run_simulation');

const RUNBOOK = {
  summary: productById('redis-sentinel').recovery?.restartGuard?.action?.replace('{{master_name}}', '<name>') ?? '',
  assumptions: [],
};

const LAG_MS = 1500;
const DOWNTIME_MS = 1000;

export interface Switchover {
  /** A scenario of `run_simulation`, or the step of the runbooks before a restart. */
  readonly scenario: 'switchover' | 'leader-shutdown' | 'rolling-restart' | 'runbook';
  readonly config?: string;
  readonly downAfterMs?: number;
  readonly lags?: true;
  /** The call does not name the release. */
  readonly omitsRelease?: true;
  /** A procedure that must lose writes, instead of the advice. */
  readonly control?: string;
}

interface Operator {
  readonly cluster: SentinelCluster;
  /** The commands that restore the settings that the steps changed. */
  readonly undo: string[];
}

type Step = readonly [words: RegExp, run: (operator: Operator, command: string) => Promise<unknown>];

const STEPS: readonly Step[] = [
  [
    /^(?:reject writes on (?:it|the primary) with )?(CONFIG SET min-replicas-\S+ \d+)/,
    async ({ cluster, undo }, command) => {
      const setting = (await send(cluster.primary, `CONFIG GET ${command.split(' ')[2]}`)) as string[];
      undo.push(`CONFIG SET ${setting.join(' ')}`);
      await send(cluster.primary, command);
    },
  ],
  [/^run (CLIENT PAUSE \d+ WRITE)/, ({ cluster }, command) => send(cluster.primary, command)],
  [/^Wait until every replica reaches its current master_repl_offset/, ({ cluster }) => awaitOffset(cluster)],
  [
    /^run (SENTINEL FAILOVER <name>(?: COORDINATED)?)/,
    ({ cluster }, command) => send(cluster.sentinels[0] as Server, command.replace('<name>', MASTER_NAME)),
  ],
  [/^wait until the Sentinels name the new primary/, ({ cluster }) => awaitNewPrimary(cluster)],
  [/^When it is a replica/, ({ cluster }) => awaitDemotion(cluster)],
  [/^undo both settings/, ({ cluster, undo }) => Promise.all(undo.map((command) => send(cluster.primary, command)))],
  [/^run (CONFIG REWRITE)\. Its clients get errors[^.]*/, ({ cluster }, command) => send(cluster.primary, command)],
  [
    /^run (CONFIG SET appendonly yes) on every server/,
    ({ cluster }, command) => Promise.all(cluster.servers.map((server) => send(server, command))),
  ],
  [/^wait until INFO shows no AOF rewrite in progress or scheduled/, ({ cluster }) => awaitAof(cluster)],
  [/^run (CONFIG REWRITE)/, ({ cluster }, command) => Promise.all(cluster.servers.map((each) => send(each, command)))],
];

/** The start of the advice, and the sentences after it that have no step. These servers start without flags. */
const INTRODUCTION =
  /(?:To avoid the loss, (?:replace [^:]*: )?|(?:Before you stop the primary,|first) replace it: |Before any restart, )/;
const END = /^(?:$|Writes pause|From Valkey|Change a flag|Assumed|When the old leader returns|settings\.)/;

/** The simulation blocks the event loop, so every answer is computed before the clients of any trial start. */
export type Trial = (scratch: string) => Promise<string>;

export async function planSwitchover(program: string, switchover: Switchover): Promise<Trial> {
  const { scenario, config = '', downAfterMs, lags, omitsRelease, control } = switchover;
  const release = releaseOf(program);
  const system = omitsRelease ? 'redis-sentinel' : `${release} Sentinel`;
  const advice =
    control ?? adviceIn(scenario === 'runbook' ? RUNBOOK : await simulate(system, scenario, config, downAfterMs));
  const conditions = [
    release,
    control === undefined
      ? `${scenario} with ${/CONFIG SET/.test(advice) ? 'a fence' : 'COORDINATED'}`
      : `control: ${control}`,
    downAfterMs !== undefined && `down-after-milliseconds ${downAfterMs}`,
    lags && 'lagging',
    config,
  ];
  return async (scratch) => {
    using cluster = new SentinelCluster({ program, config, downAfterMs });
    await cluster.create(scratch);
    const count = await countLoss(cluster.load(), async () => {
      cluster.lagMs = lags ? LAG_MS : 0;
      await sleep(cluster.lagMs);
      await follow(advice, cluster);
      if (scenario !== 'switchover') await restart(cluster, cluster.primary);
      await awaitDemotion(cluster);
      await awaitNewPrimary(cluster);
    });
    // The Sentinels rewrite the file of the old primary, which could then reject all writes after its next promotion.
    const file = readFileSync(join(cluster.primary.folder, 'redis.conf'), 'utf8');
    expectThat(!/^min-replicas-to-write [1-9]/m.test(file), 'the file of the old primary still has the fence');
    return judge(conditions.filter(Boolean).join(', '), count, control !== undefined);
  };
}

/** The verdict for a rolling restart must agree with the real servers. After the remedy, they must lose nothing. */
export async function planRollingRestart(program: string, config: string): Promise<Trial> {
  const release = releaseOf(program);
  const answer = await simulate(`${release} Sentinel`, 'rolling-restart', config);
  const { verdict, summary } = answer;
  expectThat(verdict !== 'unknown', summary);
  return async (scratch) => {
    using cluster = new SentinelCluster({ program, config });
    await cluster.create(scratch);
    const load = cluster.load();
    const restartAll = async (): Promise<void> => {
      for (const server of cluster.servers.toReversed()) {
        await restart(cluster, server);
        await cluster.awaitReplicas(cluster.primary);
      }
    };
    const name = `${release}, ${config.replaceAll('\n', '; ') || 'defaults'} (${verdict})`;
    const line = judge(name, await countLoss(load, restartAll), verdict === 'violated');
    if (verdict === 'holds') return line;
    const remedied = await countLoss(load, () => follow(adviceIn(answer), cluster).then(restartAll));
    return `${line}; ${judge('after the remedy', remedied)}`;
  };
}

/** E.g. "Valkey 9.1.0". */
function releaseOf(program: string): string {
  return execFileSync(program, ['--version'], { encoding: 'utf8' }).replace(/ server v=(\S+).*/s, ' $1');
}

function simulate(system: string, scenario: string, config: string, downAfterMs?: number) {
  const settings = {
    'redis.conf': `port 6379\n${config}`,
    ...(downAfterMs !== undefined && { 'down-after-milliseconds': downAfterMs }),
  };
  return resultOf({ system, nodes: 3, scenario, settings, runs: 1 });
}

/** A long summary leaves some sentences to the assumptions. */
function adviceIn({ summary, assumptions }: { summary: string; assumptions: readonly string[] }): string {
  const advice = [summary, ...assumptions].find((text) => INTRODUCTION.test(text))?.split(INTRODUCTION)[1];
  expectThat(advice !== undefined, `the answer advises no procedure: ${summary}`);
  return advice;
}

async function follow(advice: string, cluster: SentinelCluster): Promise<void> {
  const operator = { cluster, undo: [] };
  for (let rest = advice; !END.test(rest);) {
    const [words, run] = STEPS.find(([pattern]) => pattern.test(rest)) ?? [];
    const [text, command = ''] = words?.exec(rest) ?? [];
    expectThat(run !== undefined && text !== undefined, `no step matches the advice at: ${rest}`);
    await run(operator, command);
    rest = rest.slice(text.length).replace(/^[.,]? ?(?:and )?/, '');
  }
}

async function restart(cluster: SentinelCluster, server: Server): Promise<void> {
  await cluster.stop(server);
  await sleep(DOWNTIME_MS);
  await cluster.start(server);
}

async function awaitOffset({ primary, servers }: SentinelCluster): Promise<void> {
  const offsetOf = async (server: Server): Promise<number> => Number(await infoField(server, 'master_repl_offset'));
  const offset = await offsetOf(primary);
  for (const server of servers) await until('a replica has caught up', async () => (await offsetOf(server)) >= offset);
}

async function awaitNewPrimary(cluster: SentinelCluster): Promise<void> {
  for (const sentinel of cluster.sentinels)
    await until('the primary has changed', async () => (await cluster.namedPrimary(sentinel)) !== cluster.primary);
}

function awaitDemotion({ primary }: SentinelCluster): Promise<void> {
  return until('the old primary is a replica', async () => (await infoField(primary, 'role')) === 'slave');
}

async function awaitAof({ servers }: SentinelCluster): Promise<void> {
  for (const server of servers)
    await until('the AOF is written', async () => !/aof_rewrite_(?:in_progress|scheduled):1/.test(await info(server)));
}

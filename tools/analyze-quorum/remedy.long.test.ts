/**
 * A seeded property over the whole catalog: the call that follows a summary's advice holds. The test reads the advice
 * from the summary and edits the original arguments, as a caller does, so it shares no code with the search.
 */
import { expect, test } from 'vitest';
import { caseCount } from '../../scripts/testdata/test-size.ts';
import { productsWith } from '../../src/catalog/products/catalog.ts';
import type { ProductFacet } from '../../src/catalog/products/product.ts';
import { findRole, roleNames } from '../../src/catalog/products/roles.ts';
import type { SettingValue } from '../../src/engines/protocols/settings.ts';
import { createPrng, type Prng } from '../../src/kernel/prng.ts';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { QuorumReport } from './schema.ts';

const { outcomeOf } = toolCaller<QuorumReport>('analyze_quorum');

const SEED = 1;
const CALLS_PER_PRODUCT = 20;

interface Node {
  readonly id: string;
  readonly zone?: string | undefined;
  readonly role?: string | undefined;
  readonly priority?: number | undefined;
}

interface Call {
  readonly system: string;
  readonly node_count?: number | undefined;
  readonly sites?: Readonly<Record<string, number>> | undefined;
  readonly nodes?: readonly Node[] | undefined;
  readonly settings?: Readonly<Record<string, SettingValue>> | undefined;
  readonly down?: readonly string[] | undefined;
  readonly survive?: readonly string[] | undefined;
  readonly failure_tolerance?: number | undefined;
  readonly no_write_loss?: boolean;
}

function randomCall(product: ProductFacet<'replication'>, prng: Prng): Call {
  const pick = <Item>(items: readonly Item[]): Item => items[prng.nextInt(items.length)] as Item;
  const oneIn = (count: number): boolean => prng.nextInt(count) === 0;
  const ids = Array.from({ length: pick([2, 3, 3, 3, 4, 5, 6]) }, (_, at) => `n${at + 1}`);
  const zones = ['a', 'b', 'c'].slice(0, Math.min(ids.length, pick([0, 0, 2, 3])));
  const zoneOf = (at: number): string | undefined => zones[Math.floor((at * zones.length) / ids.length)];
  const roles = roleNames(product).filter((role) => findRole(role, product)?.isLeader !== true);
  const hasOneCandidate = oneIn(3);
  const nodes = ids.map((id, at) => ({
    id,
    zone: zoneOf(at),
    role: at === 0 ? 'primary' : oneIn(2) ? 'replica' : pick([pick(roles), 'learner', 'replica']),
    priority: at > 0 && hasOneCandidate ? 0 : undefined,
  }));
  const sites = Object.fromEntries(zones.map((zone) => [zone, nodes.filter((node) => node.zone === zone).length]));
  const settings = product.settings.flatMap((setting): [string, SettingValue][] => {
    // The nodes have their own roles.
    if (product.layoutSettings?.includes(setting.name)) return [];
    if (setting.kind === 'text' || !oneIn(3)) return [];
    const { kind, name } = setting;
    return [[name, kind === 'choice' ? pick(setting.options) : kind === 'boolean' ? oneIn(2) : pick([1, 2, 3])]];
  });
  const down = zones.length > 0 && oneIn(2) ? ['a'] : ids.filter((_, at) => oneIn(at === 0 ? 2 : 4));
  return {
    system: product.id,
    ...(oneIn(3) ? { nodes } : zones.length > 0 ? { sites } : { node_count: ids.length }),
    settings: Object.fromEntries(settings),
    down: oneIn(3) ? undefined : down,
    survive: oneIn(4) ? [zones.length > 0 && oneIn(2) ? 'zone' : 'node'] : undefined,
    failure_tolerance: oneIn(4) ? pick([1, 2]) : undefined,
    no_write_loss: oneIn(3),
  };
}

type Edit = (call: Call, ...groups: string[]) => Call;

const namesIn = (list: string): string[] => list.match(/\b(?:n\d+|[abc])\b/g) ?? [];

const EDITS: Readonly<Record<string, readonly [RegExp, Edit]>> = {
  priority: [
    /raise the priority of (.+?) above 0/,
    (call, ids = '') => editNodes(call, ids, (node) => ({ ...node, priority: 2 })),
  ],
  membership: [
    /make (.+?) (?:a )?voting member/,
    (call, ids = '') => editNodes(call, ids, ({ id, zone }) => ({ id, zone })),
  ],
  placement: [/(\d+(?: \+ \d+)+)/, (call, sizes = '') => spread(call, sizes.split(' + ').map(Number))],
  services: [/add (\d+) (\S+) node/, (call, count, role) => grow(call, Number(count), role)],
  size: [/run (\d+) nodes instead of (\d+)/, (call, to, from) => grow(call, Number(to) - Number(from))],
  settings: [/[Ss]et (\S+=.*)/, (call, list = '') => withSettings(call, list)],
};

function withSettings(call: Call, list: string): Call {
  const pairs = [...list.matchAll(/([\w.-]+)=('.*?'|[\w:]+)/g)].map(([, name, value]) => [name, value]);
  // A caller replaces the standbys, however its earlier settings spelled them.
  const { num_sync: _, ...others } = call.settings ?? {};
  const kept = list.includes('synchronous_standby_names') ? others : call.settings;
  return { ...call, settings: { ...kept, ...Object.fromEntries(pairs) } };
}

function editNodes(call: Call, ids: string, edit: (node: Node) => Node): Call {
  return { ...call, nodes: call.nodes?.map((node) => (namesIn(ids).includes(node.id) ? edit(node) : node)) };
}

function spread(call: Call, sizes: readonly number[]): Call {
  const sites = Object.fromEntries(sizes.map((size, at) => [`s${at}`, size]));
  const zones = Object.entries(sites).flatMap(([zone, size]) => Array.from({ length: size }, () => zone));
  const nodes = zones.map((zone, at) => ({ id: `new${at}`, ...call.nodes?.[at], zone }));
  return { ...call, ...(call.nodes ? { nodes } : { sites }), down: call.down?.length ? ['s0'] : undefined };
}

function grow(call: Call, count: number, role = 'replica'): Call {
  const ids = Array.from({ length: count }, (_, at) => `new${at}`);
  if (call.sites) return { ...call, sites: { ...call.sites, ...Object.fromEntries(ids.map((id) => [id, 1])) } };
  if (!call.nodes) return { ...call, node_count: (call.node_count ?? 0) + count };
  const hasZones = call.nodes[0]?.zone !== undefined;
  return { ...call, nodes: [...call.nodes, ...ids.map((id) => ({ id, role, zone: hasZones ? id : undefined }))] };
}

/** Returns each call that follows a piece of advice, with the kinds of change that it makes. */
function callsAfterAdvice(call: Call, summary: string): { readonly call: Call; readonly kinds: string[] }[] {
  const follow = (base: Call, advice: string | undefined) => {
    const edits = Object.entries(EDITS).flatMap(([kind, [pattern, edit]]) => {
      const groups = pattern.exec(advice ?? '')?.slice(1);
      return groups === undefined ? [] : [{ kind, apply: (each: Call) => edit(each, ...groups) }];
    });
    const edited = edits.reduce((each, { apply }) => apply(each), base);
    return edits.length === 0 ? [] : [{ call: edited, kinds: edits.map(({ kind }) => kind) }];
  };
  const prevention = /(?:To fix this|next time|in such an outage|to survive a node failure), (.*?)\.(?: |$)/.exec(
    summary,
  )?.[1];
  const placement =
    /(?:, e\.g\.|members as) (\d+ \+ .*?)\.(?: |$)/.exec(summary)?.[1] ??
    /([Ss]et \S+=[^;]*)\. Each data center/.exec(summary)?.[1] ??
    /loss of (?:site|zone|any site|any zone)[^.;]*[.;] ([Ss]et \S+=.*?)\.(?: |$)/.exec(summary)?.[1];
  const survive = [...new Set([...(call.survive ?? []), 'zone'])];
  // Advice that answers a warning must also hold once surviving a failure is required.
  const tolerance = summary.includes('to survive a node failure') ? { failure_tolerance: 1 } : {};
  return [
    ...follow({ ...call, ...tolerance }, prevention),
    ...follow({ ...call, down: undefined, survive }, placement),
  ];
}

async function reportOf(call: Call): Promise<QuorumReport | undefined> {
  const outcome = await outcomeOf(call);
  if (!outcome.ok) expect(outcome.failure.code, JSON.stringify(call)).not.toBe('internal/invariant');
  return outcome.ok ? (outcome.value as QuorumReport) : undefined;
}

/** Restoring nodes ends the outage. It also meets the requirements, if the healthy cluster does. */
async function recovers(call: Call, list: string): Promise<boolean> {
  const isEnough = (await reportOf({ ...call, down: undefined }))?.verdict === 'holds';
  for (const restored of list.includes(' or ') ? namesIn(list).map((name) => [name]) : [namesIn(list)]) {
    const report = await reportOf({ ...call, down: call.down?.filter((name) => !restored.includes(name)) });
    if (report === undefined || report.checks.available_now === false) return false;
    if (isEnough && report.verdict !== 'holds') return false;
  }
  return true;
}

test('the call that follows a remedy holds, for every product', async () => {
  const counts: Record<string, number> = {};
  const advised = new Set<string>();
  const failed: string[] = [];
  const products = productsWith('replication');
  for (const product of products) {
    const prng = createPrng(SEED).fork(product.id);
    for (let turn = 0; turn < caseCount(CALLS_PER_PRODUCT); turn++) {
      const call = randomCall(product, prng);
      const { summary = '', next_steps: steps = [] } = (await reportOf(call)) ?? {};
      // During an outage, the advice on placement is a next step.
      for (const after of callsAfterAdvice(call, [summary, ...steps].join(' '))) {
        advised.add(product.id);
        for (const kind of after.kinds) counts[kind] = (counts[kind] ?? 0) + 1;
        const report = await reportOf(after.call);
        if (report?.verdict !== 'holds') failed.push(`${JSON.stringify(call)}: ${summary} Then: ${report?.summary}`);
      }
      const restored = /[Rr]estore ([^.;]+?) \(if that is impossible/.exec(summary)?.[1];
      if (restored === undefined) continue;
      counts.recovery = (counts.recovery ?? 0) + 1;
      if (!(await recovers(call, restored))) failed.push(`${JSON.stringify(call)}: ${summary}`);
    }
  }
  expect(failed).toEqual([]);
  // Some products rarely have a remedy: no modeled change survives the loss of a fixed primary.
  expect(advised.size).toBeGreaterThan(0.8 * products.length);
  const minimums = { recovery: 150, size: 100, settings: 50, placement: 50, priority: 5, membership: 5 };
  expect(Object.entries(minimums).filter(([kind, minimum]) => (counts[kind] ?? 0) < caseCount(minimum))).toEqual([]);
});

test.each(['mimir', 'loki', 'nats', 'redpanda', 'elasticsearch', 'ceph-osd'])(
  '%s survives a zone through its placement, with three copies',
  async (system) => {
    const call = { system, replication_factor: 3, sites: { a: 3, b: 3, c: 3 }, survive: ['zone'] };
    const [, advice = ''] = /[Ss]et (\S+=.*?)\.(?: |$)/.exec((await reportOf(call))?.summary ?? '') ?? [];
    expect(advice).toMatch(/^\S*(?:awareness|tag|domain)\S*$/);
    expect((await reportOf(withSettings(call, advice)))?.verdict).toBe('holds');
  },
);

test('the settings that analyze_consistency advises from the same catalog hold', async () => {
  const { outcomeOf: consistencyOf } = toolCaller('analyze_consistency');
  const failed: string[] = [];
  let count = 0;
  for (const product of productsWith('replication').filter(({ consistency }) => consistency !== undefined)) {
    const prng = createPrng(SEED).fork(product.id);
    for (let turn = 0; turn < CALLS_PER_PRODUCT; turn++) {
      const { system, settings } = randomCall(product, prng);
      const required = [turn % 2 === 0 ? 'linearizable' : 'read-your-writes'];
      const call = { system, settings, required, replicas: 3 + prng.nextInt(3) };
      const before = await consistencyOf(call);
      const advice = before.ok
        ? /Set (\S+=.*?), and keep the other/.exec(String(before.value.next_steps))?.[1]
        : undefined;
      if (advice === undefined) continue;
      count++;
      const after = await consistencyOf(withSettings(call, advice));
      if (!after.ok || after.value.verdict !== 'holds') failed.push(`${JSON.stringify(call)}: ${advice}`);
    }
  }
  expect(failed).toEqual([]);
  expect(count).toBeGreaterThanOrEqual(30);
});

test('a remedy states the replication factor if the answer assumes a default of one replica', async () => {
  const settings = { 'transaction.state.log.replication.factor': 1, 'transaction.state.log.min.isr': 2 };
  const report = await reportOf({ system: 'kafka', node_count: 2, settings, down: ['n1'] });
  expect(report?.summary).toMatch(
    /To survive this outage next time, .* replication\.factor=[23].*Assumed: replication\.factor=1/,
  );
});

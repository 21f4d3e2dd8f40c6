/**
 * Reads the SVG of random clusters, and checks every loss that a label names. The oracle for votes, thresholds and grids
 * is their definition. For products, it is `analyze_quorum` with those nodes down.
 */
import { expect, test } from 'vitest';
import { caseCount } from '../../../scripts/testdata/test-size.ts';
import { productsWith } from '../../../src/catalog/products/catalog.ts';
import { stepBudget } from '../../../src/kernel/budget.ts';
import { createPrng, type Prng } from '../../../src/kernel/prng.ts';
import { markupErrors, pageMarkup } from '../../../src/render/diagrams/testdata/xml-checker.ts';
import { readArguments } from '../../../src/runtime/registry/read-arguments.ts';
import { registry } from '../../index.ts';
import { toolCaller } from '../../testdata/tool-caller.ts';
import { handleAnalyzeQuorum } from '../handler.ts';
import type { QuorumReport, QuorumRequest } from '../schema.ts';
import { continues, layoutOf, type ReadRow, readRows, textsOf } from './testdata/read-picture.ts';

const { outcomeOf, resultOf } = toolCaller<QuorumReport>('analyze_quorum', { form: 'whole' });

type Node = { readonly id: string } & Record<string, unknown>;

interface Input extends Record<string, unknown> {
  readonly nodes: readonly Node[];
  readonly down?: readonly string[];
  readonly behind?: readonly string[];
  readonly survive?: readonly string[];
  readonly no_write_loss?: boolean;
}

type Oracle = (down: readonly string[], behind: readonly string[]) => { reads: boolean; writes: boolean };

const pick = <Item>(random: Prng, items: readonly Item[]): Item => items[random.nextInt(items.length)] as Item;

function randomNodes(random: Prng, count: number): Node[] {
  const zones = random.nextInt(4);
  return Array.from({ length: count }, (_, index) => ({
    id: `n${index + 1}`,
    ...(zones > 0 && { zone: `z${random.nextInt(zones + 1)}` }),
  }));
}

function randomQuestion(random: Prng, nodes: readonly Node[]): Omit<Input, 'nodes'> {
  const [first = '', second = ''] = nodes.map(({ id }) => id).slice(random.nextInt(nodes.length - 1));
  return {
    ...pick(random, [{}, {}, {}, { down: [first] }, { down: [first, second] }, { down: [first], behind: [second] }]),
    survive: pick(random, [[], ['node'], nodes[0]?.zone === undefined ? [] : ['zone']]),
    no_write_loss: random.nextInt(3) === 0,
  };
}

/** Returns the arguments that define a quorum system, and its definition as predicates on the nodes that count. */
function randomSystem(random: Prng): [Input, (up: ReadonlySet<string>) => [reads: boolean, writes: boolean]] {
  const kind = random.nextInt(3);
  if (kind === 0) {
    const nodes = randomNodes(random, 2 + random.nextInt(6)).map((node, index) =>
      index === 0
        ? { ...node, votes: 1, witness: false }
        : { ...node, votes: pick(random, [0, 1, 1, 1, 2, 3]), witness: random.nextInt(5) === 0 },
    );
    const votesOf = (some: typeof nodes): number => some.reduce((sum, { votes }) => sum + votes, 0);
    const hasQuorum = (up: typeof nodes): boolean =>
      2 * votesOf(up) > votesOf(nodes) && up.some(({ witness }) => !witness);
    return [{ nodes }, (up) => Array(2).fill(hasQuorum(nodes.filter(({ id }) => up.has(id)))) as [boolean, boolean]];
  }
  if (kind === 1) {
    const nodes = randomNodes(random, 2 + random.nextInt(6));
    const [r, w] = [1 + random.nextInt(nodes.length), 1 + random.nextInt(nodes.length)];
    const ids = nodes.map(({ id }) => id).join(', ');
    return [
      { nodes, reads: `choose(${r}, ${ids})`, writes: `choose(${w}, ${ids})` },
      ({ size }) => [size >= r, size >= w],
    ];
  }
  const [height, width] = [2 + random.nextInt(2), 2 + random.nextInt(2)];
  const nodes = randomNodes(random, height * width);
  const rows = Array.from({ length: height }, (_, row) =>
    nodes.slice(row * width, (row + 1) * width).map(({ id }) => id),
  );
  return [
    { nodes, reads: rows.map((row) => row.join('*')).join(' + ') },
    (up) => [rows.some((row) => row.every((id) => up.has(id))), rows.every((row) => row.some((id) => up.has(id)))],
  ];
}

function randomProductInput(random: Prng, product: ReturnType<typeof productsWith<'replication'>>[number]): Input {
  const nodes = randomNodes(random, 3 + random.nextInt(4));
  const role = pick(random, [undefined, undefined, 'learner', product.witness && 'witness']);
  const choices = product.settings.flatMap((setting) =>
    'options' in setting && random.nextInt(2) === 0 ? [[setting.name, pick(random, setting.options)]] : [],
  );
  const alternative = pick(random, [{}, ...(product.alternatives ?? []).map(({ settings }) => settings)]);
  return {
    system: product.id,
    nodes: nodes.map((node, index) => (index === nodes.length - 1 && role ? { ...node, role } : node)),
    settings: { ...product.recommended, ...alternative, ...Object.fromEntries(choices) },
    ...randomQuestion(random, nodes),
  };
}

/** Omits the search for a remedy, which has no effect on `now`. */
function toolOracle({ system, nodes, settings }: Input): Oracle {
  return (down, behind) => {
    const { input } = readArguments(registry.find('analyze_quorum'), { system, nodes, settings, down, behind });
    const { now } = handleAnalyzeQuorum(input as unknown as QuorumRequest, stepBudget(1e6), () => {});
    if (now === undefined) throw new Error('the oracle has no result');
    return now;
  };
}

/** Returns tags for the kinds of row and verdict that occurred. */
async function checkPicture(input: Input, oracle: Oracle): Promise<string[]> {
  const outcome = await outcomeOf({ ...input, include: ['cluster_svg'] });
  if (!outcome.ok) return ['refused'];
  const result = outcome.value as QuorumReport;
  const { cluster_svg: svg, summary, verdict } = result;
  const context = `${JSON.stringify(input)}\n${summary}`;
  if (svg === undefined) {
    expect(summary, context).toMatch(/no picture, because (there is no verdict|requests fail)/);
    return ['no picture'];
  }
  expect(verdict, context).not.toBe('unknown');
  const unspaced = (text: string): string => text.replaceAll(' ', '');
  const title = unspaced(textsOf(svg, 'cl-title').join(''));
  expect(title.length > 20 && unspaced(summary).startsWith(title), context).toBe(true);
  const { nodes, down = [], behind = [] } = input;
  const rows = readRows(svg, layoutOf(nodes, { zone: 'zone' }), down);
  for (const row of rows) checkRow(row, input, oracle, `${context}\n${row.label}`);
  const covered = new Set(
    rows
      .filter(({ kind }) => ['node', 'zone'].includes(kind))
      .flatMap(({ kind, losses }) => losses.map((loss) => `${kind} ${loss[0]}`)),
  );
  const isFurther = rows.some(({ table }) => table === 'further');
  const losable = nodes.filter(({ id }) => !(isFurther && down.includes(id)));
  const zones = new Set(losable.flatMap(({ zone }) => zone ?? []));
  expect(covered.size, context).toBe(losable.length + zones.size);
  expect(
    rows.some(({ table }) => table === 'now'),
    context,
  ).toBe(down.length + behind.length > 0);
  checkVerdict(result, rows, input, context);
  return [verdict, ...rows.flatMap(({ kind, reads, writes, notes }) => [kind, `${reads}/${writes}`, notes])];
}

function checkRow(row: ReadRow, { nodes, down = [], behind = [] }: Input, oracle: Oracle, context: string): void {
  const outages = row.losses.map((loss) => [...new Set([...(row.table === 'healthy' ? [] : down), ...loss])]);
  expect(outages.length, context).toBeGreaterThan(0);
  for (const outage of outages) {
    const lagging = row.table === 'healthy' ? [] : behind.filter((id) => !outage.includes(id));
    const drawn = { reads: row.reads === 'continue', writes: row.writes === 'continue' };
    expect(oracle(outage, lagging), `${context}: ${outage.join(', ')}`).toMatchObject(drawn);
  }
  expect([row.crosses, nodes.length - row.up], context).toEqual([outages[0]?.length, outages[0]?.length]);
}

function checkVerdict(result: QuorumReport, rows: readonly ReadRow[], input: Input, context: string): void {
  const { verdict, checks, now, failure_tolerance: tolerance } = result;
  const [first] = rows;
  if (now !== undefined && first !== undefined && !continues(first)) {
    expect(verdict, context).toBe('violated');
    return;
  }
  const of = (kind: string): ReadRow[] => rows.filter((row) => row.kind === kind);
  const sizeOf = (kind: string): number | undefined => of(kind)[0]?.losses[0]?.length;
  const drawnTolerance = of('node').every(continues) ? (sizeOf('any') ?? 1) : 0;
  expect(drawnTolerance, context).toBe(now?.further_failures ?? tolerance);
  expect(sizeOf('fatal') ?? drawnTolerance + 1, context).toBe(drawnTolerance + 1);
  const { survive = [], no_write_loss: keepsWrites } = input;
  const required = [...of('now'), ...survive.flatMap(of)];
  const checked = required.length === 0 && keepsWrites ? of('node') : required;
  const isMet =
    required.every((row) => continues(row) && !row.notes.includes('up-to-date')) &&
    !(keepsWrites && checked.some(({ notes }) => notes.includes('can be lost')));
  const hasOtherCause = checks.quorums_intersect === false || result.summary.includes('split brain');
  if (verdict === 'holds' || !hasOtherCause) expect(isMet, context).toBe(verdict === 'holds');
}

test('each cell for votes, witnesses, flexible quorums and grids agrees with their definition', async () => {
  const seen = new Set<string>();
  for (let seed = 0; seed < caseCount(450); seed++) {
    const random = createPrng(seed);
    const [system, evaluate] = randomSystem(random);
    const tags = await checkPicture({ ...system, ...randomQuestion(random, system.nodes) }, (down, behind) => {
      const [reads, writes] = evaluate(
        new Set(system.nodes.map(({ id }) => id).filter((id) => ![...down, ...behind].includes(id))),
      );
      return { reads, writes };
    });
    for (const tag of tags) seen.add(tag);
  }
  const cells = ['continue/continue', 'continue/stop', 'stop/continue', 'stop/stop'];
  expect([...seen]).toEqual(expect.arrayContaining(['holds', 'violated', 'now', 'any', 'fatal', 'zone', ...cells]));
  expect(seen).not.toContain('refused');
});

test.each(productsWith('replication').map((product) => [product.id, product] as const))(
  'each cell for %s agrees with the answer for those nodes down',
  async (id, product) => {
    const tags: string[] = [];
    for (let seed = 0; seed < caseCount(18) || !tags.includes('node'); seed++) {
      expect(seed, 'some input has a picture').toBeLessThan(100);
      const input = randomProductInput(createPrng(seed).fork(id), product);
      tags.push(...(await checkPicture(input, toolOracle(input))));
    }
  },
);

async function svgOf(input: object): Promise<string> {
  return (await resultOf({ ...input, include: ['cluster_svg'] })).cluster_svg ?? '';
}

test('hosts and regions get rows of their own', async () => {
  const nodes = [
    { id: 'a', host: 'h1', zone: 'z1', region: 'eu' },
    { id: 'b', host: 'h1', zone: 'z1', region: 'eu' },
    { id: 'c', host: 'h2', zone: 'z2', region: 'eu' },
    { id: 'd', host: 'h3', zone: 'z3', region: 'us' },
    { id: 'e', host: 'h4', zone: 'z3', region: 'us' },
  ];
  const zones = [
    { id: 'z1', within: 'eu' },
    { id: 'z2', within: 'eu' },
    { id: 'z3', within: 'us' },
    { id: 'eu' },
    { id: 'us' },
  ];
  const svg = await svgOf({ nodes: nodes.map(({ id, host, zone }) => ({ id, host, zone })), zones, survive: ['host'] });
  const rows = readRows(svg, layoutOf(nodes, { host: 'host', zone: 'zone', region: 'region' }));
  expect(rows.filter((row) => !continues(row)).map(({ label }) => label)).toEqual([
    '3 nodes at once: a, b and c',
    'Region eu',
  ]);
  expect(rows.find(({ label }) => label === 'Host h1')).toMatchObject({ up: 3 });
});

test('the verdict and the row of a zone both count the zones within it', async () => {
  const nodes = ['eu', 'z1', 'z1', 'z2', 'z3'].map((zone, index) => ({ id: `n${index + 1}`, zone }));
  const zones = [{ id: 'eu' }, { id: 'z1', within: 'eu' }, { id: 'z2' }, { id: 'z3' }];
  const input = { nodes, zones, survive: ['zone'], include: ['cluster_svg'] };
  const { verdict, summary, cluster_svg: svg = '' } = await resultOf(input);
  expect([verdict, summary]).toEqual(['violated', expect.stringContaining('does not survive the loss of zone eu')]);
  const rows = readRows(svg, layoutOf(nodes, { zone: 'zone' }));
  expect(rows.find(({ label }) => label === 'Zone eu')).toMatchObject({ up: 2, writes: 'stop' });
  const larger = [...nodes, { id: 'n6', zone: 'z2' }, { id: 'n7', zone: 'z3' }];
  expect((await resultOf({ ...input, nodes: larger })).verdict).toBe('holds');
});

test('a further loss follows the recovery from the current outage, as in the verdict', async () => {
  const settings = { 'synchronous.number': 1, dataDurability: 'required' };
  const nodes = ['n1', 'n2', 'n3', 'n4'].map((id) => ({ id }));
  const input = { system: 'cloudnative-pg', nodes, settings, down: ['n1'], survive: ['node'], no_write_loss: true };
  expect(await checkPicture(input, toolOracle(input))).toContain('holds');
});

test('a row says to which clients or data it applies, and whether writes can be lost', async () => {
  const settings = { write: 'LOCAL_QUORUM', read: 'LOCAL_QUORUM', replication_factor: 3 };
  const notes = textsOf(await svgOf({ system: 'cassandra', settings, sites: { east: 6, west: 6 } }), 'cl-note');
  expect(notes).toContain('Reads and writes continue for clients at west.');
  expect(notes).toContain('Reads and writes can stop for clients at east.');
  expect(notes).toContain('Acknowledged writes can be lost.');
  expect(await svgOf({ system: 'cockroachdb', node_count: 5 })).toContain('can stop for some ranges.');
});

test('quorums that do not overlap enough are drawn', async () => {
  expect(textsOf(await svgOf({ reads: 'a*b', writes: 'c + d' }))).toEqual(
    expect.arrayContaining(['Read quorum: a and b', 'Write quorum: c']),
  );
  const byzantine = await svgOf({ reads: 'majority(a, b, c)', fault_model: 'byzantine', failure_tolerance: 1 });
  expect(byzantine).toContain('These quorums share 1 node, but need 2');
  expect(byzantine).toContain('The rows show crashes.');
});

test('the picture includes the conditions that an input rule adds', async () => {
  expect(textsOf(await svgOf({ system: 'scylladb', node_count: 3 })).join(' ')).toContain(
    'The model of Cassandra is used',
  );
});

test.each([
  ['there is no verdict', { system: 'PostgreSQL with pgpool' }],
  ['there is no verdict', { system: 'etcd', node_count: 3, settings: { replicaCount: 5 } }],
  [
    'the change has no order',
    { system: 'zookeeper', membership_change: { from: ['a', 'b', 'c'], to: ['c', 'd', 'e'] } },
  ],
  ['requests fail even', { system: 'cassandra', node_count: 1, settings: { replication_factor: 3, write: 'ALL' } }],
  ['the cluster is too large', { system: 'minio', node_count: 1000 }],
])('there is no picture, because %s', async (reason, input) => {
  const result = await resultOf({ ...input, include: ['cluster_svg', 'page_html'] });
  expect([result.cluster_svg, result.page_html]).toEqual([undefined, undefined]);
  expect(result.summary).toContain(`There is no picture, because ${reason}`);
});

const hostile = (index: number): string => `${index}<script>&"'`.padEnd(64, index % 2 === 0 ? '&' : '東');

test.each([
  ['1000 nodes', { node_count: 1000 }],
  ['300 sites', { sites: Object.fromEntries(Array.from({ length: 300 }, (_, index) => [hostile(index), 2])) }],
  [
    '30 long names',
    { nodes: Array.from({ length: 30 }, (_, at) => ({ id: hostile(at), zone: hostile(100 + (at % 12)), votes: 2 })) },
  ],
  [
    'many roles',
    {
      nodes: Array.from({ length: 33 }, (_, at) => ({ id: hostile(at), zone: `z${at % 3}`, votes: at % 7 })),
      down: [hostile(7)],
    },
  ],
])('the picture of %s is small, and user text stays text', async (_, input) => {
  const { cluster_svg: svg = '', page_html: page = '' } = await resultOf({
    ...input,
    include: ['cluster_svg', 'page_html'],
  });
  expect(Number(/ width="(\d+)"/.exec(svg)?.[1])).toBeLessThanOrEqual(1200);
  expect(Buffer.byteLength(svg)).toBeLessThan(200_000);
  expect([...markupErrors(svg), ...markupErrors(pageMarkup(page))]).toEqual([]);
  expect(svg + page).not.toContain('<script');
});

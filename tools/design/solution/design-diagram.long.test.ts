/** Reads the SVG of each type of design, and checks every cell against all placements of the configured replicas. */
import { expect, test } from 'vitest';
import type { SolutionResult } from '../../../src/runtime/schemas/solution.ts';
import { continues, layoutOf, readRows, subsets, textsOf } from '../../analyze-quorum/picture/testdata/read-picture.ts';
import { toolCaller } from '../../testdata/tool-caller.ts';

const { resultOf } = toolCaller<SolutionResult>('solve_problem', { form: 'whole' });

const PROBLEMS = [
  ...['consensus', 'replication', 'partitioning', 'transaction', 'conflict'].flatMap((type) => [
    { problem_type: type, sites: { a: 3, b: 2 } },
    {
      problem_type: type,
      sites: { a: 3, b: 3, c: 1 },
      failure_tolerance: 1,
      consistency_requirement: 'eventual',
      down: ['n7'],
    },
  ]),
  { problem_type: 'replication', sites: { a: 2, b: 2 }, consistency_requirement: 'causal' },
  { problem_type: 'consensus', sites: { a: 2, b: 2, c: 3 }, network_assumptions: { byzantine_tolerance: true } },
  { problem_type: 'consensus', sites: { a: 1 } },
];

test.each(PROBLEMS)('each cell agrees with the configuration of %j', async (problem) => {
  const { cluster_svg: svg = '', configuration, summary } = await resultOf({ ...problem, include: ['cluster_svg'] });
  expect(summary.startsWith(textsOf(svg, 'cl-title').join(' '))).toBe(true);
  const nodes = Object.entries(problem.sites)
    .flatMap(([site, count]) => Array<string>(count).fill(site))
    .map((site, index) => ({ id: `n${index + 1}`, site }));
  const { replicas = nodes.length, quorum_size: writeQuorum, read_quorum: readQuorum = writeQuorum } = configuration!;
  const placements = subsets(nodes, replicas);
  const down = 'down' in problem ? problem.down : [];
  const rows = readRows(svg, layoutOf(nodes, { site: 'site' }), down);
  expect(rows.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['node', 'site']));
  for (const row of rows) {
    for (const loss of row.losses) {
      const lost = [...(row.table === 'healthy' ? [] : (down ?? [])), ...loss];
      const survivors = placements.map((placement) => placement.filter(({ id }) => !lost.includes(id)).length);
      for (const [cell, quorum] of [
        [row.reads, readQuorum],
        [row.writes, writeQuorum],
      ] as const) {
        expect(cell === 'continue', row.label).toBe(Math.min(...survivors) >= quorum);
        if (cell === 'stop') expect(Math.max(...survivors), row.label).toBeLessThan(quorum);
      }
      if (lost.length <= configuration!.failure_tolerance) expect(continues(row), row.label).toBe(true);
    }
  }
});

test('the design of a product has the rows of analyze_quorum', async () => {
  const cluster = { system: 'cockroachdb', sites: { a: 2, b: 2, c: 1 }, down: ['n1'], include: ['cluster_svg'] };
  const rowsOf = (svg: unknown): string[] =>
    String(svg)
      .split('cl-row')
      .slice(1)
      .map((row) => textsOf(row).join(' '));
  const design = await resultOf({ problem_type: 'replication', ...cluster });
  expect(rowsOf(design.cluster_svg)).toEqual(
    rowsOf((await toolCaller('analyze_quorum').resultOf(cluster)).cluster_svg),
  );
  expect(design.cluster_svg).toContain('can stop for some ranges');
});

test('a product without a model has no picture', async () => {
  const result = await resultOf({ problem_type: 'replication', system: 'snowflake', include: ['cluster_svg'] });
  expect(result.cluster_svg).toBeUndefined();
  expect(result.summary).toContain('snowflake is not modeled');
});

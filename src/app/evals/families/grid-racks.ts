/**
 * Servers in a grid quorum system (Cheung, Ammar and Ahamad 1992): a read needs one server from every column, and a
 * write also needs one full column. Each row is in a rack whose failure affects all columns. There are too many failure
 * combinations to enumerate, and outages are too rare to sample. The key conditions on the set of racks that are up,
 * given which the columns are independent.
 */
import type { Prng } from '../../../kernel/prng.ts';
import { type Family, type Instance, upTo } from './family.ts';

export const gridRacks: Family = { name: 'grid-racks', unit: 'columns', sizeMin: 2, sizeMax: 12, generate };

const RACKS = 4;

function generate(size: number, rng: Prng): Instance {
  const racks = upTo(RACKS).map(() => (99_800 + rng.nextInt(190)) / 100_000);
  /** Server availabilities, indexed by column and then by rack. */
  const columns = upTo(size).map(() => upTo(RACKS).map(() => (960 + rng.nextInt(39)) / 1000));
  const idOf = (column: number, rack: number): string => `c${column + 1}r${rack + 1}`;
  const lines = upTo(RACKS).map(
    (rack) =>
      `Rack r${rack + 1}, up ${racks[rack]}: ${columns.map((servers, column) => `${idOf(column, rack)} ${servers[rack]}`).join(', ')}`,
  );
  const columnExpression = (column: number, operator: string): string =>
    `(${upTo(RACKS)
      .map((rack) => idOf(column, rack))
      .join(operator)})`;
  const reads = upTo(size)
    .map((column) => columnExpression(column, ' + '))
    .join(' * ');
  const fullColumns = upTo(size)
    .map((column) => columnExpression(column, ' * '))
    .join(' + ');
  return {
    question:
      `${size * RACKS} servers form a grid of ${size} columns; each of the ${RACKS} servers of a column is in another rack. A read needs one server of every column. A write needs that too, and ` +
      'all servers of some column. A server is reachable while it and its rack are up; each of these is up with the probability given, independently of all others.\n' +
      `${lines.join('\n')}\nGive read_unavailability and write_unavailability, the probabilities that no read and that no write is possible, each with at least four significant digits.`,
    answer: unavailability(racks, columns),
    grading: { read_unavailability: { rel: 0.001 }, write_unavailability: { rel: 0.001 } },
    calls: [
      {
        tool: 'analyze_quorum',
        input: {
          nodes: columns.flatMap((servers, column) =>
            servers.map((availability, rack) => ({ id: idOf(column, rack), availability, zone: `r${rack + 1}` })),
          ),
          zones: racks.map((availability, rack) => ({ id: `r${rack + 1}`, availability })),
          reads,
          writes: `(${fullColumns}) * ${reads}`,
        },
        finds: {
          read_unavailability: 'availability.unavailability.read',
          write_unavailability: 'availability.unavailability.write',
        },
      },
    ],
  };
}

function unavailability(racks: readonly number[], columns: readonly (readonly number[])[]) {
  let read = 0;
  let noFullColumn = 0;
  for (const up of upTo(2 ** racks.length)) {
    const isUp = (rack: number): boolean => ((up >> rack) & 1) === 1;
    const likelihood = product(racks.map((each, rack) => (isUp(rack) ? each : 1 - each)));
    const servers = columns.map((each) => each.map((availability, rack) => (isUp(rack) ? availability : 0)));
    const someUp = servers.map((each) => 1 - product(each.map((availability) => 1 - availability)));
    const someButNotAllUp = servers.map((each, column) => (someUp[column] ?? 0) - product(each));
    // 1 - product(someUp), avoiding the cancellation error of subtracting two numbers close to 1.
    const noRead = -Math.expm1(servers.reduce((sum, each) => sum + Math.log1p(-product(each.map((p) => 1 - p))), 0));
    read += likelihood * noRead;
    noFullColumn += likelihood * product(someButNotAllUp);
  }
  // A write is impossible if a read is, or if no column is complete.
  return { read_unavailability: read, write_unavailability: read + noFullColumn };
}

function product(factors: readonly number[]): number {
  return factors.reduce((all, each) => all * each, 1);
}

/**
 * Servers in a grid, as Cheung, Ammar and Ahamad arrange them (1992): a read needs one server of every column, a write a
 * whole column as well. Each row stands in a rack that can fail as a whole, which strikes all columns at once. There are
 * too many sets of servers to try them all, and outages are too rare to wait for them. Answered rack by rack: for every
 * set of racks that can be up, the columns are independent.
 */
import type { Prng } from '../../../kernel/prng.ts';
import { type Family, type Instance, upTo } from './family.ts';

export const gridRacks: Family = { name: 'grid-racks', unit: 'columns', sizeMin: 2, sizeMax: 12, write };

const RACKS = 4;

function write(size: number, random: Prng): Instance {
  const racks = upTo(RACKS).map(() => (99_800 + random.nextInt(190)) / 100_000);
  /** By column, then by rack. */
  const columns = upTo(size).map(() => upTo(RACKS).map(() => (960 + random.nextInt(39)) / 1000));
  const idOf = (column: number, rack: number): string => `c${column + 1}r${rack + 1}`;
  const lines = upTo(RACKS).map(
    (rack) =>
      `Rack r${rack + 1}, up ${racks[rack]}: ${columns.map((servers, column) => `${idOf(column, rack)} ${servers[rack]}`).join(', ')}`,
  );
  const ofColumn = (column: number, sign: string): string =>
    `(${upTo(RACKS)
      .map((rack) => idOf(column, rack))
      .join(sign)})`;
  const reads = upTo(size)
    .map((column) => ofColumn(column, ' + '))
    .join(' * ');
  const wholes = upTo(size)
    .map((column) => ofColumn(column, ' * '))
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
          writes: `(${wholes}) * ${reads}`,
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
  let whole = 0;
  for (const up of upTo(2 ** racks.length)) {
    const isUp = (rack: number): boolean => ((up >> rack) & 1) === 1;
    const likelihood = product(racks.map((each, rack) => (isUp(rack) ? each : 1 - each)));
    const servers = columns.map((each) => each.map((availability, rack) => (isUp(rack) ? availability : 0)));
    const someUp = servers.map((each) => 1 - product(each.map((availability) => 1 - availability)));
    const someButNotAllUp = servers.map((each, column) => (someUp[column] ?? 0) - product(each));
    // 1 - product(someUp), without the loss of digits that comes from subtracting two numbers close to 1.
    const noRead = -Math.expm1(servers.reduce((sum, each) => sum + Math.log1p(-product(each.map((p) => 1 - p))), 0));
    read += likelihood * noRead;
    whole += likelihood * product(someButNotAllUp);
  }
  // No write is possible without a read, nor where every column lacks a server.
  return { read_unavailability: read, write_unavailability: read + whole };
}

function product(factors: readonly number[]): number {
  return factors.reduce((all, each) => all * each, 1);
}

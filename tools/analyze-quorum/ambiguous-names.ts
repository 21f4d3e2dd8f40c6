/** Refuses a name in `down` or `behind` that has several readings or none, and shows the call for each reading. */
import { majorityOf } from '../../src/catalog/products/voting.ts';
import type { QuorumModel } from '../../src/deployment/survival/quorum-model.ts';
import { listNames } from '../../src/deployment/wording.ts';
import { defined } from '../../src/kernel/defined.ts';
import { fail, renderReceived } from '../../src/kernel/failure.ts';
import { formatList } from '../../src/kernel/format.ts';
import { suggestCall } from '../../src/kernel/suggested-call.ts';
import { type QuorumRequest, quorumRequestSchema } from './schema.ts';

/** Maps informal names to node ids. */
type Reading = ReadonlyMap<string, readonly string[]>;
type Outage = Pick<QuorumRequest, 'down' | 'behind'>;

/** A longer list would hide the other readings. */
const IDS_MAX = 12;

export function renamed({ down, behind }: Outage, reading: Reading): Outage {
  const rename = (names: readonly string[]): string[] => [
    ...new Set(names.flatMap((name) => reading.get(name) ?? name)),
  ];
  return defined({ down: down && rename(down), behind: behind && rename(behind) });
}

/** For a count, a list, a range, a group, or a number beyond the nodes. The numbers in the name suggest the readings. */
export function failOnSeveralNodes(name: string, request: QuorumRequest, { system }: QuorumModel): never {
  const ids = system.nodes.map(({ id }) => id);
  const numbers = (name.match(/\d+/g) ?? []).map(Number);
  const [first = 0, last] = [numbers[0], numbers.slice(1).at(-1)];
  const numbered = ids.filter((_, index) => numbers.includes(index + 1));
  const sets =
    numbered.length === 0 || numbered.length < new Set(numbers).size
      ? [ids.slice(0, 1), ids.slice(0, majorityOf(ids.length)), ids.slice(1), ids]
      : [last === undefined ? ids.slice(0, first) : ids.slice(first - 1, last), numbered];
  const shown = sets.filter(({ length }) => length > 0 && length <= IDS_MAX);
  // The other informal names cannot stay, because the suggested call must work.
  const known = new Set([...ids, ...system.zones.map(({ id }) => id)]);
  const others = [...(request.down ?? []), ...(request.behind ?? [])].filter((each) => !known.has(each));
  const readings = (shown.length > 0 ? shown : [ids.slice(0, 1)]).map(
    (set): Reading => new Map<string, readonly string[]>([...others.map((other) => [other, []] as const), [name, set]]),
  );
  const range = ids.length > 2 ? `${ids[0]} to ${ids.at(-1)}` : formatList(ids);
  const sites = system.zones.length === 0 ? '' : ` or sites (${listNames(system.zones.map(({ id }) => id))})`;
  return failOnReadings(`the name does not identify one of the nodes (${range})${sites}`, name, readings, request);
}

export function failOnReadings(
  message: string,
  name: string,
  readings: readonly Reading[],
  request: QuorumRequest,
): never {
  const field = request.down?.includes(name) === true ? 'down' : 'behind';
  const outages = readings.map((reading) => renamed(request, reading));
  const choices = new Set(outages.map((outage) => JSON.stringify(outage).slice(1, -1)));
  return fail('input/invalid', {
    message,
    path: `${field}[${request[field]?.indexOf(name)}]`,
    received: renderReceived(name),
    expected: `one id for each node, such as ${formatList([...choices], 'or')}`,
    ...suggestCall('For the first reading', 'analyze_quorum', { ...withoutDefaults(request), ...outages[0] }),
  });
}

function withoutDefaults(request: QuorumRequest): Record<string, unknown> {
  const defaults: Record<string, unknown> = quorumRequestSchema.parse({});
  return Object.fromEntries(
    Object.entries({ ...request, ...(request.nodes && { sites: undefined }) }).filter(
      ([name, value]) => name in quorumRequestSchema.shape && value !== undefined && value !== defaults[name],
    ),
  );
}

/** Finds the variable that holds a refused address, and the lines of the test file that would replace or allow it. */
import { dirname } from 'node:path';
import type { Escape, StoreTraits, TestbedSpec } from '../../../../kernel/testbed.ts';
import { type Address, formatAddress, isLocalhost, isUnixSocket, matchesAddress, parseAddress } from './addresses.ts';
import type { Variable } from './variables.ts';

/** How to recognize the address of a store, by its key in the test file. */
export type StoreAddresses = Readonly<Record<string, StoreTraits & { readonly address: StoreAddress }>>;

export interface StoreAddress {
  /** Matches its URL scheme, its default port or the name of its socket. */
  readonly pattern: RegExp;
  /** The prefix of its variables `HOST` and `PORT`. */
  readonly prefix: string;
}

type Targets = Pick<TestbedSpec, 'stores' | 'stubs'>;

const AUTHORITY = /(?:^|\/\/|[@,=(])(\[[\da-f:]+\](?::\d+)?|[\w.-]+(?::\d+)?)(?=$|[/?,;)\s])/gi;
const HOST_VARIABLE = /(?:HOST(?:NAME)?|SERVER|ADDR(?:ESS)?)$/;
const SQL_VARIABLE = /DB|DATABASE|SQL/;
const DEFAULT_PORTS: Readonly<Record<string, number>> = { http: 80, https: 443 };

export function adviseOn(
  address: Address,
  variables: readonly Variable[],
  spec: Targets,
  stores: StoreAddresses,
): Pick<Escape, 'source' | 'replacement' | 'allowance'> {
  // Most loaders let the environment win over a file.
  const isShadowed = ({ name, value }: Variable): number =>
    Number(variables.some((each) => each.name === name && !each.place && each.value !== value));
  const [holder] = variables
    .filter(({ name }) => !/^(?:no_proxy|(?:old)?pwd|home)$/i.test(name))
    .map((variable) => ({ ...variable, score: scoreOf(variable, address, variables, stores) }))
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score || isShadowed(a) - isShadowed(b));
  return {
    source: holder && (holder.place ? `${holder.name} (${holder.place})` : `the variable ${holder.name}`),
    replacement: holder && replacementOf(holder, address, spec, stores),
    allowance: allowanceOf(address),
  };
}

export function allowanceOf(address: Address): string {
  return `${isUnixSocket(address) ? 'external_sockets' : 'external_hosts'}: [${JSON.stringify(formatAddress(address))}]`;
}

/** Ranks host and port above either alone, because many variables say localhost. 0 is no match. */
function scoreOf(
  { name, value, place }: Variable,
  address: Address,
  variables: readonly Variable[],
  stores: StoreAddresses,
): number {
  if (isUnixSocket(address)) {
    const paths: string[] = value.replaceAll(/%2f/gi, '/').match(/(?:\/[\w.-]+)+/g) ?? [];
    return paths.includes(address.host)
      ? 2
      : Number(/HOST|SOCK|UR[LI]|DSN/.test(name) && paths.includes(dirname(address.host)));
  }
  if (/PORT$/.test(name)) return value === String(address.port) ? 2 : 0;
  const sibling = variables.find(
    (each) =>
      each.name !== name &&
      each.place?.split(':')[0] === place?.split(':')[0] &&
      each.name === name.replace(HOST_VARIABLE, 'PORT'),
  );
  const impliedPort =
    Number(sibling?.value ?? /\bport=(\d+)/i.exec(value)?.[1]) || DEFAULT_PORTS[value.split(':')[0] ?? ''];
  // Without a port, localhost is a match only if the variable is about the kind of store that has this port.
  const store = Object.values(stores).find((each) => each.address.pattern.test(formatAddress(address)));
  const isPlausible =
    !isLocalhost(address.host) ||
    store?.address.pattern.test(`${name} ${value}`) ||
    (store?.isSql && SQL_VARIABLE.test(name));
  const scores = [...value.matchAll(AUTHORITY)].map(([, text = '']) => {
    const { host, port = impliedPort } = parseAddress(text);
    if (!matchesAddress({ host, port }, address)) return 0;
    return port === undefined ? Number(isPlausible === true) : 3;
  });
  return Math.max(0, ...scores);
}

function replacementOf(
  { name, value }: Variable,
  address: Address,
  spec: Targets,
  stores: StoreAddresses,
): string | undefined {
  if (/^https?:/.test(value)) {
    const stub = name.replace(/_.*/, '').toLowerCase();
    return joinLines(!(stub in spec.stubs) && `stubs: [${stub}]`, { [name]: `${stub.toUpperCase()}_URL` });
  }
  const clues = `${name} ${value.replace(/\/\/.*/, '')} ${formatAddress(address)}`;
  const entries = Object.entries(stores);
  const found =
    entries.find(([, store]) => store.address.pattern.test(clues)) ??
    entries.find(([key]) => spec.stores[key]?.isSql && SQL_VARIABLE.test(name));
  if (found === undefined) return undefined;
  const [
    key,
    {
      urlVariable,
      address: { prefix },
    },
  ] = found;
  const line = !spec.stores[key]?.isExposed && `${key}: true`;
  if (value.includes('://'))
    return joinLines(line, { [name]: value.startsWith('jdbc:') ? `JDBC_${urlVariable}` : urlVariable });
  const stem = /^(.*)(?:HOST|PORT)$/.exec(name)?.[1];
  return stem === undefined
    ? undefined
    : joinLines(line, { [`${stem}HOST`]: `${prefix}HOST`, [`${stem}PORT`]: `${prefix}PORT` });
}

/** Returns undefined if the test already sets the variable, so a file must have overridden it. */
function joinLines(line: string | false, mapping: Readonly<Record<string, string>>): string | undefined {
  const pairs = Object.entries(mapping).flatMap(([name, source]) => (name === source ? [] : `${name}: $${source}`));
  return [line, pairs.length > 0 && `env: { ${pairs.join(', ')} }`].filter(Boolean).join('` and `') || undefined;
}

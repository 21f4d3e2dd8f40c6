/** Finds the variable that holds a refused address, and the lines of the test file that would replace or allow it. */
import { dirname } from 'node:path';
import type { Escape, StoreTraits, TestbedSpec } from '../../../../kernel/services/testbed.ts';
import { type Address, formatAddress, isLocalhost, isUnixSocket, matchesAddress, parseAddress } from './addresses.ts';
import type { Variable } from './variables.ts';

/** How to recognize the address of a store, by its key in the test file. */
export type StoreAddresses = Readonly<Record<string, StoreTraits & { readonly address: StoreAddress }>>;

export interface StoreAddress {
  /** Matches its URL scheme, its default port or the name of its socket. */
  readonly pattern: RegExp;
  /** The default port of a server. */
  readonly port?: number;
  /** The prefix of its variables `HOST` and `PORT`. */
  readonly prefix: string;
}

type Targets = Pick<TestbedSpec, 'stores' | 'stubs' | 'env'>;

const AUTHORITY = /(?:^|\/\/|[@,=(])(\[[\da-f:]+\](?::\d+)?|[\w.-]+(?::\d+)?)(?=$|[/?,;)\s])/gi;
const HOST_VARIABLE = /(?:HOST(?:NAME)?|SERVER|ADDR(?:ESS)?)$/;
const SQL_VARIABLE = /DB|DATABASE|SQL/;
const DEFAULT_PORTS: Readonly<Record<string, number>> = { http: 80, https: 443 };

export function adviseOn(
  address: Address,
  variables: readonly Variable[],
  spec: Targets,
  stores: StoreAddresses,
): Pick<Escape, 'source' | 'store' | 'replacement' | 'allowance'> {
  // Most loaders let the environment win over a file.
  const isShadowed = ({ name, value }: Variable): number =>
    Number(variables.some((each) => each.name === name && !each.place && each.value !== value));
  const [holder] = variables
    .filter(({ name }) => !/^(?:no_proxy|(?:old)?pwd|home)$/i.test(name))
    .map((variable) => ({ ...variable, score: scoreOf(variable, address, variables, stores) }))
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score || isShadowed(a) - isShadowed(b));
  const store = storeOf(holder, address, spec, stores);
  const lines =
    store === undefined ? holder && stubLines(holder, spec) : storeLines(store, holder, address, spec, stores);
  return {
    store,
    source: holder && (holder.place ? `${holder.name} (${holder.place})` : `the variable ${holder.name}`),
    replacement: lines?.join('` and `') || undefined,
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

/** The store whose address this seems to be, by its port, its socket, or the variable that holds it. */
function storeOf(
  holder: Variable | undefined,
  address: Address,
  spec: Targets,
  stores: StoreAddresses,
): string | undefined {
  const { name = '', value = '' } = holder ?? {};
  if (/^https?:/.test(value)) return undefined;
  const servers = Object.entries(stores).filter(([, { isEmbedded }]) => !isEmbedded);
  const clues = `${name} ${value.replace(/\/\/.*/, '')} ${formatAddress(address)}`;
  const found =
    servers.find(([, store]) => address.port !== undefined && store.address.port === address.port) ??
    servers.find(([, store]) => store.address.pattern.test(clues)) ??
    servers.find(([key]) => spec.stores[key]?.isSql && SQL_VARIABLE.test(name));
  return found?.[0];
}

function stubLines({ name, value }: Variable, spec: Targets): string[] {
  if (!/^https?:/.test(value)) return [];
  const stub = name.replace(/_.*/, '').toLowerCase();
  return [
    ...(stub in spec.stubs ? [] : [`stubs: [${stub}]`]),
    ...envLines({ [name]: `${stub.toUpperCase()}_URL` }, spec),
  ];
}

/** A variable that the test already sets was overridden by a file, so only a redirect helps. */
function storeLines(
  key: string,
  holder: Variable | undefined,
  address: Address,
  spec: Targets,
  stores: StoreAddresses,
): string[] {
  const { urlVariable = '', address: { prefix } = { prefix: '' } } = stores[key] ?? {};
  const { name = '', value = '' } = holder ?? {};
  const stem = /^(.*)(?:HOST|PORT)$/.exec(name)?.[1];
  const parts = stem === undefined ? {} : { [`${stem}HOST`]: `${prefix}HOST`, [`${stem}PORT`]: `${prefix}PORT` };
  const mapping = value.includes('://')
    ? { [name]: value.startsWith('jdbc:') ? `JDBC_${urlVariable}` : urlVariable }
    : parts;
  const isExposed = spec.stores[key]?.isExposed === true;
  const env = envLines(mapping, spec);
  const isMapped = env.length > 0 || (!isExposed && Object.keys(mapping).length > 0 && !(name in spec.env));
  return [
    ...(isExposed ? [] : [`${key}: true`]),
    ...(isMapped ? env : [`redirect: { ${key}: [${JSON.stringify(formatAddress(address))}] }`]),
  ];
}

function envLines(mapping: Readonly<Record<string, string>>, { env }: Targets): string[] {
  const pairs = Object.entries(mapping).flatMap(([name, source]) =>
    name === source || env[name] === `$${source}` ? [] : `${name}: $${source}`,
  );
  return pairs.length === 0 ? [] : [`env: { ${pairs.join(', ')} }`];
}

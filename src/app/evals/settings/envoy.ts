/** Envoy as a program under test. Its settings are fields of a route and of the route's cluster. */
import { parseAllDocuments, stringify } from 'yaml';
import { type ParsedSettings, type SettingsError, withoutFences } from './program.ts';
import { type Addresses, type ProxyKind, proxyProgram } from './proxy.ts';

export const ENVOY_FILE = 'envoy.yaml';
const SERVERS = 3;

type Fields = Readonly<Record<string, unknown>>;

const ENVOY_PROXY: ProxyKind = {
  title: 'envoy',
  command: 'envoy',
  fileName: ENVOY_FILE,
  serverCount: SERVERS,
  read,
  file: (settings, addresses) => {
    const { route, cluster } = JSON.parse(settings) as Parts;
    return envoyFile(route, cluster, addresses);
  },
  checkArguments: (file) => ['--mode', 'validate', ...commonArguments(file)],
  runArguments: (file) => ['--concurrency', '1', ...commonArguments(file)],
  errorPattern: /error initializing configuration '[^']*': (.*)/,
};

export const ENVOY = proxyProgram(ENVOY_PROXY);

function commonArguments(file: string): string[] {
  return ['-c', file, '--log-level', 'error', '--use-dynamic-base-id'];
}

interface Parts {
  readonly route: Fields;
  readonly cluster: Fields;
}

/** Answer fields that belong to the cluster rather than the route. */
const CLUSTER_FIELDS = ['circuit_breakers', 'outlier_detection', 'connect_timeout', 'lb_policy', 'common_lb_config'];
/** Routing fields that the question fixes. */
const FIXED_FIELDS = ['name', 'type', 'cluster', 'load_assignment', 'match'];

/** Accepts the route and cluster fields in one or two YAML documents, or a complete configuration file. */
function read(text: string): ParsedSettings | SettingsError {
  const documents = parseAllDocuments(withoutFences(text));
  const [error] = documents.flatMap(({ errors }) => errors);
  if (error !== undefined) return { refusal: `it is not YAML: ${error.message}` };
  const values = documents.map((each) => each.toJS() as unknown).filter(isFields);
  if (values.length === 0) return { refusal: 'it has no fields' };
  const fields: Fields = Object.assign({}, ...values.map(partsOfFile));
  const configurable = Object.entries(fields).filter(([name]) => !FIXED_FIELDS.includes(name));
  const isClusterField = ([name]: readonly [string, unknown]): boolean => CLUSTER_FIELDS.includes(name);
  const parts: Parts = {
    route: Object.fromEntries(configurable.filter((entry) => !isClusterField(entry))),
    cluster: Object.fromEntries(configurable.filter(isClusterField)),
  };
  return { settings: JSON.stringify(parts), ignored: [] };
}

function partsOfFile(value: Fields): Fields {
  const { static_resources: resources, route, cluster, clusters, ...rest } = value;
  if (isFields(resources)) {
    return { ...firstNamed(resources, 'route'), ...(resources as { clusters?: Fields[] }).clusters?.[0] };
  }
  const inner = [route, cluster, ...(Array.isArray(clusters) ? clusters : [])].filter(isFields);
  return Object.assign({}, rest, ...inner);
}

/** The first object-valued field with this name, at any depth. */
function firstNamed(value: unknown, name: string): Fields | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  const field = (value as Fields)[name];
  if (isFields(field)) return field;
  for (const each of Object.values(value)) {
    const found = firstNamed(each, name);
    if (found !== undefined) return found;
  }
  return undefined;
}

function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export function envoyQuestionFile(): string {
  const servers = Array.from({ length: SERVERS }, (_, index) => `127.0.0.1:${9001 + index}`);
  return envoyFile({}, {}, { listen: '127.0.0.1:8080', servers });
}

function envoyFile(route: Fields, cluster: Fields, { listen, servers }: Addresses): string {
  const routes = [{ match: { prefix: '/' }, route: { cluster: 'orders', ...route } }];
  const manager = {
    '@type': `${TYPES}.network.http_connection_manager.v3.HttpConnectionManager`,
    stat_prefix: 'orders',
    route_config: { virtual_hosts: [{ name: 'all', domains: ['*'], routes }] },
    http_filters: [{ name: 'router', typed_config: { '@type': `${TYPES}.http.router.v3.Router` } }],
  };
  const endpoints = servers.map((server) => ({ endpoint: { address: addressOf(server) } }));
  const orders = {
    name: 'orders',
    type: 'STATIC',
    load_assignment: { cluster_name: 'orders', endpoints: [{ lb_endpoints: endpoints }] },
    ...cluster,
  };
  const filters = [{ name: 'http', typed_config: manager }];
  return stringify({
    static_resources: { listeners: [{ address: addressOf(listen), filter_chains: [{ filters }] }], clusters: [orders] },
  });
}

const TYPES = 'type.googleapis.com/envoy.extensions.filters';

function addressOf(address: string): Fields {
  const [host = '', rest = ''] = address.split(':');
  return host === 'unix' ? { pipe: { path: rest } } : { socket_address: { address: host, port_value: Number(rest) } };
}

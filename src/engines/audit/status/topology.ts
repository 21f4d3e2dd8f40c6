/** Reads where things run: `kubectl get pods -o wide`, `kubectl get nodes`, and tables of nodes, hosts and zones. */
import { cutNames, type Damage, damageAt, truncatedDocument } from './account.ts';
import { isDecoration } from './noise.ts';
import { listAt, textAt, valueAt } from './relaxed-json.ts';
import { readDocuments, type Source } from './source.ts';
import { type Row, readTables, type Table } from './tables.ts';

export interface Pod {
  readonly name: string;
  readonly namespace: string | undefined;
  /** The folder of its list, if that folder has the output of one of several clusters. */
  readonly folder?: string;
  readonly ip: string | undefined;
  readonly host: string | undefined;
  readonly isReady: boolean;
}

export interface Host {
  readonly name: string;
  readonly ip?: string | undefined;
  readonly zone: string | undefined;
  readonly isReady: boolean;
}

/** The location of a cluster node, or of a host, that the caller states by name. */
export interface NamedLocation {
  readonly name: string;
  readonly host?: string | undefined;
  readonly zone: string | undefined;
}

export interface Topology {
  readonly pods: readonly Pod[];
  readonly hosts: readonly Host[];
  readonly locations: readonly NamedLocation[];
}

export const TOPOLOGY_SIGNATURE = /^\s*(?:NAMESPACE\s+)?NAME\s+(?:READY\s+STATUS|STATUS\s+ROLES)\b/m;

const ZONE_LABELS = ['topology.kubernetes.io/zone', 'failure-domain.beta.kubernetes.io/zone'];
const NAME_COLUMNS = ['node', 'broker', 'broker_id', 'node_id', 'id', 'member', 'name'];
const ZONE_COLUMNS = ['zone', 'rack', 'broker_rack', 'az', 'availability_zone', 'site', 'datacenter', 'dc'];
const HOST_COLUMNS = ['host', 'hostname'];
const COLUMN = [...NAME_COLUMNS, ...ZONE_COLUMNS, ...HOST_COLUMNS]
  .map((name) => name.replaceAll('_', '[._]'))
  .join('|');
/** At least two known column names, the first of which starts the line. */
const LOCATION_HEADER = new RegExp(
  `^[\\s|"]*(?:${COLUMN})"?[\\s,;|]+(?:[\\w."]+[\\s,;|]+){0,4}"?(?:${COLUMN})"?(?:[\\s,;|]|$)`,
  'i',
);

/** `kubectl get pods -o custom-columns=NAME:…,NODE:…`. */
const CUSTOM_POD_HEADER = /^(?:NAME|POD)\s+(?:[A-Z_-]+\s+){0,4}NODE\s*$/;

export function readTopology(sources: readonly Source[]): Topology & { readonly unused: readonly Damage[] } {
  const unused: Damage[] = [];
  const objects = readDocuments(sources, (document, source) => {
    const items = listAt(document.value, 'items').filter((item) =>
      ['Pod', 'Node'].includes(textAt(item, 'kind') ?? ''),
    );
    if (items.length > 0) unused.push(...truncatedDocument(document, source));
    return items;
  });
  const rowsOf = (header: RegExp, isRow: (row: Row) => boolean): readonly Row[] =>
    readTables(sources, header, isRow).flatMap((table) => {
      unused.push(...damagedLocations(table));
      return table.rows;
    });
  const podRows = rowsOf(/\bNAME\s+READY\s+STATUS\b/, ({ ready = '' }) => /^\d+\/\d+$/.test(ready));
  const scheduled = rowsOf(CUSTOM_POD_HEADER, ({ node }) => node !== undefined && node !== '');
  const hostRows = rowsOf(/\bNAME\s+STATUS\s+ROLES\b/, ({ status = '' }) => /^(?:(?:Not)?Ready|Unknown)/.test(status));
  const listed = rowsOf(
    LOCATION_HEADER,
    (row) =>
      cellOf(row, [...ZONE_COLUMNS, ...HOST_COLUMNS]) !== undefined &&
      /^\w[\w.:@/-]*$/.test(cellOf(row, [...NAME_COLUMNS, ...HOST_COLUMNS]) ?? ''),
  );
  const isNamed = (row: Row): boolean => NAME_COLUMNS.some((column) => column in row);
  return {
    unused,
    pods: [
      ...[...podRows, ...scheduled].map(podOfRow),
      ...objects.filter((item) => textAt(item, 'kind') === 'Pod').map(podOfObject),
    ],
    hosts: [
      ...hostRows.map(hostOfRow),
      ...objects.filter((item) => textAt(item, 'kind') === 'Node').map(hostOfObject),
      ...listed
        .filter((row) => !isNamed(row))
        .map((row) => ({ name: cellOf(row, HOST_COLUMNS) ?? '', zone: cellOf(row, ZONE_COLUMNS), isReady: true })),
    ],
    locations: listed.filter(isNamed).map((row) => ({
      name: cellOf(row, NAME_COLUMNS) ?? '',
      host: cellOf(row, HOST_COLUMNS),
      zone: cellOf(row, ZONE_COLUMNS),
    })),
  };
}

/** A missing row or an empty cell only leaves a location unknown, but a cut name would be a location of its own. */
function damagedLocations({ rows, lines }: Table): Damage[] {
  // kubectl pads each column, and prints <none> in the empty cells of a pod.
  const cut = lines.find((_, at) => rows[at]?.node && 'nominated_node' in rows[at] && !rows[at].nominated_node);
  const ends = lines.map((line, at) => ({ name: Object.values(rows[at] ?? {}).at(-1), line }));
  const isLocation = [...ZONE_COLUMNS, ...HOST_COLUMNS, 'node', 'labels'].includes(
    Object.keys(rows[0] ?? {}).at(-1) ?? '',
  );
  return [...damageAt(cut), ...(isLocation ? cutNames(ends) : [])];
}

const PAIR = /^\s*"?(\w[\w.:@-]{0,200}?)"?(?:\s*[,;=]\s*|:?\s+)"?([\w./-]{1,200})"?\s*$/;

/** Reads a file that consists only of `name,zone` pairs, provided that it names a known node or host. */
export function readPairs(source: Source, isKnown: (name: string) => boolean, unused: Damage[]): NamedLocation[] {
  if (source.isRead.includes(1)) return [];
  const lines = source.lines.flatMap((text, index) =>
    isDecoration(text) || LOCATION_HEADER.test(text) ? [] : [{ source, index, text }],
  );
  const pairs = lines.flatMap((line) => {
    const [, name, zone] = PAIR.exec(line.text) ?? [];
    return name === undefined ? [] : [{ name, zone, line }];
  });
  if (pairs.length < lines.length || !pairs.some(({ name }) => isKnown(name))) return [];
  source.isRead.fill(1);
  unused.push(...cutNames(pairs.map(({ zone, line }) => ({ name: zone, line }))));
  return pairs.map(({ name, zone }) => ({ name, zone }));
}

function cellOf(row: Row, columns: readonly string[]): string | undefined {
  return columns.map((column) => row[column]).find((cell) => cell !== undefined && !/^(?:<none>|null|-)?$/.test(cell));
}

function podOfRow(row: Row): Pod {
  const [ready, all] = (row.ready ?? '1/1').split('/');
  return {
    name: (row.name ?? row.pod ?? '').replace(/^pod\//, ''),
    namespace: row.namespace,
    ip: cellOf(row, ['ip']),
    host: cellOf(row, ['node']),
    isReady: ready === all && (row.status ?? 'Running') === 'Running',
  };
}

function hostOfRow(row: Row): Host {
  const labels = (row.labels ?? '').split(',').map((label) => label.split('='));
  return {
    name: row.name ?? '',
    ip: cellOf(row, ['internal_ip']),
    zone: cellOf(row, ['zone', 'zone_2']) ?? labels.find(([key = '']) => ZONE_LABELS.includes(key))?.[1],
    isReady: row.status?.startsWith('Ready') === true,
  };
}

type KubernetesObject = Parameters<typeof valueAt>[0];

function podOfObject(pod: KubernetesObject): Pod {
  return {
    name: textAt(pod, 'metadata', 'name') ?? '',
    namespace: textAt(pod, 'metadata', 'namespace'),
    ip: textAt(pod, 'status', 'podIP'),
    host: textAt(pod, 'spec', 'nodeName'),
    isReady: isReadyObject(pod),
  };
}

function hostOfObject(node: KubernetesObject): Host {
  const labels = valueAt(node, 'metadata', 'labels');
  return {
    name: textAt(node, 'metadata', 'name') ?? '',
    ip: textAt(
      listAt(node, 'status', 'addresses').find((each) => textAt(each, 'type') === 'InternalIP'),
      'address',
    ),
    zone: ZONE_LABELS.map((label) => textAt(labels, label)).find((zone) => zone !== undefined),
    isReady: isReadyObject(node),
  };
}

function isReadyObject(object: KubernetesObject): boolean {
  return listAt(object, 'status', 'conditions').some(
    (condition) => textAt(condition, 'type') === 'Ready' && textAt(condition, 'status') === 'True',
  );
}

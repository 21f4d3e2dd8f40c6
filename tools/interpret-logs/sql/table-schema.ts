/** The tables that a SQL query reads. */

const COLUMNS = {
  time: 'TEXT',
  source: 'TEXT',
  service: 'TEXT',
  // A caller may write a level in capitals.
  level: 'TEXT COLLATE NOCASE',
  message: 'TEXT',
  continuation: 'TEXT',
  cause: 'TEXT',
  peer: 'TEXT',
  template: 'TEXT',
  trace: 'TEXT',
  status: 'INTEGER',
  duration_ms: 'REAL',
  route: 'TEXT',
  fields: 'TEXT',
  file: 'TEXT',
  line: 'INTEGER',
  weight: 'REAL',
} as const;

/** One row for each source, also for one that logged nothing. */
const SOURCE_COLUMNS = { source: 'TEXT', service: 'TEXT', records: 'INTEGER', first: 'TEXT', last: 'TEXT' } as const;

const SPAN_COLUMNS = {
  time: 'TEXT',
  trace: 'TEXT',
  span: 'TEXT',
  parent: 'TEXT',
  service: 'TEXT',
  operation: 'TEXT',
  callee: 'TEXT',
  request_to: 'TEXT',
  duration_ms: 'REAL',
  self_ms: 'REAL',
  failed: 'INTEGER',
  failed_first: 'INTEGER',
  message: 'TEXT',
  fields: 'TEXT',
  file: 'TEXT',
  instance: 'TEXT',
} as const;

const METRIC_COLUMNS = { time: 'TEXT', service: 'TEXT', name: 'TEXT', labels: 'TEXT', value: 'REAL' } as const;

const KUBERNETES_COLUMNS = {
  time: 'TEXT',
  first: 'TEXT',
  count: 'INTEGER',
  namespace: 'TEXT',
  service: 'TEXT',
  object: 'TEXT',
  reason: 'TEXT',
  message: 'TEXT',
  file: 'TEXT',
  line: 'INTEGER',
} as const;

export const TABLES = {
  logs: COLUMNS,
  sources: SOURCE_COLUMNS,
  spans: SPAN_COLUMNS,
  metrics: METRIC_COLUMNS,
  kubernetes: KUBERNETES_COLUMNS,
} as const;

/** The other columns of `logs` remain, because a query may name one that it does not read. They take no space. */
export function tablesWith(columns: readonly string[]): Record<keyof typeof TABLES, Record<string, string>> {
  const typeOf = ([name, type]: readonly [string, string]) => [
    name,
    columns.includes(name) ? type : `${type} AS (NULL)`,
  ];
  return { ...TABLES, logs: Object.fromEntries(Object.entries(COLUMNS).map(typeOf)) };
}

/** Only an answer about a sample names `weight`. */
export const COLUMN_NAMES = Object.keys(COLUMNS).filter((name) => name !== 'weight');

export const SQL_EXAMPLES = [
  "SELECT service, cause, min(time), count(*) FROM logs WHERE level='error' GROUP BY 1,2",
  "SELECT route, fields->>'$.version', avg(status>=500) FROM logs GROUP BY 1,2",
] as const;

export function describeTables(): string {
  return Object.entries(TABLES)
    .map(([name, columns]) => `${name}(${Object.keys(columns).join(', ')})`)
    .join(' or ');
}

/** The columns of the views that SQL checks can read, with PostgreSQL's types. */
import type { TestbedSpec, ViewSpec } from '../../../kernel/services/testbed.ts';

const BUILT_IN_VIEWS = {
  calls: {
    seq: 'int',
    at_ms: 'bigint',
    actor: 'text',
    stub: 'text',
    method: 'text',
    path: 'text',
    query: 'jsonb',
    headers: 'jsonb',
    body: 'jsonb',
    key: 'text',
    replayed: 'bool',
    status: 'int',
    response: 'jsonb',
  },
  events: { seq: 'int', at_ms: 'bigint', stub: 'text', type: 'text', body: 'jsonb' },
  responses: {
    seq: 'int',
    actor: 'text',
    method: 'text',
    path: 'text',
    request: 'jsonb',
    status: 'int',
    ok: 'bool',
    body: 'jsonb',
    attempts: 'int',
  },
  attempts: {
    seq: 'int',
    actor: 'text',
    method: 'text',
    path: 'text',
    request: 'jsonb',
    status: 'int',
    ok: 'bool',
    body: 'jsonb',
    step: 'int',
    attempt: 'int',
    error: 'text',
    start_ms: 'bigint',
    end_ms: 'bigint',
  },
};

export type ViewColumns = readonly (readonly [view: string, columns: ViewSpec['columns']])[];

export function viewColumns({ stores }: TestbedSpec): ViewColumns {
  const ofStores = Object.values(stores).flatMap(({ views }) => Object.entries(views));
  return [...Object.entries(BUILT_IN_VIEWS), ...ofStores.map(([name, { columns }]) => [name, columns] as const)];
}

/** The number of rows that a check returns. */
export const ROWS_MAX = 10;

/** The columns of the views that SQL checks can read, with PostgreSQL's types. */

export const VIEWS = {
  calls: {
    seq: 'int',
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
  redis: { db: 'int', key: 'text', type: 'text', value: 'text', json: 'jsonb', ttl_ms: 'bigint' },
} as const;

/** The number of rows that a check returns. */
export const ROWS_MAX = 10;

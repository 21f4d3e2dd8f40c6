/**
 * PostgreSQL, two-phase commit with prepared transactions: the coordinator's decision is a row, and a view shows what
 * each participant has in doubt (J. Gray, Notes on data base operating systems, 1978, section 5.8.3).
 *
 * The first decision is final. So any process can finish the transactions of a crashed coordinator by requesting an
 * abort, which takes effect unless the commit was already decided.
 */
import type { Activity } from '../plan.ts';
import type { DefinitionTarget } from './definition.ts';

/** The coordinator probably still ends younger ones itself, since it waits for one participant after another. */
const PATIENCE_FACTOR = 2;

export const PREPARED_TRANSACTIONS: DefinitionTarget = {
  name: 'postgresql',
  title: 'PostgreSQL',
  format: 'sql',
  patterns: ['2pc'],
  validatedBy: 'PostgreSQL 15, with a coordinator that crashes after each statement',
  emit: ({ activities }) => written(activities.filter(({ kind }) => kind === 'compensatable')),
  warn: ({ activities }) => {
    const followers = activities.filter(({ kind, name, step }) => kind === 'retriable' && name === step);
    const names = followers.map(({ name }) => JSON.stringify(name)).join(', ');
    return [
      'Other databases use other commands, e.g. XA PREPARE, XA COMMIT and XA RECOVER in MySQL.',
      ...(followers.length === 0 ? [] : [`After the decision an outbox takes care of ${names}: see pattern "outbox".`]),
    ];
  },
};

function written(participants: readonly Activity[]): string {
  const patienceMs = PATIENCE_FACTOR * participants.reduce((sum, { timeoutMs }) => sum + timeoutMs, 0);
  return `-- For PostgreSQL with max_prepared_transactions set to at least the number of concurrent transactions (default: 0).

-- 1. In the database of the coordinator. A row may be deleted once no participant has that transaction prepared.

CREATE TABLE decision (
  transaction_id text PRIMARY KEY,
  is_commit boolean NOT NULL,
  decided_at timestamptz NOT NULL DEFAULT now()
);

-- Returns the first decision, which may differ from the one requested.
CREATE FUNCTION decide(transaction_id text, is_commit boolean) RETURNS boolean LANGUAGE sql AS $$
  INSERT INTO decision AS first VALUES (decide.transaction_id, decide.is_commit)
  ON CONFLICT ON CONSTRAINT decision_pkey DO UPDATE SET decided_at = first.decided_at
  RETURNING first.is_commit;
$$;

-- 2. How a transaction runs, with a new id T:
${participants.map(preparation).join('')}--   coordinator: SELECT decide('T', true), or decide('T', false) if a participant has failed or does not answer; COMMIT
--   all participants: COMMIT PREPARED if that returned true, else ROLLBACK PREPARED; retry until it succeeds or the name is unknown

-- 3. In the database of each participant: transactions that a crashed coordinator left behind. They hold their locks until they are ended.
-- Every minute or so, run the command in to_commit if decide(transaction_id, false) returns true, else the one in to_abort.

CREATE VIEW in_doubt AS
SELECT substring(gid FROM '^(.*):\\d+$') AS transaction_id, prepared,
  format('COMMIT PREPARED %L', gid) AS to_commit, format('ROLLBACK PREPARED %L', gid) AS to_abort
FROM pg_prepared_xacts
WHERE database = current_database() AND gid ~ ':\\d+$' AND prepared < clock_timestamp() - interval '${patienceMs} ms';
`;
}

function preparation({ step, participant }: Activity, index: number): string {
  const [what, where] = [step, participant].map((text) => text.replaceAll(/[\s\0]+/g, ' '));
  return `--   ${where}: BEGIN; ${what === where ? 'its work' : what}; PREPARE TRANSACTION 'T:${index + 1}'\n`;
}

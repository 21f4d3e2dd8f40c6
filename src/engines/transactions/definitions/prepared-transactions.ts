/**
 * Generates two-phase commit for PostgreSQL with prepared transactions. The coordinator's decision is a row, and a view
 * lists each participant's in-doubt transactions (J. Gray, Notes on data base operating systems, 1978, section 5.8.3).
 *
 * The first decision is final, so any process can resolve a crashed coordinator's transactions by requesting an abort,
 * which takes effect unless commit was already decided.
 */
import type { Activity } from '../plan.ts';
import type { DefinitionTarget } from './definition.ts';

/**
 * Safety margin on the sum of the timeouts. A live coordinator is probably still working on any younger transaction.
 */
const TIMEOUT_FACTOR = 2;

export const PREPARED_TRANSACTIONS: DefinitionTarget = {
  name: 'postgresql',
  title: 'PostgreSQL',
  format: 'sql',
  patterns: ['2pc'],
  validatedBy: 'PostgreSQL 15, with a coordinator that crashes after each statement',
  emit: ({ activities }) => generateSql(activities.filter(({ kind }) => kind === 'compensatable')),
  warn: ({ activities }) => {
    const laterSteps = activities.filter(({ kind, name, step }) => kind === 'retriable' && name === step);
    const names = laterSteps.map(({ name }) => JSON.stringify(name)).join(', ');
    return [
      'Other databases use other commands.',
      ...(laterSteps.length === 0 ? [] : [`After the decision an outbox handles ${names}: see pattern "outbox".`]),
    ];
  },
};

function generateSql(participants: readonly Activity[]): string {
  const inDoubtAfterMs = TIMEOUT_FACTOR * participants.reduce((sum, { timeoutMs }) => sum + timeoutMs, 0);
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
${participants.map(preparation).join('')}--   coordinator: SELECT decide('T', true), or decide('T', false) if a participant has failed or does not respond; COMMIT
--   all participants: COMMIT PREPARED if that returned true, else ROLLBACK PREPARED; retry until it succeeds or the name is unknown

-- 3. In the database of each participant: transactions that a crashed coordinator left behind. They hold their locks until they are resolved.
-- Every minute or so, run the command in to_commit if decide(transaction_id, false) returns true, else the one in to_abort.

CREATE VIEW in_doubt AS
SELECT substring(gid FROM '^(.*):\\d+$') AS transaction_id, prepared,
  format('COMMIT PREPARED %L', gid) AS to_commit, format('ROLLBACK PREPARED %L', gid) AS to_abort
FROM pg_prepared_xacts
WHERE database = current_database() AND gid ~ ':\\d+$' AND prepared < clock_timestamp() - interval '${inDoubtAfterMs} ms';
`;
}

function preparation({ step, participant }: Activity, index: number): string {
  const [stepName, participantName] = [step, participant].map((text) => text.replaceAll(/[\s\0]+/g, ' '));
  return `--   ${participantName}: BEGIN; ${stepName === participantName ? 'its work' : stepName}; PREPARE TRANSACTION 'T:${index + 1}'\n`;
}

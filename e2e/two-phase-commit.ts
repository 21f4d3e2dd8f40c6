/**
 * Crashes a two-phase commit coordinator after each statement, then runs the recovery SQL that `plan_transaction`
 * generates, on a real PostgreSQL.
 */
import { PREPARED_TRANSACTIONS } from '../src/engines/transactions/definitions/prepared-transactions.ts';
import { planTransaction } from '../src/engines/transactions/plan.ts';
import type { Step } from '../src/engines/transactions/step.ts';
import { type Check, expectThat } from './check.ts';
import { runWithPostgres } from './postgres-server.ts';

/** Each line is a database and a statement. T is the transaction id. */
const STATEMENTS = `debit|BEGIN; INSERT INTO effect VALUES ('T'); PREPARE TRANSACTION 'T:1'
credit|BEGIN; INSERT INTO effect VALUES ('T'); PREPARE TRANSACTION 'T:2'
coordinator|SELECT decide('T', true)
debit|COMMIT PREPARED 'T:1'
credit|COMMIT PREPARED 'T:2'
`;

/**
 * Prints the in-doubt transactions before and after recovery, the committed effects, and the decision that a late
 * coordinator reads.
 */
const COMMANDS = `
set -e
ask() { psql --quiet --no-align --tuples-only --set ON_ERROR_STOP=1 --dbname "$@"; }
for name in coordinator debit credit; do
  createdb $name
  ask $name --file commit.sql --command 'CREATE TABLE effect (transaction_id text)'
done
for statements in 0 1 2 3 4 5; do
  head -n $statements statements | sed "s/T\\([:']\\)/$statements\\1/g" | while IFS='|' read -r name statement; do
    ask $name --command "$statement" >&2
  done
done
sleep 0.1
for name in debit credit; do
  ask $name --command 'SELECT transaction_id, to_commit, to_abort FROM in_doubt' > in_doubt
  echo "$name in doubt: $(cut -d '|' -f 1 in_doubt | sort | tr '\\n' ' ')"
  while IFS='|' read -r transaction to_commit to_abort; do
    if [ "$(ask coordinator --command "SELECT decide('$transaction', false)")" = t ]
    then ask $name --command "$to_commit"
    else ask $name --command "$to_abort"
    fi
  done < in_doubt
  echo "$name left: $(ask $name --command 'SELECT count(*) FROM pg_prepared_xacts WHERE database = current_database()')"
  echo "$name done: $(ask $name --command "SELECT string_agg(transaction_id, ' ' ORDER BY transaction_id) FROM effect")"
done
echo "too late: $(ask coordinator --command "SELECT decide('2', true)")"
`;

const EXPECTED = `debit in doubt: 1 2 3 
debit left: 0
debit done: 3 4 5
credit in doubt: 2 3 4 
credit left: 0
credit done: 3 4 5
too late: f`;

export function twoPhaseCommitChecks(scratch: string): readonly Check[] {
  return [
    { name: 'two-phase commit: all participants agree after each coordinator crash', run: () => recoverAll(scratch) },
  ];
}

async function recoverAll(scratch: string): Promise<string> {
  const plan = planTransaction('transfer', '2pc', ['debit', 'credit'].map(stepNamed));
  const files = { 'commit.sql': PREPARED_TRANSACTIONS.emit(plan), statements: STATEMENTS };
  const output = await runWithPostgres(scratch, files, COMMANDS, ['max_prepared_transactions=10']);
  expectThat(output.includes(EXPECTED), `expected\n${EXPECTED}\nbut saw\n${output}`);
  return 'a crash after each of 5 statements, 3 transactions committed and 2 aborted';
}

/** The 1 ms timeout makes every prepared transaction count as abandoned. */
function stepNamed(name: string): Step {
  const action = { participant: name, action: name, kind: 'pivot', isKindGiven: true } as const;
  return { name, ...action, dependsOn: [], hasExternalEffect: false, timeoutMs: 1 };
}

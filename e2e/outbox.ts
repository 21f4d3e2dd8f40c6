/**
 * Tests the outbox SQL that `plan_transaction` generates on a real PostgreSQL. Clients write while relays deliver the
 * messages, a third of them more than once.
 */
import { POSTGRESQL } from '../src/engines/transactions/definitions/postgresql.ts';
import { planTransaction } from '../src/engines/transactions/plan.ts';
import type { Step } from '../src/engines/transactions/step.ts';
import { type Check, expectThat } from './check.ts';
import { runWithPostgres } from './postgres-server.ts';

const SCENARIO = `
CREATE TABLE aggregate (id text PRIMARY KEY, version integer NOT NULL DEFAULT 0);
INSERT INTO aggregate SELECT generate_series(1, 5);
CREATE TABLE effect (number bigserial, aggregate_id text, version integer, step integer);
CREATE TABLE repetition (event_id uuid);

CREATE FUNCTION relay_once() RETURNS void LANGUAGE plpgsql AS $$
DECLARE message record;
BEGIN
  SELECT * INTO message FROM next_message();
  IF message.id IS NULL THEN RETURN; END IF;
  IF is_new(message.consumer, message.event_id) THEN
    INSERT INTO effect (aggregate_id, version, step)
    SELECT message.aggregate_id, (message.payload->>'version')::integer, step FROM outbox_route WHERE consumer = message.consumer;
  ELSE
    INSERT INTO repetition VALUES (message.event_id);
  END IF;
  IF random() < 0.33 THEN PERFORM postponed(message.id); ELSE PERFORM delivered(message.id); END IF;
END $$;
`;

const WRITE = `
\\set id random(1, 5)
BEGIN;
UPDATE aggregate SET version = version + 1 WHERE id = ':id';
SELECT announce(id, jsonb_build_object('version', version)) FROM aggregate WHERE id = ':id';
COMMIT;
`;

/** Counts the effects, the missing or duplicate effects, the out-of-order effects, and the redeliveries. */
const VERDICT = `
WITH ordered AS (
  SELECT version * 10 + step AS place, lag(version * 10 + step) OVER (PARTITION BY aggregate_id ORDER BY number) AS last FROM effect
)
SELECT count(*), (SELECT sum(version) * 2 FROM aggregate) - count(*), count(*) FILTER (WHERE place <= last), (SELECT count(*) FROM repetition)
FROM ordered
`;

const COMMANDS = `
set -e
psql --quiet --set ON_ERROR_STOP=1 --file outbox.sql --file scenario.sql
pgbench --no-vacuum --client 6 --transactions 200 --file write.sql@1 --file relay.sql@2 postgres >&2
until [ "$(psql -Atc 'SELECT count(*) FROM outbox')" = 0 ]; do
  pgbench --no-vacuum --client 4 --transactions 100 --file relay.sql postgres >&2
done
psql -Atf verdict.sql
`;

export function outboxChecks(scratch: string): readonly Check[] {
  return [{ name: 'outbox: each message takes effect exactly once and in order', run: () => relayAll(scratch) }];
}

async function relayAll(scratch: string): Promise<string> {
  const plan = planTransaction('order', 'outbox', ['charge', 'ship', 'thank'].map(stepNamed));
  const files = {
    'outbox.sql': POSTGRESQL.emit(plan),
    'scenario.sql': SCENARIO,
    'write.sql': WRITE,
    'relay.sql': 'SELECT relay_once();\n',
    'verdict.sql': VERDICT,
  };
  const stdout = await runWithPostgres(scratch, files, COMMANDS);
  const verdict = stdout.match(/^\d+\|.*$/m)?.[0] ?? '';
  const [effects, missing, late, repeated] = verdict.split('|').map(Number);
  expectThat(missing === 0 && late === 0, `of ${effects} effects ${missing} are missing, ${late} out of order`);
  expectThat(Number(effects) > 0 && Number(repeated) > 0, `no effect or no redelivery occurred: ${verdict}`);
  return `${effects} effects, ${repeated} repeated deliveries`;
}

function stepNamed(name: string): Step {
  return {
    name,
    participant: name,
    action: name,
    kind: 'pivot',
    isKindGiven: true,
    dependsOn: [],
    hasExternalEffect: false,
  };
}

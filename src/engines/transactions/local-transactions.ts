/** Support for local transactions by product. A local transaction and an outbox both need several writes to be atomic. */
import type { Participant } from './participant.ts';

const WITHOUT_TRANSACTIONS =
  /\b(s3|minio|gcs|file ?system|elasticsearch|opensearch|memcached|sqs|sns|kinesis|stripe|paypal|adyen|braintree|razorpay|mollie|twilio|sendgrid|smtp|cognito|keycloak|auth0|okta)\b/;

const EXTERNAL_SERVICE = /\b((payment|card|sms) (gateway|provider|processor)|third party|saas)\b/;

const DATABASE =
  /\b(postgres(ql)?|mysql|mariadb|oracle|mssql|sqlserver|h2|aurora|db2|informix|sqlite3?|cockroach(db)?|yugabyte(db)?|tidb|spanner|mongo(db)?|dynamodb|cosmos(db)?|neo4j|firestore|sql|rdbms|jdbc|jpa)\b/;

const GENERIC_DATABASE = /\b(database|db)\b/;

const WITHOUT_ROLLBACK = /\b(redis|valkey|cassandra|scylla(db)?)\b/;

const WITHOUT_ACID = /\b(rabbitmq|nats|couchdb|clickhouse(?! keeper))\b/;

/** These systems commit several writes together only in some deployments, or within one partition or request. */
const RESTRICTED = /\b(mongo(db)?|dynamodb|cosmos(db)?|kafka)\b/;

const API = /\b(https?|rest|grpc|api)\b/;

export function lacksTransactions({ system = '' }: Participant): boolean {
  // `payment gateway postgres` is the database of such a service.
  return WITHOUT_TRANSACTIONS.test(system) || (EXTERNAL_SERVICE.test(system) && !isKnownDatabase({ system }));
}

/** False if the description does not show a database that can commit several writes, such as an outbox row, together. */
export function isKnownDatabase({ system = '' }: Pick<Participant, 'system'>): boolean {
  // The word "database" in `redis database` does not imply transactions.
  const isLimited = WITHOUT_ROLLBACK.test(system) || WITHOUT_ACID.test(system);
  return DATABASE.test(system) || (GENERIC_DATABASE.test(system) && !isLimited);
}

/** True if a write stays in effect although the operation that made it fails. */
export function lacksRollback(participant: Participant): boolean {
  return lacksTransactions(participant) || WITHOUT_ROLLBACK.test(participant.system ?? '');
}

/** The precondition of a local transaction in a system without general ACID transactions; otherwise undefined. */
export function transactionLimitOf({ system = '' }: Participant): string | undefined {
  const product = (WITHOUT_ACID.exec(system) ?? WITHOUT_ROLLBACK.exec(system) ?? RESTRICTED.exec(system))?.[0];
  if (product !== undefined)
    return `The limits of transactions in ${product} are not modeled: check that it can commit or roll back these writes together.`;
  return API.test(system)
    ? 'Separate API calls are separate transactions: the service must make these writes in one call.'
    : undefined;
}

/**
 * A participant of a transaction, and whether it can promise to commit later: without that promise no atomic commit can
 * include it.
 */
import { defined } from '../../kernel/defined.ts';

export interface Participant {
  readonly name: string;
  /** Its technology as words, e.g. `kafka`; by default its name. */
  readonly system?: string;
  /** Can vote yes and keep that promise across a crash; undefined: unknown. */
  readonly canPrepare?: boolean;
  /** Can make reservations and release them. */
  readonly canReserve?: boolean;
}

/**
 * From the manuals: whether an external coordinator can prepare transactions (XA, PREPARE TRANSACTION). Kafka will
 * support it with KIP-939. The caller's own statement takes precedence.
 */
const SYSTEMS: readonly { readonly pattern: RegExp; readonly canPrepare: boolean }[] = [
  {
    pattern: /\b(postgres(ql)?|mysql|mariadb|oracle|sql server|mssql|db2|informix|artemis|activemq|ibm mq)\b/,
    canPrepare: true,
  },
  {
    pattern:
      /\b(mongo(db)?|redis|kafka|rabbitmq|dynamodb|cassandra|elasticsearch|s3|sqs|sns|stripe|paypal|adyen|twilio|sendgrid|smtp|e?mail|https?|rest|saas|third party)\b/,
    canPrepare: false,
  },
];

/** `system` is its technology; otherwise the name may reveal it. */
export function participantOf(
  name: string,
  { system = name, canPrepare, canReserve }: Partial<Omit<Participant, 'name'>> = {},
): Participant {
  const words = system.toLowerCase().replaceAll(/[^a-z0-9]+/g, ' ');
  const known = SYSTEMS.find(({ pattern }) => pattern.test(words));
  return { name, system: words.trim(), ...defined({ canPrepare: canPrepare ?? known?.canPrepare, canReserve }) };
}

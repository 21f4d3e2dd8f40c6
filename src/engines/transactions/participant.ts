/** A participant in a transaction. An atomic commit can include it only if it can prepare. */
import { defined } from '../../kernel/defined.ts';

export interface Participant {
  readonly name: string;
  /** The technology as lowercase words, e.g. `kafka`. Defaults to the name. */
  readonly system?: string;
  /** Whether a yes vote is durable across a crash; undefined if unknown. */
  readonly canPrepare?: boolean;
  /** Whether the participant can make and release reservations. */
  readonly canReserve?: boolean;
}

/**
 * Whether an external coordinator can prepare transactions (XA, PREPARE TRANSACTION), according to each product's
 * manual. Kafka will support this with KIP-939. An explicit value in the input takes precedence.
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

/** `system` is the technology. If absent, the technology is inferred from the name. */
export function participantOf(
  name: string,
  { system = name, canPrepare, canReserve }: Partial<Omit<Participant, 'name'>> = {},
): Participant {
  const words = system.toLowerCase().replaceAll(/[^a-z0-9]+/g, ' ');
  const match = SYSTEMS.find(({ pattern }) => pattern.test(words));
  return { name, system: words.trim(), ...defined({ canPrepare: canPrepare ?? match?.canPrepare, canReserve }) };
}

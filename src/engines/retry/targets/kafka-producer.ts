/**
 * The Kafka producer: waits double with a jitter of a fifth, and `delivery.timeout.ms` ends everything.
 *
 * It must be at least `linger.ms` + `request.timeout.ms`, or the producer refuses to start.
 */
import type { RetryableError } from '../policy.ts';
import { defineTarget } from './target.ts';

const JITTER = 0.2;
const LINGER_MS = 5;
/** Kafka's defaults. */
const REQUEST_TIMEOUT_MS = 30_000;
const DELIVERY_TIMEOUT_MS = 120_000;
const RETRIED: readonly RetryableError[] = ['unavailable', 'timeout', 'connection_reset', 'server_error'];

export const KAFKA_PRODUCER = defineTarget(
  {
    name: 'kafka-producer',
    title: 'The Kafka producer',
    format: 'properties',
    validatedBy: "kafka-clients 4.1's own parser",
    takesWholeMs: true,
  },
  ({ maxAttempts, initialDelayMs, maxDelayMs, attemptTimeoutMs, deadlineMs }) => {
    const requestTimeoutMs = attemptTimeoutMs ?? REQUEST_TIMEOUT_MS;
    const shortestMs = requestTimeoutMs + LINGER_MS;
    const deliveryTimeoutMs = Math.max(shortestMs, deadlineMs ?? DELIVERY_TIMEOUT_MS);
    return {
      content: `acks=all
enable.idempotence=${maxAttempts > 1}
max.in.flight.requests.per.connection=5
linger.ms=${LINGER_MS}
request.timeout.ms=${requestTimeoutMs}
delivery.timeout.ms=${deliveryTimeoutMs}
retries=${maxAttempts - 1}
retry.backoff.ms=${initialDelayMs}
retry.backoff.max.ms=${maxDelayMs}
`,
      wait: (retry) => {
        const backoffMs = Math.min(maxDelayMs, initialDelayMs * 2 ** (retry - 1));
        return { minMs: backoffMs * (1 - JITTER), maxMs: Math.min(maxDelayMs, backoffMs * (1 + JITTER)) };
      },
      waitRule: 'always doubles, plus or minus a fifth',
      limits: ['attemptTimeoutMs', 'deadlineMs'],
      retriedErrors: RETRIED,
      notes: [
        'Kafka recommends leaving retries at its default and setting delivery.timeout.ms instead: after the last retry the producer drops the record.',
        'A repeated record is written once, because brokers recognise the producer by its id.',
        'Clients before Kafka 3.7 wait retry.backoff.ms each time.',
        ...(deadlineMs !== undefined && deadlineMs < shortestMs
          ? [
              `Kafka refuses a delivery.timeout.ms below request and linger together: it is ${shortestMs} ms, not ${deadlineMs}.`,
            ]
          : []),
      ],
    };
  },
);

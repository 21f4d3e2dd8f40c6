/** Rules for every pattern, since requests and answers can always be lost and repeated. */
import type { Participant } from '../participant.ts';
import type { Rule } from './rule.ts';

const KAFKA = /\bkafka\b/;

/** Where every effect has to happen once. */
export function exactlyOnceRule(participants: readonly Participant[]): Rule {
  const isKafka = (name: string): boolean =>
    participants.some((each) => each.name === name && KAFKA.test(each.system ?? each.name));
  return {
    rule: 'exactly-once',
    severity: 'warning',
    judge: ({ participant }) =>
      isKafka(participant)
        ? {
            why: 'Kafka processes a record exactly once only from topic to topic, and a rebalance can leave two consumers at work.',
            fix:
              'Read, process and write in one Kafka transaction: sendOffsetsToTransaction with the group metadata of the consumer, which fences the old one; ' +
              'isolation.level=read_committed where the result is read. Brokers before 2.5 need one transactional.id for each input partition. Effects outside Kafka need an idempotency key.',
          }
        : DONE_TWICE,
  };
}

const DONE_TWICE = {
  why: 'If its answer is lost, the step is requested again and takes effect twice.',
  fix: 'Record the idempotency key in the transaction that does the work, and answer repeated requests from that record.',
};

export const MISSING_TIMEOUT: Rule = {
  rule: 'missing-timeout',
  severity: 'warning',
  isBroken: ({ timeoutMs }) => timeoutMs === undefined,
  why: 'A participant that does not answer holds up the transaction forever.',
  fix: 'Set timeout_ms above the 99.9th percentile of its latency.',
};

export const DELIVERY_RULES: readonly Rule[] = [
  MISSING_TIMEOUT,
  {
    rule: 'step-not-idempotent',
    severity: 'error',
    isBroken: ({ kind, isIdempotent }) => kind !== 'retriable' && isIdempotent === false,
    ...DONE_TWICE,
  },
  {
    rule: 'retriable-not-idempotent',
    severity: 'error',
    isBroken: ({ kind, isIdempotent }) => kind === 'retriable' && isIdempotent === false,
    ...DONE_TWICE,
  },
  {
    rule: 'idempotence-not-stated',
    severity: 'advice',
    isBroken: ({ isIdempotent }) => isIdempotent === undefined,
    why: 'If its answer is lost, the step is requested again.',
    fix: 'Make sure that repeating it has no effect, then set idempotent: true.',
  },
];

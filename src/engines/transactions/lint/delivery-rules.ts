/** Rules for every pattern, since requests and responses can always be lost or duplicated. */
import { lacksTransactions } from '../local-transactions.ts';
import type { Participant } from '../participant.ts';
import type { Rule } from './rule.ts';

const KAFKA = /\bkafka\b/;

/** Applies if exactly-once effects are required. */
export function exactlyOnceRule(participants: readonly Participant[]): Rule {
  return {
    rule: 'exactly-once',
    severity: 'warning',
    check: ({ participant, hasExternalEffect }) => {
      const owner = participants.find(({ name }) => name === participant) ?? { name: participant };
      if (hasExternalEffect || lacksTransactions(owner)) return EXTERNAL_DUPLICATE;
      return KAFKA.test(owner.system ?? '') ? KAFKA_DUPLICATE : DUPLICATE_EFFECT;
    },
  };
}

const KAFKA_DUPLICATE = {
  why: 'A rebalance can leave two consumers processing the same record.',
  fix: 'Commit the offsets and the output in one Kafka transaction, with the group metadata of the consumer, and read with isolation.level=read_committed. Effects outside that cluster need an idempotency key.',
};

export const EXTERNAL_DUPLICATE = {
  why: 'An external effect cannot be exactly once by itself: a crash between the effect and its record repeats it.',
  fix: 'Pass an idempotency key if the provider deduplicates by it. Otherwise choose between a duplicate and a loss.',
};

const DUPLICATE_EFFECT = {
  why: 'If the response is lost, the step is retried and takes effect twice.',
  fix: 'Record the idempotency key in the transaction that does the work, and answer duplicate requests from that record. Without such a transaction, query the outcome before a retry. If that is impossible, choose between a duplicate and a loss.',
};

export const MISSING_TIMEOUT: Rule = {
  rule: 'missing-timeout',
  severity: 'warning',
  isViolated: ({ timeoutMs }) => timeoutMs === undefined,
  why: 'Without a timeout, an unresponsive participant blocks the transaction.',
  fix: 'Set timeout_ms above the 99.9th percentile of its latency.',
};

export const DELIVERY_RULES: readonly Rule[] = [
  MISSING_TIMEOUT,
  {
    rule: 'step-not-idempotent',
    severity: 'error',
    isViolated: ({ kind, isIdempotent }) => kind !== 'retriable' && isIdempotent === false,
    ...DUPLICATE_EFFECT,
  },
  {
    rule: 'retriable-not-idempotent',
    severity: 'error',
    isViolated: ({ kind, isIdempotent }) => kind === 'retriable' && isIdempotent === false,
    ...DUPLICATE_EFFECT,
  },
  {
    rule: 'idempotence-not-stated',
    severity: 'advice',
    isViolated: ({ isIdempotent }) => isIdempotent === undefined,
    why: 'If the response is lost, the step is retried.',
    fix: 'Make sure that a retry has no further effect, then set idempotent: true.',
  },
];

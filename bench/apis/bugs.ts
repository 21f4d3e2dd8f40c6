/** One-line bugs for the systems in this folder. The system NAME has the program `NAME.mjs` and the test file `NAME.yaml`. */
import type { Bug } from '../raft/bugs.ts';

/** A bug of the bank that needs mixed versions. */
export const UPGRADE_BUG: Bug = {
  name: 'vote-field-removed',
  description: 'A version 1 coordinator takes the refusal of a version 2 shard for consent.',
  find: "'yes', refused }",
  replace: "'yes' }",
};

export const SYSTEMS: Readonly<Record<string, readonly Bug[]>> = {
  lock: [
    {
      name: 'release-ignores-owner',
      description: 'A release frees the lease of another owner.',
      find: 'if (owners.get(key) === owner) log',
      replace: 'if (owners.has(key)) log',
    },
    {
      name: 'lease-in-memory',
      description: 'A restart forgets the leases.',
      find: "log.append({ op: 'lease', key, owner })",
      replace: "apply({ op: 'lease', key, owner })",
    },
    {
      name: 'token-not-synced',
      description: 'A power loss can drop the last fencing token.',
      find: "{ op: 'token', key, token })",
      replace: "{ op: 'token', key, token }, { sync: false })",
    },
    {
      name: 'token-not-awaited',
      description: 'A missing await returns the token before a majority has it.',
      find: 'if (await quorum(',
      replace: 'if (quorum(',
    },
    {
      name: 'timeout-counts-as-grant',
      description: 'Only an explicit refusal counts against the quorum.',
      find: "response !== undefined && response.type !== 'error'",
      replace: "response?.type !== 'error'",
    },
    {
      name: 'stale-expiry-timer',
      description: 'The timer of a released lease expires the next one.',
      find: 'clearTimeout(timers.get(key));',
      replace: '',
    },
  ],
  jobs: [
    {
      name: 'new-id-per-retry',
      description: 'A gateway gives each retry its own idempotency key.',
      find: '{ ...body, request }',
      replace: '{ ...body, request: uniqueId() }',
    },
    {
      name: 'timeout-reported-as-failure',
      description: 'A gateway reports a definite failure after its last timeout.',
      find: 'return INDETERMINATE;',
      replace: 'return REJECTED;',
    },
    {
      name: 'stale-receipt-accepted',
      description: 'A worker whose lease expired can complete a job that is already done.',
      find: 'job?.receipt === receipt',
      replace: 'job === undefined || job.receipt === receipt',
    },
    {
      name: 'snapshot-omits-leased-jobs',
      description: 'Compaction keeps only the jobs that are ready.',
      find: 'snapshot: { jobs, responses }',
      replace: 'snapshot: { jobs: jobs.filter((job) => !job.receipt), responses }',
    },
    {
      name: 'snapshot-omits-responses',
      description: 'Compaction drops the deduplication table.',
      find: 'snapshot: { jobs, responses }',
      replace: 'snapshot: { jobs, responses: {} }',
    },
    {
      name: 'recovered-lease-never-expires',
      description: 'Recovery does not restart the visibility timers.',
      find: 'for (const job of jobs) if (job.receipt !== undefined) expireLater(job);',
      replace: '',
    },
  ],
  bank: [
    {
      name: 'decision-not-synced',
      description: 'The coordinator announces a commit that a power loss can drop.',
      find: 'log.append({ txn })',
      replace: 'log.append({ txn }, { sync: false })',
    },
    {
      name: 'prepare-not-synced',
      description: 'A shard votes before its prepare record is durable.',
      find: "{ op: 'prepare', txn, changes })",
      replace: "{ op: 'prepare', txn, changes }, { sync: false })",
    },
    {
      name: 'unilateral-abort',
      description: 'A prepared shard aborts if the coordinator does not respond.',
      find: 'response?.decision }',
      replace: "response ? response.decision : 'abort' }",
    },
    {
      name: 'abort-presumed-while-voting',
      description: 'The coordinator presumes abort for a transaction that can still commit.',
      find: 'if (voting.has(txn)) return {};',
      replace: '',
    },
    {
      name: 'reads-ignore-locks',
      description: 'A read does not conflict with a prepared transfer.',
      find: 'locked.includes(account)',
      replace: '(delta !== 0 && locked.includes(account))',
    },
    UPGRADE_BUG,
  ],
};

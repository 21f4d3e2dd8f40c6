/**
 * The reasons why a service test or scan can be `unknown`. Codes are public, so they are never renamed or reused.
 * `npm run codegen` writes these records, which are Markdown, into the troubleshooting page.
 */
export const REASON_CODES = {
  'search/stopped': {
    cause:
      'The budget or an interrupt stopped the test or scan, or it is [still running](../reference/serving.md#long-work).',
    fix: 'Run it again to [resume](ci.md#resume-a-search), or raise `--seconds` and `--schedules`.',
  },
  'search/unconfirmed': {
    cause: 'A violation did not repeat on fresh processes.',
    fix: 'Repeat its scenario with `--runs 20`.',
  },
  'search/diverged': {
    cause: 'A repeated schedule behaved differently, or a scenario step did not match.',
    fix: 'Seed the randomness of the service. If its code has changed, search again.',
  },
  'search/unfinished': {
    cause: 'A request hung, a lock stayed held, or work never ended.',
    fix: 'Look in the steps for a missing timeout or an endless retry.',
  },
  'search/no_deviation': {
    cause: 'No schedule had an interleaving or a fault.',
    fix: 'Add `times: 2`, a second action or a check.',
  },
  'search/fault_unused': {
    cause: 'A requested fault applied to no round trip.',
    fix: 'Remove it from `faults`.',
  },
  'search/indivisible': {
    cause: 'A statement committed before another actor could run.',
    fix: 'Send it inside a transaction.',
  },
  'replica/unused': {
    cause: 'No statement reached the read replica.',
    fix: 'Map `$REPLICA_DATABASE_URL` to the variable that the service reads, and add a request that uses it.',
  },
  'replica/unsupported': {
    cause:
      'The service used a feature in which the [emulated replica](topology-faults.md#limits-of-the-replica) differs from a hot standby.',
    fix: 'Send that statement to the primary, or test without the replica.',
  },
  'stop/unhandled': {
    cause: 'SIGTERM ended a process at once, and the test has no checks.',
    fix: 'Handle the signal, start the program without a wrapper, or add a check.',
  },
  'failover/no_recovery': {
    cause: 'No process wrote to the store again after the old primary had rejected its write.',
    fix: 'Allow the client to `retry` the failed request, or add a later request that writes.',
  },
  'action/failed': {
    cause: 'An action never succeeded, or lacked a value to save.',
    fix: 'Correct the request, its `status` or its `save`.',
  },
  'action/redirected': {
    cause: 'An action was only redirected, and changed nothing.',
    fix: '[Log in](write-a-test.md#log-in) under `setup`, or set its `status`.',
  },
  'action/replica_failed': {
    cause: 'A request failed only on a second replica.',
    fix: 'If sessions are in memory, set `replicas: 1`.',
  },
  'action/unconsumed': {
    cause: 'No consumer received a published message.',
    fix: 'Correct `publish`, or add the consumer to `workers`.',
  },
  'check/vacuous': {
    cause: 'No action changed the data that the checks read.',
    fix: 'Correct the actions, or check the data that they change.',
  },
  'check/not_compared': {
    cause: 'The serial orders gave no reference, for example because webhook timing changes the result.',
    fix: 'Add a check.',
  },
  'check/expiring_key': {
    cause: 'An expiring key differed from every serial order.',
    fix: 'Add a check that defines its valid values.',
  },
  'clock/real_timers': {
    cause: 'A check failed, but a program does not follow the [virtual clock](reference/search.md#time).',
    fix: 'Link it dynamically.',
  },
  'clock/skipped_timers': {
    cause: 'A check failed only after the clock had skipped heartbeats.',
    fix: 'Lengthen the heartbeat and polling intervals.',
  },
  'service/crash_loop': {
    cause: 'A process kept exiting.',
    fix: 'Find its error with `--log`.',
  },
  'service/no_traffic': {
    cause: 'An actor made no round trip.',
    fix: 'Use the [addresses of the test](reference/test-file.md#environment). Give each copy of a worker a message or partition.',
  },
  'service/unused_target': {
    cause: 'No schedule used the database, or a store or stub that a check reads.',
    fix: 'Pass its address with `env`. If a check forbids the calls of a stub, add a control: an action in which a call is expected. Remove a store that the service does not need.',
  },
  'service/tls': {
    cause: "The service requires TLS to a store, or rejected a stub's certificate.",
    fix: 'Turn off TLS for stores. For stubs, trust `SSL_CERT_FILE` and allow HTTP/1.1.',
  },
  'service/timeout': {
    cause: 'A process or command exceeded its real-time limit.',
    fix: 'End its busy loop, or raise `timeout_seconds`.',
  },
  'service/port_taken': {
    cause: 'Another program took the port of a store or service that could not move to another.',
    fix: 'Run the test again.',
  },
  'service/unsupported': {
    cause: 'The service used a feature that a store, stub or proxy does not support.',
    fix: "Turn it off for the test, or add the endpoint to the stub's `routes`.",
  },
  'isolation/connection': {
    cause: 'An outside connection was refused, which may also explain a failed check.',
    fix: 'Add a stub, a `redirect` or an [exception](reference/isolation.md#exceptions).',
  },
  'isolation/protected_file': {
    cause: 'A file could not be copied privately.',
    fix: 'If it is disposable, list it under `writable_paths`.',
  },
  'isolation/shared_file': {
    cause: 'Two actors [shared a file](reference/isolation.md#shared-files).',
    fix: 'Move that state to a store. If no check depends on it, use `writable_paths`.',
  },
  'isolation/actor_call': {
    cause: 'One actor called another without a proxy.',
    fix: 'List the callee under [`services`](several-services.md), or stub it.',
  },
  'isolation/uninspectable': {
    cause: 'quorate could not inspect a process.',
    fix: 'Run it as your user, without file capabilities.',
  },
  'store/failed': {
    cause: 'A private store failed, or could not repeat its seed.',
    fix: 'Check its version, the seed, and the free memory and disk space.',
  },
  'stub/failed': {
    cause: 'A stub module or mock server failed, or was not deterministic.',
    fix: 'Correct the [module or server](reference/stubs.md#modules).',
  },
  'stub/invalid_object': {
    cause: 'A Stripe object is missing or invalid.',
    fix: 'Correct it in [`objects`](stripe.md#settings).',
  },
  'stub/unmatched_route': {
    cause: 'A route matched no call, while other calls got the default response.',
    fix: 'Correct or remove the route.',
  },
  'stub/no_webhook': {
    cause: 'No schedule delivered a configured webhook.',
    fix: 'Add an action that causes it, or remove `webhook`.',
  },
  'stub/webhook_rejected': {
    cause: 'Every attempt of a webhook failed in a serial order.',
    fix: 'Correct its [path, signature or secret](reference/stubs.md#webhooks).',
  },
  'scan/not_replayed': {
    cause: 'Part of the recording [did not replay](reference/scan.md#the-replay).',
    fix: 'Correct the first entry under "Not replayed".',
  },
  'scan/no_case': {
    cause: 'No request wrote, no case applied, or no request ran a changed function.',
    fix: 'Record an HTTP request that changes data or runs the function, or use fewer shards.',
  },
  'scan/not_loaded': {
    cause: 'With `since`, no process loaded a changed code or data file.',
    fix: 'Add the request or worker that uses it. List tests, scripts and pages for the browser under `scan.unrelated`.',
  },
  'scan/lost_guard': {
    cause:
      'With `since`, the change has [lost a guard](review.md#lost-guards), and no case showed that to be harmless.',
    fix: 'Restore it, record the requests that the summary names, or list the id under `scan.accepted`.',
  },
  'scan/undecided': {
    cause: 'A case had no result.',
    fix: 'Look up its code, listed under "Undecided".',
  },
  'scan/late_job': {
    cause:
      'A request leads to an outside call, or to its retry, [after more than a day](reference/scan.md#scheduled-jobs).',
    fix: 'Shorten the delay or the period of the job with a setting under `env`. For a call that recurs, write a check.',
  },
  'scan/no_baseline': {
    cause: 'The revision of `since` did not start, so a finding may be new or existing.',
    fix: 'Correct the error in the summary. A revision with other packages or a build needs [`upgrade.install`](upgrades.md).',
  },
  'scan/case_failed': {
    cause: 'An error, such as a failed restart, ended a case.',
    fix: 'Correct the error listed under "Undecided".',
  },
  'upgrade/shared_code': {
    cause: 'The old version loaded a file of the new one, or isolation was off.',
    fix: 'Use relative paths. With an editable install or workspace links, set `upgrade.install`.',
  },
  'upgrade/unshared_file': {
    cause: 'One version looked for a file, such as an upload, that the other had created in its own folder.',
    fix: 'Give both one absolute folder with `env`, and list it under `writable_paths`.',
  },
  'upgrade/identical': {
    cause: 'The versions are identical in every loaded file.',
    fix: 'Name an earlier revision, or rebuild the new version. With `--since`, such a change passes.',
  },
  'upgrade/stale_build': {
    cause: 'A version ran generated or built code that may not match its source.',
    fix: 'Build the new version, and set `upgrade.install` for the old one.',
  },
  'upgrade/unaccepted_change': {
    cause: 'The migration removes, requires, deletes, overwrites, breaks or omits something that no request needed.',
    fix: 'Record a request that uses it, or list the id under `upgrade.accepted`.',
  },
  'upgrade/fails_on_rows': {
    cause: 'The migration failed on a row that the old schema permits.',
    fix: 'Repair such rows in the migration, or run the query in production and accept the id.',
  },
  'upgrade/untested_rows': {
    cause:
      'A table could not be filled, the migration failed on ordinary generated rows, or one of its queries, deletions or updates matched none.',
    fix: 'Supply rows with `upgrade.rows`, or list the id under `upgrade.accepted`.',
  },
  'upgrade/unknown_tool': {
    cause: 'The tool of a folder is unknown, and a transaction around each file changes the result.',
    fix: 'Name it, as in `postgres: { schema: migrations/, tool: sqlx }`.',
  },
  'upgrade/locks_not_judged': {
    cause: 'With `--strict` or `large_tables`, a lock was not observed or a listed table does not exist.',
    fix: 'Correct the name, or review the statement and run without those settings.',
  },
  'upgrade/fails_alone': {
    cause: 'A request, process or check failed with one version alone.',
    fix: 'Test that version without the upgrade.',
  },
  'upgrade/not_exercised': {
    cause: 'No request wrote data, used an altered table or gave a worker a job.',
    fix: 'Add such requests, which both versions must serve.',
  },
  'upgrade/startup_migration': {
    cause: 'The new version migrates at its startup, where no request can race with it.',
    fix: 'Set `upgrade.migrate`.',
  },
  'shards/incomplete': {
    cause: 'A shard of a sweep had no verdict, or an input was not used.',
    fix: 'Correct the cause in the summary, and run the sweep again.',
  },
  'shards/different_plans': {
    cause: 'The shards did not divide the same plan.',
    fix: 'Give all workers the same code, environment and recording.',
  },
} as const satisfies Record<`${string}/${string}`, { readonly cause: string; readonly fix: string }>;

export type ReasonCode = keyof typeof REASON_CODES;

export interface Reason {
  readonly code: ReasonCode;
  readonly message: string;
}

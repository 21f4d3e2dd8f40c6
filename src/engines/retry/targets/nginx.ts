/**
 * NGINX location block: the next upstream server is tried immediately, and each server line at most once. A POST that
 * has reached a server is resent only with `non_idempotent`.
 *
 * Every timeout and every retried status counts against the server's `max_fails`, which defaults to 1 and cannot be set
 * in a location: https://nginx.org/en/docs/http/ngx_http_proxy_module.html#proxy_next_upstream. A few bad requests can
 * thus disable all servers. Turning that count off would keep a dead server in rotation, so each server is listed again
 * as a backup, which NGINX uses only while all the others are disabled.
 */
import { fact } from '../../../kernel/fact.ts';
import { isIdempotentByName } from '../idempotency.ts';
import { httpPathOf, IDEMPOTENT_METHODS, isIdempotentMethod } from '../operation-name.ts';
import type { RetryableError } from '../policy.ts';
import { type ErrorNames, effectiveErrors, namesOf } from './error-names.ts';
import { SLOW_CONNECTION, statusCodes } from './http-errors.ts';
import { methodScope, unrestrictedScope } from './scope.ts';
import { defineTarget } from './target.ts';

export const NGINX_CONDITIONS: ErrorNames = {
  connect_failure: ['error'],
  unavailable: ['http_503'],
  timeout: ['timeout'],
  connection_reset: ['error'],
  rate_limited: ['http_429'],
  server_error: ['http_500', 'http_502', 'http_504'],
};

const DEFAULT_CONDITIONS = ['error', 'timeout'];
const PHASES = ['connect', 'send', 'read'];

const BACKUP_PARAMETERS = 'backup max_fails=0';
const BACKUP_ADVICE = 'Repeat each server line as a backup: otherwise a few failures can disable all servers for 10 s.';
const BACKUP_LIMIT = fact(
  'https://nginx.org/en/docs/http/ngx_http_upstream_module.html#backup',
  'NGINX allows no backup with hash, ip_hash or random. There, raise max_fails instead: a dead server then fails that many attempts before NGINX skips it.',
);
const SERVER_DOWN_CAVEAT =
  'While a server is down, one request fails every 10 s, which the default retries would complete';
const STATUS_NOTE =
  'A status is retried only if retry_on lists it, because it then counts against max_fails and can disable healthy servers.';

/** The default of proxy_connect_timeout, proxy_send_timeout and proxy_read_timeout. */
const TIMEOUT_MS = 60_000;

export const NGINX = defineTarget(
  {
    name: 'nginx',
    title: 'NGINX',
    format: 'nginx',
    zeroAttempts: 'unlimited',
    hasSingleAttemptCaveats: true,
    validatedBy: 'NGINX 1.22, run against failing servers',
    requiresIntegerMs: true,
    proxy: {
      responses: { connect_failure: 'server_error', connection_reset: 'server_error', timeout: 'server_error' },
      premise:
        'its upstream has one server, or servers with max_fails=0. Otherwise a failure disables a server for 10 s',
      source: {
        ...fact(
          'https://nginx.org/en/docs/http/ngx_http_proxy_module.html#proxy_ignore_client_abort',
          'NGINX answers 502 after a refused or reset connection, and 504 after a timeout. By default, it stops when its client disconnects.',
          '1.22',
        ),
        verified: 'executed',
      },
    },
  },
  (policy, { name, isIdempotent, keepsRequestedRetries }) => {
    const { maxAttempts, attemptTimeoutMs, deadlineMs, hasDefaultErrors, hasDefaultAttempts = false } = policy;
    const retryOn = hasDefaultErrors ? policy.retryOn.filter((error) => !isStatus(error)) : policy.retryOn;
    const resendsPost = isIdempotent && !methodScope(name, policy).methods.some(isIdempotentMethod);
    const keepsConditions = isIdempotent || keepsRequestedRetries === true;
    // Without non_idempotent, NGINX passes on a POST only if it has not been sent, so the default conditions are safe.
    const conditions = keepsConditions ? namesOf(NGINX_CONDITIONS, retryOn) : DEFAULT_CONDITIONS;
    const retriesStatus = maxAttempts > 1 && keepsConditions && retryOn.some(isStatus);
    const addsFailures =
      retriesStatus || (maxAttempts > 1 && resendsPost) || (attemptTimeoutMs ?? Infinity) < TIMEOUT_MS;
    const retries = [
      `proxy_next_upstream ${[...conditions, ...(resendsPost ? ['non_idempotent'] : [])].join(' ')};`,
      ...(hasDefaultAttempts ? [] : [`proxy_next_upstream_tries ${maxAttempts};`]),
      ...(deadlineMs === undefined ? [] : [`proxy_next_upstream_timeout ${deadlineMs}ms;`]),
    ];
    const lines = [
      '# Add next to proxy_pass; requires an upstream with several servers',
      ...(addsFailures
        ? [`# Required: keep each server line of that upstream, and add a copy: server ADDRESS ${BACKUP_PARAMETERS};`]
        : []),
      ...(maxAttempts === 1 ? ['proxy_next_upstream off;'] : retries),
      ...(attemptTimeoutMs === undefined ? [] : PHASES.map((phase) => `proxy_${phase}_timeout ${attemptTimeoutMs}ms;`)),
    ];
    return {
      content: `${lines.join('\n')}\n`,
      scope: resendsPost
        ? unrestrictedScope('every request of the location', `give this operation its own location${ownLocation(name)}`)
        : { kind: 'methods', methods: IDEMPOTENT_METHODS },
      underlying: { waits: SLOW_CONNECTION },
      hasIdleTimeout: true,
      wait: () => ({ minMs: 0, maxMs: 0 }),
      waitRule: 'tries the next server immediately',
      retryAfter: { kind: 'ignored' },
      timeouts: { attemptTimeoutMs: attemptTimeoutMs ?? TIMEOUT_MS },
      triesEachServer: hasDefaultAttempts && maxAttempts > 1,
      attemptConditions: hasDefaultAttempts
        ? []
        : [`NGINX needs ${maxAttempts} server lines for ${maxAttempts} attempts.`],
      ...(addsFailures && { advice: BACKUP_ADVICE, prerequisite: 'backup servers' }),
      caveats: serverDownCaveats(maxAttempts, conditions),
      notes: [
        ...(hasDefaultErrors && keepsConditions && maxAttempts > 1 ? [STATUS_NOTE] : []),
        ...(addsFailures ? [BACKUP_LIMIT.text] : []),
      ],
      limits: ['attemptTimeoutMs', 'deadlineMs'],
      deadlineLetsAttemptsHang: true,
      retriedErrors: keepsConditions ? effectiveErrors(NGINX_CONDITIONS, retryOn) : nonIdempotentRetries(name, retryOn),
    };
  },
);

function ownLocation(operation: string): string {
  const path = httpPathOf(operation);
  if (path === undefined) return '';
  return path.hasParameters ? ` (location ~ ^${path.pattern}$)` : ` (location = ${path.text})`;
}

/** The default conditions pass on a request that a server refuses. */
function serverDownCaveats(attempts: number, conditions: readonly string[]): string[] {
  if (attempts === 1) return [`${SERVER_DOWN_CAVEAT}.`];
  return conditions.includes('error') ? [] : [`${SERVER_DOWN_CAVEAT}: add connect_failure to retry_on.`];
}

function isStatus(error: RetryableError): boolean {
  return statusCodes([error]).length > 0;
}

/** NGINX decides by the method, so it resends a PUT after a reset even if that operation is not idempotent. */
function nonIdempotentRetries(name: string, retryOn: readonly RetryableError[]): RetryableError[] {
  if (!retryOn.includes('connect_failure')) return [];
  return isIdempotentByName(name) ? ['connect_failure', 'connection_reset'] : ['connect_failure'];
}

/**
 * NGINX, in a location: the next server of the upstream is tried at once, each server once. It never sends a POST again
 * that a server has got, unless `non_idempotent` says so.
 */
import { type ErrorNames, errorsNamed, namesOf } from './error-names.ts';
import { defineTarget } from './target.ts';

const CONDITIONS: ErrorNames = {
  unavailable: ['error', 'http_503'],
  timeout: ['timeout'],
  connection_reset: ['error'],
  rate_limited: ['http_429'],
  server_error: ['http_500', 'http_502', 'http_504'],
};

export const NGINX = defineTarget(
  {
    name: 'nginx',
    title: 'NGINX',
    format: 'nginx',
    validatedBy: 'NGINX 1.22, run against failing servers',
    takesWholeMs: true,
  },
  ({ maxAttempts, retryOn, attemptTimeoutMs, deadlineMs }, { isIdempotent }) => {
    const named = namesOf(CONDITIONS, retryOn);
    const conditions = isIdempotent ? named : named.filter((condition) => condition === 'error');
    const timeouts = ['connect', 'send', 'read'].map((name) => `proxy_${name}_timeout ${attemptTimeoutMs}ms;\n`);
    const retries = `proxy_next_upstream ${[...conditions, ...(isIdempotent ? ['non_idempotent'] : [])].join(' ')};
proxy_next_upstream_tries ${maxAttempts};
${deadlineMs === undefined ? '' : `proxy_next_upstream_timeout ${deadlineMs}ms;\n`}`;
    return {
      content: `# Beside proxy_pass to an upstream of several servers
${maxAttempts === 1 ? 'proxy_next_upstream off;\n' : retries}${attemptTimeoutMs === undefined ? '' : timeouts.join('')}`,
      wait: () => ({ minMs: 0, maxMs: 0 }),
      waitRule: 'tries the next server at once',
      limits: ['attemptTimeoutMs', 'deadlineMs'],
      deadlineLetsAttemptsHang: true,
      retriedErrors: isIdempotent
        ? errorsNamed(CONDITIONS, retryOn)
        : retryOn.filter((error) => error === 'unavailable'),
      notes: [
        ...(isIdempotent
          ? []
          : ['NGINX sends such a request again only where no server has got it: not after a status, even 503.']),
        `Each server is tried once, so ${maxAttempts} attempts need as many servers in the upstream.`,
        'A server that failed once is left out for 10 s, unless max_fails and fail_timeout say otherwise.',
        ...(attemptTimeoutMs === undefined
          ? []
          : ['The timeouts are for connecting and for each read and write: a slow body may take longer in total.']),
      ],
    };
  },
);

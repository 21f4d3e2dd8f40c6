/**
 * The Kubernetes Gateway API, a rule of an HTTPRoute: `retry` is in its experimental channel, and gateways choose the
 * back-off above the shortest wait themselves.
 */
import type { RetryableError } from '../policy.ts';
import { httpErrors, statusCodes } from './http-errors.ts';
import { defineTarget } from './target.ts';

/** Gateways should retry these whatever the codes are. */
const CONNECTION_ERRORS: readonly RetryableError[] = ['unavailable', 'timeout', 'connection_reset'];

export const GATEWAY_API = defineTarget(
  {
    name: 'gateway-api',
    title: 'The Kubernetes Gateway API',
    format: 'yaml',
    validatedBy: "Gateway API 1.4's own types",
    takesWholeMs: true,
  },
  ({ maxAttempts, initialDelayMs, attemptTimeoutMs, deadlineMs, retryOn }) => {
    const codes = statusCodes(retryOn);
    const timeouts = [
      ...(deadlineMs === undefined ? [] : [`  request: ${duration(deadlineMs)}\n`]),
      ...(attemptTimeoutMs === undefined ? [] : [`  backendRequest: ${duration(attemptTimeoutMs)}\n`]),
    ];
    const details = `${codes.length === 0 ? '' : `  codes: [${codes.join(', ')}]\n`}  backoff: ${duration(initialDelayMs)}\n`;
    return {
      content: `# Into a rule of the HTTPRoute; retry needs the experimental channel
${timeouts.length === 0 ? '' : `timeouts:\n${timeouts.join('')}`}retry:
  attempts: ${maxAttempts - 1}
${maxAttempts === 1 ? '' : details}`,
      wait: () => ({ minMs: initialDelayMs, maxMs: initialDelayMs }),
      waitRule: 'guarantees the shortest wait and leaves the rest to the gateway',
      limits: ['attemptTimeoutMs', 'deadlineMs'],
      retriedErrors: retryOn.length === 0 ? [] : [...new Set([...CONNECTION_ERRORS, ...httpErrors(retryOn)])],
      notes: ['Gateways need not support retries (GEP-1731): see what yours says of them.'],
    };
  },
);

/** `1s500ms`: whole numbers of at most five digits with their units. */
function duration(ms: number): string {
  const wholeSeconds = Math.floor(ms / 1000);
  const rest = ms % 1000;
  return `${wholeSeconds > 0 ? `${wholeSeconds}s` : ''}${rest > 0 || wholeSeconds === 0 ? `${rest}ms` : ''}`;
}

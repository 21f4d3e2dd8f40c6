/**
 * Istio VirtualService and DestinationRule. Retries run in Envoy, with the maximum delay fixed at 10 times the initial
 * delay.
 *
 * Istio rejects `attempts: 0` combined with other retry settings, and an empty `retryOn` selects its default
 * conditions. The mesh does not limit concurrent retries, so a budget is set only on request: it would also deny the
 * retries of other routes to the host.
 */
import { hostOf } from '../operation-name.ts';
import type { RetryBudget } from '../policy.ts';
import { seconds } from './durations.ts';
import { effectiveErrors, namesOf } from './error-names.ts';
import { statusCodes } from './http-errors.ts';
import { ENVOY_RESPONSES, PROXY_CONDITIONS, proxyBudget, proxySafety } from './proxy-retry-on.ts';
import { HOST, nameOrPlaceholder, resourceName } from './resource-name.ts';
import { type RouteMatch, routeScope, yamlPath } from './scope.ts';
import { defineTarget } from './target.ts';

const CAP_FACTOR = 10;

export const ISTIO = defineTarget(
  {
    name: 'istio',
    title: 'Istio',
    format: 'yaml',
    zeroAttempts: 'no retries',
    waitsRelease: 'Istio 1.32',
    validatedBy: "Istio 1.32's protobuf definitions",
    requiresIntegerMs: true,
    proxy: ENVOY_RESPONSES,
  },
  (policy, { name }) => {
    const { maxAttempts, initialDelayMs, attemptTimeoutMs, retryOn } = policy;
    const backoffMs = Math.max(1, initialDelayMs);
    // The default policy of the mesh retries this gRPC status too.
    const cancelled = policy.hasDefaultErrors && retryOn.includes('unavailable') ? ['cancelled'] : [];
    const retryOnText = [...namesOf(PROXY_CONDITIONS, retryOn), ...cancelled, ...statusCodes(retryOn)].join(',');
    const { subject: host, notes: hostNotes } = nameOrPlaceholder(hostOf(name), HOST, 'host');
    const { scope, match } = routeScope(name);
    const route = `route:\n        - destination:\n            host: ${host}`;
    const condition = matchField(match);
    const otherRoute = condition === '' ? '' : `    # Other requests keep the defaults of the mesh\n    - ${route}\n`;
    const timeoutMs = maxAttempts === 1 ? (attemptTimeoutMs ?? policy.deadlineMs) : policy.deadlineMs;
    return {
      content: `# Istio 1.27 or later
apiVersion: networking.istio.io/v1
kind: VirtualService
metadata:
  name: ${resourceName(name)}-retries
spec:
  hosts: [${host}]
  http:
    - ${condition}${route}
${timeoutMs === undefined ? '' : `      timeout: ${seconds(timeoutMs)}\n`}      retries:
        attempts: ${maxAttempts - 1}
${
  maxAttempts === 1
    ? ''
    : `${attemptTimeoutMs === undefined ? '' : `        perTryTimeout: ${seconds(attemptTimeoutMs)}\n`}        retryOn: ${JSON.stringify(retryOnText)}
        backoff: ${seconds(backoffMs)}
`
}${otherRoute}${policy.retryBudget === undefined ? '' : destinationRule(name, host, policy.retryBudget)}`,
      scope,
      underlying: {},
      wait: (retry) => ({ minMs: 0, maxMs: backoffMs * Math.min(CAP_FACTOR, 2 ** (retry - 1)) }),
      waitRule: 'always uses full jitter over a backoff that doubles up to 10 times the initial delay',
      retryAfter: { kind: 'ignored' },
      limits: ['attemptTimeoutMs', 'deadlineMs', 'retryBudget'],
      safeOnlyIf: proxySafety(policy, name),
      retriedErrors: effectiveErrors(PROXY_CONDITIONS, retryOn),
      caveats:
        maxAttempts === 1 || retryOn.includes('connect_failure')
          ? []
          : [
              'These conditions replace those of the mesh: add connect_failure to retry_on to keep its retry of a refused connection.',
            ],
      notes: [
        ...hostNotes,
        'retryBudget requires Istio 1.27 and backoff requires 1.26: omit them on older versions.',
        ...(attemptTimeoutMs === undefined && maxAttempts > 1
          ? ['Without perTryTimeout a hanging attempt uses up the whole timeout, and nothing is retried.']
          : []),
      ],
    };
  },
);

/** The conditions of one item must all hold. */
function matchField({ method, path }: RouteMatch): string {
  const uri = path?.hasParameters ? `regex: "${path.pattern}"` : `exact: ${yamlPath(path?.text ?? '')}`;
  const conditions = [
    ...(method === undefined ? [] : [`method: { exact: ${method} }`]),
    ...(path === undefined ? [] : [`uri: { ${uri} }`]),
  ];
  return conditions.length === 0 ? '' : `match:\n        - ${conditions.join('\n          ')}\n      `;
}

function destinationRule(name: string, host: string, retryBudget: RetryBudget): string {
  const budget = proxyBudget(retryBudget);
  return `---
apiVersion: networking.istio.io/v1
kind: DestinationRule
metadata:
  name: ${resourceName(name)}-retries
spec:
  host: ${host}
  trafficPolicy:
    retryBudget:
      percent: ${budget.percent}
      minRetryConcurrency: ${budget.minConcurrency}
`;
}

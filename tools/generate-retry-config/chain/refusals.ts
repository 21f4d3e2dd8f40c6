/** Refuses a chain whose order or behavior the arguments leave open, or that is too large to execute. */

import { CHAIN_ATTEMPTS_MAX } from '../../../src/engines/retry/chain-outcome.ts';
import { layeredAttempts } from '../../../src/engines/retry/load.ts';
import { ATTEMPTS_MAX } from '../../../src/engines/retry/policy.ts';
import { closestName } from '../../../src/kernel/closest-name.ts';
import { attempt, fail, renderReceived } from '../../../src/kernel/failure.ts';
import { formatList, formatNumber } from '../../../src/kernel/format.ts';
import { type Advice, suggestCall } from '../../../src/kernel/suggested-call.ts';
import { analyzePolicy } from '../policy-analysis.ts';
import { layerPolicies, otherAttempts, POLICY_ARGUMENTS, readRequest } from '../request.ts';
import type { LayerRequest, RetryRequest } from '../schema.ts';
import { targetNames } from '../target-configs.ts';
import { mayRepeat } from './judge.ts';
import { type ChainLayer, policyCall, proxyOf, readLayers, targetOf } from './layers.ts';

const OWN_POLICY: readonly string[] = [...POLICY_ARGUMENTS, 'targets'];
const NOT_IN_LAYERS: readonly string[] = ['retry_budget', 'hedge_after_ms', 'targets'];

/** Suggests the caller's call with these layers, and without a top-level policy. */
type Suggest = (purpose: string, layers: readonly object[]) => Advice;

export function readValidLayers(request: RetryRequest, providedArguments: readonly string[]): ChainLayer[] {
  const given = Object.entries(request).filter(([name]) => providedArguments.includes(name));
  const facts = Object.fromEntries(given.filter(([name]) => !OWN_POLICY.includes(name)));
  const suggest: Suggest = (purpose, layers) => suggestCall(purpose, 'generate_retry_config', { ...facts, layers });
  const own = given.filter(([name]) => OWN_POLICY.includes(name) && (name !== 'targets' || request.targets.length > 0));
  refuseUnorderedLayers(request, own, suggest);
  const policies = layerPolicies(request);
  refuseLargeChain(policies, suggest);
  for (const index of policies.keys()) refuseInvalidLayer(request, policies, index, suggest);
  return readLayers(request, policies);
}

function refuseUnorderedLayers(request: RetryRequest, own: readonly [string, unknown][], suggest: Suggest): void {
  const layers = request.layers.map((layer) => (typeof layer === 'number' ? { max_attempts: layer } : layer));
  if (own.length > 0) {
    const [target] = request.targets;
    const values = Object.fromEntries(own.filter(([name]) => !NOT_IN_LAYERS.includes(name)));
    const layer = { ...(target !== undefined && { target }), max_attempts: request.max_attempts, ...values };
    const isLayer = own.some(([name]) => name === 'targets' || !NOT_IN_LAYERS.includes(name));
    fail('input/conflict', {
      message: 'layers with policies are the whole chain, so a top-level policy has no place in it',
      path: 'layers',
      received: `layers with policies, and ${formatList(own.map(([name]) => name))}`,
      expected: 'every policy as an item of layers, the caller first, without a retry budget or a hedge',
      ...(isLayer
        ? suggest('If the top-level policy is that of the caller', [layer, ...layers])
        : suggest('Without these arguments', layers)),
    });
  }
  if (otherAttempts(request).length > 0)
    fail('input/conflict', {
      message: 'a number has no place in the order of the policies',
      path: 'layers',
      received: renderReceived(request.layers),
      expected: 'only numbers, or only policies with the caller first',
      ...suggest('If this is the order of the layers', layers),
    });
}

function refuseInvalidLayer(
  request: RetryRequest,
  layers: readonly LayerRequest[],
  index: number,
  suggest: Suggest,
): void {
  const layer = layers[index] as LayerRequest;
  const refuse = (field: keyof LayerRequest, message: string, expected: string, value?: unknown): never =>
    fail('input/invalid', {
      message,
      path: `layers[${index}].${field}`,
      received: renderReceived((field === 'retry_on' && layer.retry_statuses) || layer[field]),
      expected,
      ...suggest(
        'For example',
        JSON.parse(
          JSON.stringify(
            layers.with(index, {
              ...layer,
              ...(field === 'retry_on' && { retry_statuses: undefined }),
              [field]: value,
            }),
          ),
        ),
      ),
    });
  const target = targetOf(layer);
  if (target !== undefined && !targetNames().includes(target))
    refuse(
      'target',
      'unknown target',
      `none, or one of ${targetNames().join(', ')}`,
      closestName(target, targetNames()),
    );
  if (layer.max_attempts === 0)
    refuse('max_attempts', 'the value has more than one meaning', '1 for no retries, or -1 for unlimited attempts', 1);
  if (layer.wait_for_ready !== undefined && target !== 'grpc')
    refuse('wait_for_ready', 'only gRPC has this setting', 'no value, or the target grpc');
  const caller = layers[index - 1];
  if (caller && proxyOf(caller) && !proxyOf(layer) && layer.error_status === undefined)
    refuse(
      'error_status',
      'the response of a service behind a proxy decides what its callers retry',
      'its HTTP status when it gives up, such as 500 or 503',
      500,
    );
  const isWrite = !mayRepeat(request) && !readRequest(request).operation.isIdempotencyUnknown;
  if (layer.retry_on === undefined && layer.max_attempts !== 1 && isWrite)
    refuse(
      'retry_on',
      'the errors that a layer retries decide whether this operation can be applied twice',
      'its errors or statuses, or idempotent at the top level if the operation is safe to repeat',
      ['5xx'],
    );
  const missing = unretriedStatuses(layer, layers.slice(index + 1));
  if (missing.length > 0)
    refuse(
      'retry_on',
      `the layer retries only some of 500, 502 and 504, which are one error in a chain, and not the ${formatList(missing.map(String), 'or')} that it can get`,
      `that status too, or none of the three to judge a layer that does not retry it`,
      [
        ...(layer.retry_statuses ?? []),
        ...missing,
        ...(layer.retry_on ?? []).filter((error) => !/^(?:server_error|unavailable)$/.test(error)),
      ],
    );
  const outcome = attempt(() => analyzePolicy(...policyCall(request, layer)));
  if (!outcome.ok) {
    const { path, message, expected = '' } = outcome.failure;
    refuse(path as keyof LayerRequest, message, expected);
  } else if (outcome.value.configs.some((each) => (each.outageWaitMs ?? each.underlying.outageLimitMs) !== undefined))
    refuse('target', 'the queue or the backoff of this target is not modeled in a chain', 'another target, or none');
}

/** The statuses of inner layers that would count as retried, although the layer lists only others of their kind. */
function unretriedStatuses(
  { retry_statuses: listed, retry_on: errors }: LayerRequest,
  inner: readonly LayerRequest[],
): number[] {
  if (listed === undefined || errors?.includes('server_error') !== true) return [];
  const service = inner.findIndex(({ error_status: status }) => status !== undefined);
  const sent = inner.slice(0, service < 0 ? undefined : service + 1).flatMap((layer) => {
    const { responses } = proxyOf(layer) ?? {};
    return (
      layer.error_status ??
      (responses === undefined ? [] : responses.connect_failure === 'server_error' ? [502, 504] : [504])
    );
  });
  return [...new Set(sent)].filter((status) => status !== 503 && !listed.includes(status));
}

function refuseLargeChain(layers: readonly LayerRequest[], suggest: Suggest): void {
  const factors = layers.map(({ max_attempts: attempts }) => (attempts < 0 ? ATTEMPTS_MAX : attempts));
  if (layeredAttempts(factors) <= CHAIN_ATTEMPTS_MAX) return;
  const most = factors.indexOf(Math.max(...factors));
  fail('input/invalid', {
    message: 'the attempts of the layers multiply to more than quorate executes',
    path: 'layers',
    received: `${factors.join(' × ')} attempts`,
    expected: `at most ${formatNumber(CHAIN_ATTEMPTS_MAX)} attempts per call`,
    ...suggest(
      'With retries in one layer only',
      layers.map((layer, index) => (index === most ? layer : { ...layer, max_attempts: 1 })),
    ),
  });
}

/** Handler for a request whose `layers` have policies. It executes that chain, and corrects it if it has a problem. */

import type { Bounds } from '../../../src/engines/retry/chain-outcome.ts';
import type { BriefResult } from '../../../src/kernel/brief-result.ts';
import { defined } from '../../../src/kernel/defined.ts';
import { type IgnoredArgument, ignoredWhen } from '../../../src/kernel/ignored-arguments.ts';
import { arg, text } from '../../../src/kernel/text.ts';
import { type WithOptionalVerdict, withShortfall } from '../../../src/kernel/verdict.ts';
import { refuseAmbiguousOperation, refuseFileName } from '../ambiguous-operation.ts';
import { ignoredRetryArguments } from '../ignored.ts';
import { needsKey } from '../key-window.ts';
import { rounded } from '../report-rows.ts';
import { layerPolicies, POLICY_ARGUMENTS } from '../request.ts';
import type { ChainReport, RetryRequest } from '../schema.ts';
import { chainAnswer, retryingNames } from './answer.ts';
import { type Judgment, judgeChain } from './judge.ts';
import { policyCall } from './layers.ts';
import { recommend } from './recommend.ts';
import { readValidLayers } from './refusals.ts';

export function isChain(request: RetryRequest): boolean {
  return layerPolicies(request).length > 0;
}

export function handleChain(
  request: RetryRequest,
  providedArguments: readonly string[] = [],
): WithOptionalVerdict<ChainReport> {
  refuseFileName(request);
  refuseAmbiguousOperation(request, providedArguments);
  const given = judgeChain(request, readValidLayers(request, providedArguments));
  const recommended = recommend(given);
  const [problem] = given.problems;
  const calls = given.outcomes.reduce((sum, { samples }) => sum + Math.max(1, samples), 0);
  return {
    ...withShortfall(chainAnswer(given, recommended), problem && 'violated', {
      basis: given.outcomes.some(({ samples }) => samples > 0) ? 'sampled' : 'exhaustive',
      exercised: { calls },
    }),
    ...defined({ problem }),
    chain: outcomeRows(given),
    ...(recommended && {
      recommended: {
        retry_in: retryingNames(recommended),
        layers: recommended.layers.map((layer) => layer.given),
        chain: outcomeRows(recommended),
      },
    }),
    warnings: [],
    configs: (recommended?.layers ?? []).flatMap(({ name, configs }) =>
      configs.map(({ row }) => ({ layer: name, ...row })),
    ),
    evidence: [
      {
        kind: 'simulation',
        claim: 'the result, the duration and the attempts of a call through the layers',
        method: `nested retry loops in virtual time, seed ${request.seed}`,
        result: problem ?? 'no problem found',
      },
    ],
    references: [],
  };
}

function outcomeRows({ request, outcomes, missed }: Judgment): NonNullable<ChainReport['chain']> {
  const row = ({ min, max }: Bounds): Bounds => ({ min: Math.floor(min), max: Math.ceil(max) });
  return outcomes.map((outcome) => {
    const { outage, successRate, durationMs, attempts, executions, abandoned } = outcome;
    const ends = request.outage_ms !== undefined;
    return {
      error: outage.error,
      ...defined({
        success_rate: ends ? rounded(successRate) : undefined,
        call_ms: durationMs.max === Infinity ? undefined : row(durationMs),
      }),
      attempts,
      executions,
      ...defined({
        abandoned_attempts: abandoned?.attempts,
        recovery_delay_ms: ends && !missed.includes(outcome) ? outcome.recoveryDelayMs : undefined,
      }),
    };
  });
}

export function ignoredChainArguments(request: RetryRequest): IgnoredArgument[] {
  const inLayers = layerPolicies(request).flatMap((layer, index) =>
    ignoredRetryArguments(policyCall(request, layer)[0])
      .filter(({ path }) => POLICY_ARGUMENTS.some((name) => name === path))
      .map(({ path, reason }) => ({ path: `layers[${index}].${path}`, reason })),
  );
  const hasNoOutage = request.outage_ms === undefined;
  return [
    ...ignoredWhen(true, ['failure_rate', 'clients', 'utilization', 'charts'], 'it applies only to a single policy'),
    ...ignoredWhen(hasNoOutage, ['outage_loses_writes'], text`${arg('outage_ms')} is not given`),
    ...ignoredWhen(!needsKey(request), ['dedup_window_seconds'], 'the operation needs no idempotency key'),
    ...ignoredWhen(
      true,
      ['layers[0].cancellable', 'layers[0].error_status'],
      'the first layer has no caller in the chain',
    ),
    ...inLayers,
  ];
}

type Fields = Omit<ChainReport, 'summary' | 'assumptions' | 'next_steps'>;

/** The summary has the figures of the recommended chain. */
export function briefChainReport({ problem, chain, recommended, configs }: Fields): BriefResult<Fields> {
  return {
    problem,
    chain,
    recommended: recommended && { retry_in: recommended.retry_in, layers: recommended.layers },
    configs,
    references: [],
  };
}

/**
 * An election timeout must exceed the heartbeat interval and the round trip, or healthy leaders are deposed.
 */

import { formatSettings } from '../../../src/catalog/products/settings.ts';
import { ruleText } from '../../../src/deployment/timers.ts';
import type { DurationFormula } from '../../../src/engines/elections/election-system.ts';
import { fitSettings } from '../../../src/engines/elections/fitted-settings.ts';
import { hasProduct, type Problem } from '../problem.ts';
import { timersForDistance } from '../product/search.ts';
import type { Check, ReviewContext } from './check.ts';

export function checkTimeouts({ settings, problem }: ReviewContext): Check[] {
  const { electionMinMs: min, electionMaxMs: max, heartbeatMs: heartbeat } = settings;
  const oneWayMs = problem.network_assumptions?.latency_ms;
  const checks = checkProductTimers(problem);
  if (min === undefined) return checks;
  const add = (claim: string, holds: boolean, computed: string, evidence: string): void => {
    checks.push({ path: min.path, claim, refutation: holds ? undefined : { computed, evidence } });
  };
  const model = problem.product?.detector;
  const isRandomized = model === undefined || model.timeoutMax !== undefined;
  if (max !== undefined && isRandomized) {
    add(
      `election timeout randomized from ${min.value} to ${max.value} ms`,
      min.value < max.value,
      'the range is empty, so candidates time out together and split the vote',
      'randomized election timeouts (Ongaro and Ousterhout 2014, section 5.2)',
    );
  }
  if (heartbeat !== undefined) {
    add(
      `heartbeat every ${heartbeat.value} ms under an election timeout of ${min.value} ms`,
      heartbeat.value < min.value,
      'followers time out before the next heartbeat arrives',
      'heartbeat interval must be below the election timeout (Ongaro and Ousterhout 2014, section 5.2)',
    );
  }
  if (oneWayMs !== undefined) {
    add(
      `election timeout from ${min.value} ms at ${oneWayMs} ms one-way latency`,
      min.value > 2 * oneWayMs,
      `one round trip takes ${2 * oneWayMs} ms, so no election can end before the next one starts`,
      'broadcastTime << electionTimeout (Ongaro and Ousterhout 2014, section 5.6)',
    );
  }
  return [...checks, ...checkProductRules({ settings, problem })];
}

/** A cluster that keeps deposing its leader survives nothing, whatever the solution claims. */
function checkProductTimers(problem: Problem): Check[] {
  const timers = hasProduct(problem) && problem.down === undefined ? timersForDistance(problem) : undefined;
  if (timers === undefined) return [];
  const advice = Object.keys(timers).length === 0 ? 'no values are long enough' : `set ${formatSettings(timers)}`;
  const refutation = {
    computed: `they are too short, so live members are suspected: ${advice}`,
    evidence: 'tune_timeouts',
  };
  return [
    {
      path: 'configuration.settings',
      claim: `the timeouts of ${problem.product?.title} suit the round trips`,
      refutation,
    },
  ];
}

/**
 * Checks the product's own constraints. For example, etcd does not start unless the election timeout is at least five
 * heartbeats.
 */
function checkProductRules({ settings, problem }: Pick<ReviewContext, 'settings' | 'problem'>): Check[] {
  const { electionMinMs: timeout, heartbeatMs: heartbeat } = settings;
  const system = problem.product?.detector;
  if (timeout === undefined || heartbeat === undefined || system === undefined) return [];
  // The timeout of a member with an external coordinator is a session, and not an election timeout.
  if (system.hasExternalCoordinator && system.rules.length === 0) return [];
  const timeoutName = soleSetting(system.timeout);
  const heartbeatName = soleSetting(system.heartbeat);
  if (timeoutName === undefined || heartbeatName === undefined) return [];
  const unitOf = (setting: string): number => Number(system.settings.find((each) => each.name === setting)?.unit ?? 1);
  const values = {
    [timeoutName]: timeout.value / unitOf(timeoutName),
    [heartbeatName]: heartbeat.value / unitOf(heartbeatName),
  };
  const rule = fitSettings(system, 1, values).violatedRules.find(
    ({ setting, atLeast, isRecommendation }) =>
      !isRecommendation && [setting, ...Object.keys(atLeast)].every((each) => each in values),
  );
  const claim = `${system.title} accepts an election timeout of ${timeout.value} ms with a heartbeat every ${heartbeat.value} ms`;
  const refutation = rule && { computed: ruleText(system, rule), evidence: rule.source };
  return [{ path: timeout.path, claim, refutation }];
}

/** The name of the setting, if the duration equals a single setting rather than a sum. */
function soleSetting(sum: DurationFormula): string | undefined {
  const [[name, times] = ['ms', 0], ...others] = Object.entries(sum);
  return others.length === 0 && times === 1 && name !== 'ms' ? name : undefined;
}

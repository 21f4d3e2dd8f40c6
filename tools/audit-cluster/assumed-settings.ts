/** Withholds each check that holds only with a value that a reader assumed for an omitted setting. */

import {
  type Choice,
  changedSettings,
  choicesOf,
  type DecidingSettings,
  decidingSettings,
  describeChoices,
  settingsOfChoices,
} from '../../src/deployment/deciding-settings.ts';
import { type DomainKind, type Impact, isOutage } from '../../src/engines/audit/impact.ts';
import type { SettingValues } from '../../src/engines/protocols/settings.ts';
import { present } from '../../src/kernel/answer.ts';
import { maskCredentials } from '../../src/kernel/credentials/mask.ts';
import { defined } from '../../src/kernel/defined.ts';
import { formatList } from '../../src/kernel/format.ts';
import type { NextCall } from '../../src/runtime/schemas/common-fields.ts';
import type { Audit, Loss } from './audit.ts';
import { type Check, checksOf } from './checks.ts';
import type { AuditRequest } from './schema.ts';

export interface CheckedAudit {
  readonly result: Audit;
  readonly checks: readonly Check[];
  readonly calls: readonly NextCall[];
}

/** A suggested call repeats its input. Longer text, and text with a credential, is not repeated. */
const REPEATED_TEXT_MAX = 4_000;

/** Repeats the audit for the other values of the assumed settings. */
export function checkAudit(request: AuditRequest, run: (request: AuditRequest, first?: Audit) => Audit): CheckedAudit {
  const result = run(request);
  const checks = checksOf(request, result);
  const audits = new Map([['{}', result]]);
  const auditWith = (choices: readonly Choice[]): Audit => {
    const settings = changedSettings(choices);
    const key = JSON.stringify(settings);
    const audit = audits.get(key) ?? run(withValues(request, settings), result);
    audits.set(key, audit);
    return audit;
  };
  const assumed = result.assumedSettings.filter((each) => each.decidesOnlyWriteLoss !== true || request.no_write_loss);
  const omitted = {
    guesses: assumed.filter(({ isGuess }) => isGuess).map(choicesOf),
    openWith: () => assumed.map(choicesOf),
  };
  const byCheck = checks.map((_, at) =>
    decidingSettings(omitted, (choices) => {
      const status = checksOf(request, auditWith(choices))[at]?.status;
      return status === 'unknown' ? undefined : { passes: status === 'holds', clause: '' };
    }),
  );
  const [first] = present(byCheck);
  if (first === undefined) return { result, checks, calls: [] };
  const aboutLoss = assumed.filter((each) => each.decidesOnlyWriteLoss).map(({ name }) => name);
  const others = present(byCheck)
    .flatMap(({ passing, failing }) => [passing, ...failing])
    .filter(({ choices }) => Object.keys(changedSettings(choices)).some((name) => !aboutLoss.includes(name)))
    .map(({ choices }) => auditWith(choices));
  return {
    result: others.length > 0 ? withoutDoubtfulLosses(result, others) : result,
    checks: checks.map((check, at) => {
      const deciding = byCheck[at];
      return deciding === undefined ? check : { ...check, status: 'unknown', remedy: describeDependence(deciding) };
    }),
    calls: callsFor(request, first),
  };
}

function withValues(request: AuditRequest, added: SettingValues): AuditRequest {
  return { ...request, settings: { ...request.settings, ...added } };
}

function describeDependence({ passing, failing }: DecidingSettings): string {
  const names = Object.keys(settingsOfChoices(passing.choices));
  return [
    `the verdict depends on ${names.length === 1 ? 'a missing setting' : 'missing settings'}`,
    `With ${describeChoices(passing.choices)}, the requirement holds`,
    ...failing.map(({ choices }) => `With ${describeChoices(choices)}, the requirement is violated`),
    `Pass ${formatList(names)} as ${names.length === 1 ? 'a setting' : 'settings'}`,
  ].join('. ');
}

/** A loss is unknown if it is an outage only with the other values. A restart plan consists of such losses. */
function withoutDoubtfulLosses(result: Audit, others: readonly Audit[]): Audit {
  const doubt = <Each extends Impact>(impact: Each, impactIn: (other: Audit) => Impact | undefined): Each =>
    !isOutage(impact.outcome) && others.some((other) => isOutage(impactIn(other)?.outcome ?? 'unknown'))
      ? { ...impact, outcome: 'unknown' }
      : impact;
  const lossesOf = (kind: DomainKind): Loss[] =>
    result.losses[kind].map((loss, at) => doubt(loss, (other) => other.losses[kind][at]));
  const impacts = {
    losses: { node: lossesOf('node'), host: lossesOf('host'), zone: lossesOf('zone') },
    ifDown: result.ifDown && doubt(result.ifDown, (other) => other.ifDown),
  };
  return { ...result, ...impacts, onCoveredPart: impacts, restart: undefined };
}

function callsFor(request: AuditRequest, { passing, failing }: DecidingSettings): NextCall[] {
  const { text = '' } = request;
  if (text.length > REPEATED_TEXT_MAX || maskCredentials(text) !== text) return [];
  return [passing, ...failing].map(({ choices }) => {
    const settings = settingsOfChoices([...passing.choices, ...choices]);
    const { time_limit_ms: _, response_format: __, ...input } = withValues(request, settings);
    return {
      purpose: `For ${describeChoices(choices)}`,
      tool: 'audit_cluster',
      arguments: defined({
        ...input,
        no_write_loss: input.no_write_loss || undefined,
        fully_replicated: input.fully_replicated || undefined,
      }),
    };
  });
}

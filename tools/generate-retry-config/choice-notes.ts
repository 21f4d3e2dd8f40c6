/** Says which values quorate chose in place of its defaults, and why. */

import { arg, listText, type Text, text } from '../../src/kernel/text.ts';
import type { PolicyAnalysis, Reason } from './finding.ts';
import { BACKOFF_ARGUMENTS } from './request.ts';
import type { RetryRequest } from './schema.ts';

const WITHIN_WINDOW = 'so that no retry arrives after the server has forgotten its key';

/** Each clause follows the chosen values. */
const REASONS: Readonly<Record<Reason, string>> = {
  many_clients: 'to spread the retries of the clients',
  duplicates: 'so that no retry repeats the operation',
  missed_outage: 'to outlast the outage',
  unretried_outage: 'to outlast the outage',
  short_dedup_window: WITHIN_WINDOW,
  slow_attempts: 'because the default timeout is below the latency',
  multiplied_layers: 'because another layer already retries this call',
  short_deadline: 'so that every attempt can start before the deadline',
  missing_timeout: 'so that a hanging attempt is retried before the deadline',
  synchronized_retries: 'to spread the retries of the clients',
  contention: 'because a client needs many attempts against so many others',
  overload: 'because the server otherwise stays overloaded after a simulated outage',
  unbounded_call: WITHIN_WINDOW,
  endless_call: 'so that a call ends if the outage lasts longer',
  extendable_call: WITHIN_WINDOW,
};

/** quorate's own schedule needs no explanation in the summary if it was only fitted to these. */
const ROUTINE: readonly Reason[] = ['many_clients', 'missed_outage', 'short_deadline'];

export interface ChosenValue {
  readonly name: keyof RetryRequest;
  readonly value: Text;
  readonly reason: Reason;
  /** Without this value, the settings can repeat the operation or overload the server. */
  readonly isProtective: boolean;
  /** Existing settings that the caller describes may lack this value, and then have the problem that it avoids. */
  readonly isDecisive: boolean;
}

export function chosenValues({ choices, request, isGiven }: PolicyAnalysis): ChosenValue[] {
  const hasSchedule = isGiven('max_attempts') || BACKOFF_ARGUMENTS.some(isGiven);
  return (Object.entries(choices) as [keyof RetryRequest, Reason][]).map(([name, reason]) => ({
    name,
    value: arg(name, request[name]),
    reason,
    isProtective: reason === 'overload' || REASONS[reason] === WITHIN_WINDOW,
    isDecisive: hasSchedule || !ROUTINE.includes(reason) || (name === 'deadline_ms' && reason === 'short_deadline'),
  }));
}

export function choiceNotes(analysis: PolicyAnalysis): { readonly conditions: Text[]; readonly facts: Text[] } {
  const describe = (isDecisive: boolean): Text[] => {
    const values = chosenValues(analysis).filter((each) => each.isDecisive === isDecisive);
    return [...Map.groupBy(values, ({ reason }) => REASONS[reason])].map(
      ([clause, group]) => text`quorate chose ${listText(group.map(({ value }) => value))}, ${clause}.`,
    );
  };
  const isNarrowed = analysis.choices.retry_on === 'short_dedup_window';
  const remedy = text`To retry more errors, keep the keys for longer and raise ${arg('dedup_window_seconds')}.`;
  return { conditions: [...describe(true), ...(isNarrowed ? [remedy] : [])], facts: describe(false) };
}

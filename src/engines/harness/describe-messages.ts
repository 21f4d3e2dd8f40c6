import { canonicalJson } from '../../kernel/canonical-json.ts';
import { formatNumber } from '../../kernel/format.ts';
import type { Step } from './scenario.ts';

/** The messages that a step selects, e.g. `2 vote messages from n0`. */
export function describeMessages({ count, probability, skip = 0, type, from, to, where }: Step): string {
  const share = probability === undefined ? [] : [`${formatNumber(100 * probability)}% of`];
  return [
    ...share,
    ...(count === undefined ? [] : [count]),
    ...(type === undefined ? [] : [type]),
    count === 1 ? 'message' : 'messages',
    ...(from === undefined ? [] : [`from ${from}`]),
    ...(to === undefined ? [] : [`to ${to}`]),
    ...(where === undefined ? [] : [`with ${canonicalJson(where)}`]),
    ...(skip === 0 ? [] : [`after the next ${skip}`]),
  ].join(' ');
}

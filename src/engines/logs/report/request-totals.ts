/** Adds up the failed, rejected or slow requests of each service. */

import type { Change } from '../measure/change.ts';
import type { Share } from '../measure/compare.ts';
import type { Measurements } from '../measure/measure.ts';
import type { RequestTrend, ServiceRequests } from '../measure/request-times.ts';
import { countInPeriod } from '../measure/request-times.ts';
import type { SortedLines } from '../measure/sorted-lines.ts';
import { isInPeriod } from '../model/period.ts';
import type { Span } from '../model/time-index.ts';

/** The share covers the whole input, and the span reaches from the first counted request to the last. */
export interface RequestTotal extends Share, Span {
  /** The counted requests that the input has. */
  readonly hits: Omit<SortedLines, 'lineAt'>;
  readonly trend: RequestTrend;
  readonly service: string;
  /** The periods with a significantly higher share, oldest first. */
  readonly periods: readonly Change[];
  /** The worst period, or else the whole span. */
  readonly worst: Change;
  /** The services with the same change at the same time, with their own totals. */
  readonly others: readonly (Share & { readonly service: string })[];
}

/** Failures come first, and then the most significant. */
export function requestTotals({ changes, requests, table }: Measurements): readonly RequestTotal[] {
  const { period } = table.incident;
  const inPeriod = (times: Float64Array): Float64Array =>
    period ? times.filter((ms) => isInPeriod(period, ms)) : times;
  const measure = ({ service, trend }: Change): [hits: Float64Array, share: Share] => {
    const own = requests.services.find((each) => table.services[each.service] === service) as ServiceRequests;
    const hits = inPeriod(own.hits[trend as RequestTrend]);
    const estimate = own.estimate?.(trend as RequestTrend, (ms) => period === undefined || isInPeriod(period, ms));
    return [hits, estimate ?? { count: hits.length, of: countInPeriod(own.times, period) }];
  };
  const ofRequests = changes.filter(({ samples }) => samples !== undefined);
  const all = ofRequests.flatMap((change) => [change, ...(change.others ?? [])]);
  return [...Map.groupBy(ofRequests, ({ service, trend }) => `${trend} ${service}`).values()]
    .flatMap((own): RequestTotal[] => {
      const worst = own.reduce((best, each) => (each.score > best.score ? each : best));
      const { service, trend } = worst;
      const [hits, share] = measure(worst);
      if (hits.length === 0) return [];
      const others = (worst.others ?? []).map((other) => ({ service: other.service, ...measure(other)[1] }));
      const periods = all.filter((each) => each.isSignificant && each.service === service && each.trend === trend);
      const span = { fromMs: hits[0] as number, untilMs: hits.at(-1) as number };
      return [
        {
          ...share,
          hits: { count: hits.length, timeAt: (at) => hits[at] as number },
          ...span,
          trend: trend as RequestTrend,
          service,
          worst,
          others,
          periods: periods.sort((a, b) => a.fromMs - b.fromMs),
        },
      ];
    })
    .sort(
      (a, b) =>
        Number(b.trend === 'failed') - Number(a.trend === 'failed') ||
        b.worst.score - a.worst.score ||
        b.count - a.count ||
        (a.service < b.service ? -1 : 1),
    );
}

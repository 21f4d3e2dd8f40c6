/** Clauses about the strategy, the availability and the durability of a quorum system. */

import { formatDuration } from '../../src/kernel/duration.ts';
import { formatAvailability, formatNumber } from '../../src/kernel/format.ts';
import { roundSignificant } from '../../src/kernel/rounding.ts';
import { asksForLoad, asksForStrategy, hasCapacities, isStrategyOptional } from './describe-strategy.ts';
import type { QuorumFindings } from './findings.ts';
import type { QuorumRequest } from './schema.ts';

/** The figures that the request asks for, as clauses. They belong to the outcome. */
export function requestedFigures(request: QuorumRequest, findings: QuorumFindings): string[] {
  const strategy = asksForStrategy(request) ? strategyClause(request, findings) : '';
  return [durabilityClause(findings), strategy, availabilityClause(findings)];
}

export function strategyClause(request: QuorumRequest, { strategy, now, isStrategyCurrent }: QuorumFindings): string {
  if (isStrategyOptional(request)) return '';
  const scope = now === undefined ? '' : isStrategyCurrent ? ' on the remaining nodes' : ' with all nodes up';
  if (strategy.feasible !== true)
    return strategy.feasible === undefined ? `no strategy was found${scope}: ${strategy.because}` : '';
  const isProved = strategy.certificate.verified;
  if (isProved && !asksForLoad(request)) return '';
  const { objective, value, exact, capacity } = strategy;
  const amount = formatNumber(roundSignificant(value));
  const capacities = hasCapacities(request)
    ? [`${formatNumber(roundSignificant(capacity))} operations per second`]
    : [];
  const metrics = {
    load: capacities.length > 0 ? [] : [`the busiest node serves ${exact ?? amount} of all operations`],
    network: [`${amount} nodes contacted per operation`],
    latency: [`mean latency ${amount} ms`],
  }[objective];
  return `${isProved ? `optimal strategy${scope}` : `best strategy found${scope}, NOT proven optimal`}: ${[...metrics, ...capacities].join(', ')}`;
}

function availabilityClause({ availability, model, now }: QuorumFindings): string {
  if (availability === undefined) return '';
  const { read, write, exact, unavailability, downtimeSecondsPerYear: downtime } = availability;
  const bound = exact ? '' : 'at least ';
  const reads = formatAvailability(roundSignificant(read), unavailability.read);
  const writes = formatAvailability(roundSignificant(write), unavailability.write);
  const sides = reads === writes ? writes : `${reads} for reads, ${bound}${writes} for writes`;
  const scope = model.isPlaced !== true ? '' : ' for all replica groups at once, if every possible placement is in use';
  const clients = model.product?.rules.siteGroups === undefined ? '' : ' for the clients at all sites';
  const kind = reads === writes ? 'downtime' : 'write downtime';
  return `${now === undefined ? 'its availability is' : 'after this outage, its long-term availability is'} ${bound}${sides} (${exact ? '' : 'up to '}${formatDowntime(downtime.write)} of ${kind} per year)${clients}${scope}`;
}

function formatDowntime(seconds: number): string {
  if (seconds < 0.001) return 'less than 1 ms';
  return formatDuration(1_000 * seconds, {
    units: ['days', 'hours', 'minutes', 's'],
    formatCount: (count) => formatNumber(roundSignificant(count)),
  });
}

function durabilityClause({ durability, now }: QuorumFindings): string {
  if (durability === undefined) return '';
  const { annual_loss_probability: loss, mean_time_to_data_loss_hours: hours, nines } = durability;
  return `${now === undefined ? '' : 'once all copies are restored, '}its annual data loss probability is ${loss.toPrecision(3)} (${nines.toFixed(1)} nines, mean time to data loss ${hours.toPrecision(3)} hours)`;
}

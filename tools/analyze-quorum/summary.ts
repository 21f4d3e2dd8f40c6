/**
 * A quorum report in a few sentences: what was asked first, and a figure only if somebody asked for it or it is
 * a warning.
 */
import { roundFigure } from '../../src/kernel/figures.ts';
import { formatAvailability, formatNumber, plural } from '../../src/kernel/format.ts';
import { asksForLoad, statesCapacities, whyNoStrategy } from './describe-strategy.ts';
import type { QuorumFindings } from './findings.ts';
import { presentSentence, siteSentence } from './outlook.ts';
import type { QuorumRequest } from './schema.ts';

const UNITS = [
  [86_400, 'days'],
  [3600, 'hours'],
  [60, 'minutes'],
] as const;

export function summarize(request: QuorumRequest, findings: QuorumFindings): string {
  return [
    presentSentence(request, findings),
    durabilitySentence(findings),
    membershipSentence(findings),
    siteSentence(request, findings),
    sizesSentence(findings),
    findings.model.scope ?? '',
    findings.model.remarks?.[0] ?? '',
    strategySentence(request, findings),
    availabilitySentence(findings),
  ]
    .filter((sentence) => sentence !== '')
    .join(' ');
}

function sizesSentence({ model, structure }: QuorumFindings): string {
  const { read_quorums: reads, write_quorums: writes, intersection } = structure;
  const n = model.system.nodes.length;
  const sizes =
    reads.smallest === writes.smallest
      ? `quorums of ${writes.smallest}${haveOneSize(reads) && haveOneSize(writes) ? '' : ' or more'}`
      : `reads need at least ${reads.smallest}, writes at least ${writes.smallest}`;
  const { read_write: readWrite, byzantine } = intersection;
  const crossing =
    readWrite.holds === false
      ? 'read and write quorums do NOT always intersect'
      : model.byzantineFaults > 0 && byzantine.holds === false
        ? `two quorums may share fewer than ${byzantine.required} nodes, too few if ${plural(model.byzantineFaults, 'node')} may lie`
        : readWrite.holds === undefined
          ? 'intersection undecided'
          : model.isLed === true
            ? 'a leader serves both'
            : 'read and write quorums always intersect';
  const during = model.membership === undefined ? '' : 'During the change, ';
  return `${during}${plural(n, 'node')}: ${sizes}; ${survival(model, structure)}; ${crossing}.`;
}

/** Judged by those listed, the smallest first. */
function haveOneSize({ smallest, minimal }: QuorumFindings['structure']['read_quorums']): boolean {
  return minimal.every((quorum) => quorum.length === smallest);
}

function survival(
  { toleranceWanted: wanted }: QuorumFindings['model'],
  { failure_tolerance: tolerance, resilience }: QuorumFindings['structure'],
): string {
  if (tolerance === undefined) return 'failure tolerance undecided';
  const short = wanted !== undefined && tolerance < wanted ? `, not the requested ${wanted}` : '';
  const crashes = resilience.overall ?? tolerance;
  const silent = crashes > tolerance ? ` (${crashes} if they only crash)` : '';
  return `survives ${plural(tolerance, 'failure')}${silent}${short}`;
}

function membershipSentence({ model }: QuorumFindings): string {
  const { membership } = model;
  if (membership === undefined) return '';
  if (membership.one_step_is_safe) return 'The change is safe in one step: every old majority meets every new one.';
  const { old = [], new: fresh = [] } = membership.disjoint_majorities ?? {};
  return `The change is NOT safe in one step: {${old.join(', ')}} and {${fresh.join(', ')}} are majorities that do not meet.`;
}

function strategySentence(request: QuorumRequest, { strategy }: QuorumFindings): string {
  if (strategy.feasible !== true) return `No strategy: ${whyNoStrategy(strategy)}.`;
  const isProved = strategy.certificate.verified;
  if (isProved && !asksForLoad(request)) return '';
  const { objective, value, exact, capacity } = strategy;
  const amount = formatNumber(roundFigure(value));
  const capacities = statesCapacities(request) ? [`${formatNumber(roundFigure(capacity))} operations per second`] : [];
  const figures = {
    load: capacities.length > 0 ? [] : [`the busiest node takes part in ${exact ?? amount} of all operations`],
    network: [`${amount} nodes contacted per operation`],
    latency: [`mean latency ${amount} ms`],
  }[objective];
  return `${isProved ? 'Optimal strategy' : 'Best strategy found, NOT proven optimal'}: ${[...figures, ...capacities].join(', ')}.`;
}

function availabilitySentence({ availability }: QuorumFindings): string {
  if (availability === undefined) return '';
  const { read, write, exact, unavailability, downtimeSecondsPerYear: downtime } = availability;
  const bound = exact ? '' : 'at least ';
  const reads = formatAvailability(roundFigure(read), unavailability.read);
  const writes = formatAvailability(roundFigure(write), unavailability.write);
  const sides = reads === writes ? writes : `${reads} for reads, ${bound}${writes} for writes`;
  const kind = reads === writes ? 'downtime' : 'write downtime';
  return `Available ${bound}${sides} (${exact ? '' : 'up to '}${durationText(downtime.write)} of ${kind} a year).`;
}

function durationText(seconds: number): string {
  const [unit, name] = UNITS.find(([length]) => seconds >= 2 * length) ?? [1, 's'];
  return seconds < 0.001 ? 'less than 1 ms' : `${formatNumber(roundFigure(seconds / unit))} ${name}`;
}

function durabilitySentence({ durability }: QuorumFindings): string {
  if (durability === undefined) return '';
  const { annual_loss_probability: loss, mean_time_to_data_loss_hours: hours, nines } = durability;
  return `The data is lost with probability ${loss.toPrecision(3)} a year (${nines.toFixed(1)} nines); mean time to data loss ${hours.toPrecision(3)} hours.`;
}

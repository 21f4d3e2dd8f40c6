/**
 * Availability and durability in a quorum report.
 */

import { type AvailabilityReport, availability } from '../../src/engines/availability/availability.ts';
import { durability } from '../../src/engines/availability/durability.ts';
import type { QuorumSystem } from '../../src/engines/quorum/quorum-system.ts';
import type { Budget } from '../../src/kernel/budget.ts';
import { defined } from '../../src/kernel/defined.ts';
import { roundFloatError } from './round-float-error.ts';
import type { QuorumReport, QuorumRequest } from './schema.ts';

/** Returns undefined unless the request gives an availability for a node or zone. */
export function availabilityOf(system: QuorumSystem, budget: Budget): AvailabilityReport | undefined {
  const hasAvailability =
    system.nodes.some((node) => node.availability !== undefined) || system.zones.some((zone) => zone.availability < 1);
  return hasAvailability ? availability({ system, defaultAvailability: 1, budget }) : undefined;
}

export function describeAvailability(report: AvailabilityReport): NonNullable<QuorumReport['availability']> {
  const { read, write, both, exact, unavailability, upper, downtimeSecondsPerYear } = report;
  return {
    read,
    write,
    both,
    exact,
    unavailability: roundFloatError(unavailability),
    ...defined({ upper }),
    downtime_seconds_per_year: roundFloatError(downtimeSecondsPerYear),
  };
}

export function describeDurability(
  input: NonNullable<QuorumRequest['durability']>,
): NonNullable<QuorumReport['durability']> {
  const result = durability({
    copies: input.copies,
    copiesNeeded: input.copies_needed,
    meanTimeToFailureHours: input.mean_time_to_failure_hours,
    meanTimeToRepairHours: input.mean_time_to_repair_hours,
    repair: input.repair,
  });
  return {
    mean_time_to_data_loss_hours: result.meanTimeToDataLossHours,
    annual_loss_probability: result.annualLossProbability,
    nines: result.nines,
  };
}

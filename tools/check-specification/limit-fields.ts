/** The fields of a result that a limit has ended. */
import type { Limit } from '../../src/engines/tla/values/meter.ts';
import type { SpecificationReport } from './schema.ts';

export function limitFields({ kind, reason }: Limit): Pick<SpecificationReport, 'stopped_by' | 'limit_kind'> {
  return { stopped_by: reason, limit_kind: kind };
}

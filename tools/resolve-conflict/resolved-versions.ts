import type { OrderedVersions, Resolution } from '../../src/engines/conflicts/versions/resolutions.ts';
import type { EpochUnit } from '../../src/kernel/epoch-unit.ts';

export interface ResolvedVersions extends OrderedVersions {
  readonly resolutions: readonly Resolution[];
  readonly chosen: Resolution;
  readonly timestampUnit: EpochUnit;
}

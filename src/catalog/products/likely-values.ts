/** The values that a deployment may have for a setting that the caller omitted. */

import type { LikelyValue } from '../../engines/audit/status/status-format.ts';
import { choice, type Setting, type SettingValue, type SettingValues } from '../../engines/protocols/settings.ts';
import type { Alternative, Member, OpenSetting } from './replication.ts';

export const DEFAULT_ORIGIN = 'the default';
export const USUAL_ORIGIN = 'the usual choice';

export function byDefault(value: SettingValue): LikelyValue {
  return { value, origin: DEFAULT_ORIGIN };
}

export function usually(value: SettingValue): LikelyValue {
  return { value, origin: USUAL_ORIGIN };
}

/** The default of `acks` depends on the client library. */
export const OPEN_ACKS: OpenSetting = {
  name: 'acks',
  assumed: usually('all'),
  other: { value: '1', origin: 'the default of some clients' },
  decidesOnlyWriteLoss: true,
};

/** One shard, or else equal shards of each smaller size. */
export function shardSizes(nodes: number): LikelyValue[] {
  const divisors = Array.from({ length: nodes }, (_, at) => nodes - at).filter((size) => nodes % size === 0);
  return divisors.map((value) => ({ value }));
}

type Level = 'zone' | 'region';

export interface ZoneLabels {
  readonly setting: Setting;
  /** Reduces a real value, such as the name of a rack, to its level. */
  readonly spelling: (value: string) => SettingValues;
  readonly alternative: Alternative;
  readonly open: OpenSetting;
  readonly areSet: (settings: SettingValues) => boolean;
  /** The members with the domains over which the product spreads replicas as their sites. */
  readonly located: (members: readonly Member[], settings: SettingValues) => readonly Member[];
}

/**
 * For a product that spreads replicas over zones only if `name` tells it the zones. `levels` are the outermost labels
 * that it knows, and the model assumes the first.
 */
export function zoneLabels(name: string, levels: readonly [Level, ...Level[]] = ['zone']): ZoneLabels {
  const [usual] = levels;
  const levelOf = (value: string): string => {
    // A label for the host alone separates no zones.
    if (/^(?:none|null|false|host(?:name)?|\[\])?$/i.test(value)) return 'none';
    return levels.find((level) => value.toLowerCase().startsWith(level)) ?? usual;
  };
  return {
    setting: choice(name, [...levels, 'none'])('tells the product where each node is; any value but "none" counts'),
    spelling: (value) => ({ [name]: levelOf(value) }),
    alternative: { settings: { [name]: usual }, isPlacement: true },
    open: { name, assumed: usually(usual), other: byDefault('none') },
    areSet: (settings) => settings[name] !== 'none',
    located: (members, settings) => (settings[name] === 'region' ? byRegion(members) : members),
  };
}

/** A placement has one level of domains. With fewer regions, none can be lost, and the zones matter more. */
const REGIONS_MIN = 3;

function byRegion(members: readonly Member[]): readonly Member[] {
  const regions = new Set(members.map(({ region }) => region));
  if (regions.has(undefined) || regions.size < REGIONS_MIN) return members;
  return members.map((member) => ({ ...member, site: member.region }));
}

import type { SettingValues } from '../../../engines/protocols/settings.ts';
import { type Configuration, OFF, ON, POSITIVE, UNSET } from '../configuration.ts';
import { expandShutdownDirective, SNAPSHOT_SWITCHES, unsaved } from '../redis/shutdown.ts';

export const configuration: Configuration = {
  source: 'https://github.com/redis/redis/blob/7.0/sentinel.conf',
  decisive: {
    availability: {
      'cluster-enabled': OFF,
      'min-replicas-max-lag min-slaves-max-lag': POSITIVE,
      'sentinel.monitor': UNSET,
    },
    roles: { 'replica-priority slave-priority': POSITIVE },
    durability: { waitaof: OFF, ...SNAPSHOT_SWITCHES },
    reads: { 'replica-read-only slave-read-only replica-serve-stale-data slave-serve-stale-data': ON },
    timing: { 'master-reboot-down-after-period primary-reboot-down-after-period': OFF, 'min-slaves-max-lag': /^10$/ },
  },
  expand: (name, value) => expandShutdownDirective(name, value) ?? expandDirectives(name, value),
  lists: ['save'],
  unsaved,
};

const DIRECTIVE =
  /\b(monitor(?!-)|down-after-milliseconds|failover-timeout|(?:master|primary)-reboot-down-after-period)\b[^,]*\s(\d+)\s*(?:,|$)/g;

/** A directive such as `sentinel monitor mymaster HOST PORT 2` may be split anywhere into a name and a value. */
function expandDirectives(name: string, value: string): SettingValues | undefined {
  const settings: Record<string, string> = {};
  for (const [, directive = '', number = ''] of `${name.replaceAll('_', '-')} ${value}`.matchAll(DIRECTIVE)) {
    const setting = directive === 'monitor' ? 'quorum' : directive;
    // The values of several masters can differ. The second spelling makes that a reported conflict.
    settings[(settings[setting] ?? number) === number ? setting : `sentinel.${setting}`] = number;
  }
  if (Object.keys(settings).length > 0) return settings;
  return /^sentinel$/i.test(name) && /^[a-z-]+ /.test(value)
    ? { [`sentinel ${value.split(' ')[0]}`]: value }
    : undefined;
}

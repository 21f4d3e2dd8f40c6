import type { SettingValues } from '../../../engines/protocols/settings.ts';
import { type Configuration, countedMembers, DEFAULT, OFF, ON, POSITIVE } from '../configuration.ts';
import { SERVER, SERVER_DECISIVE } from '../redis/server-settings.ts';

export const configuration: Configuration = {
  source: 'https://github.com/redis/redis/blob/7.0/sentinel.conf',
  ...SERVER,
  decisive: {
    ...SERVER_DECISIVE,
    availability: {
      'cluster-enabled': OFF,
      'min-replicas-max-lag min-slaves-max-lag': POSITIVE,
      'monitor*': DEFAULT,
      'sentinel.enabled': ON,
      architecture: /^replication$/,
      // Sentinel needs these commands for a failover.
      'rename-command disableCommands':
        /^(?!.*\b(?:config|slaveof|replicaof|info|multi|exec|client|ping|subscribe|publish)\b)/i,
    },
    roles: { 'replica-priority slave-priority': POSITIVE, 'master.count': /^1$/, 'externalMaster.enabled': OFF },
    'planned failover': { ...SERVER_DECISIVE['planned failover'], redisShutdownWaitFailover: DEFAULT },
    timing: {
      'automateClusterRecovery replicaSyncCheck': OFF,
      ...SERVER_DECISIVE.timing,
      'master-reboot-down-after-period primary-reboot-down-after-period': OFF,
      'parallel-syncs*': /(?:^|\s)1$/,
    },
  },
  harmless: `${SERVER.harmless} cluster-* announce-* resolve-hostnames auth-pass* auth-user* sentinel-pass *-script*
    deny-scripts-reconfig myid known-* *-epoch* master_set master_name useHostnames nameResolution* getMasterTimeout
    masterService.* sentinel.persistence.*`,
  sections: 'master replica',
  memberList: { names: /^replica\.replicaCount$/, parse: countedMembers },
  expand: (name, value) => SERVER.expand(name, value) ?? expandDirectives(name, value),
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

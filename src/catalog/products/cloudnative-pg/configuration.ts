import { type Configuration, countedMembers, DEFAULT, OFF } from '../configuration.ts';
import defaults from '../postgresql/defaults.json' with { type: 'json' };
import { HARMLESS_PARAMETERS, PARAMETERS } from '../postgresql/parameters.ts';

const WAITS_FOR_STANDBYS = /^(?:on|true|remote_write|remote_apply)$/i;

export const configuration: Configuration = {
  source: 'https://cloudnative-pg.io/documentation/current/cloudnative-pg.v1/',
  decisive: {
    durability: { ...PARAMETERS.durability, synchronous_commit: WAITS_FOR_STANDBYS },
    reads: PARAMETERS.reads,
    availability: {
      ...PARAMETERS.availability,
      synchronous_commit: WAITS_FOR_STANDBYS,
      'synchronous synchronous.enabled failoverQuorum syncReplicaElectionConstraint.enabled': OFF,
      'replica.enabled hibernation': OFF,
      'standbyNamesPre* standbyNamesPost* maxStandbyNamesFromCluster synchronous_standby_names': DEFAULT,
      'replica.primary minApplyDelay fencedInstances': DEFAULT,
    },
    placement: { 'podFailureDomainKeys* nodeFailureDomainKeys*': DEFAULT },
    timing: { ...PARAMETERS.timing, failoverDelay: OFF },
    'planned failover': { 'primaryUpdate* switchoverDelay stopDelay smartShutdownTimeout': DEFAULT },
  },
  harmless: `${HARMLESS_PARAMETERS} bootstrap.initdb.* walStorage.* managed.roles.* enableSuperuserAccess enablePDB
    description startDelay replicationSlots.* plugins.*`,
  defaults,
  sections: 'cluster',
  memberList: { names: /^(?:spec\.|cluster\.)?instances$/, parse: countedMembers },
};

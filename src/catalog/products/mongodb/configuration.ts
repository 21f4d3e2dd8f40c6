import { type Configuration, type Entry, type ListedMember, OFF, ON, recordsOf, UNSET } from '../configuration.ts';

export const configuration: Configuration = {
  source: 'https://github.com/mongodb/mongo/blob/master/src/mongo/db/repl/repl_set_config.idl',
  decisive: {
    availability: {
      'getLastErrorModes* readPreferenceTags': UNSET,
      'getLastErrorDefaults.w protocolVersion': /^1$/,
      'directConnection queryableBackupMode': OFF,
    },
    roles: {
      'arbiterOnly hidden newlyAdded secondaryDelaySecs slaveDelay': OFF,
      priority: /^[\d.]*[1-9]/,
      buildIndexes: ON,
      votes: /^1$/,
    },
    durability: {
      'writeConcernMajorityJournalDefault journal.enabled': ON,
      nojournal: OFF,
      'storage.engine': /^wiredTiger$/i,
    },
    reads: { enableMajorityReadConcern: ON },
    timing: {
      enableElectionHandoff: ON,
      catchUpTimeoutMillis: /^-1$/,
      catchUpTakeoverDelayMillis: /^30000$/,
      heartbeatTimeoutSecs: /^10$/,
    },
  },
  unrelated: 'writeConcern.j',
  memberList: { names: /(?:^|\.)members[.[]\d+\]?\.(?:host|votes|priority|hidden|arbiterOnly)$/, parse: parseMembers },
};

/** Returns no members for an excerpt that lacks a host. */
function parseMembers(entries: readonly Entry[]): ListedMember[] {
  const members = recordsOf(entries).map(({ host = '', votes, priority, hidden, arbiterOnly }) => ({
    id: host,
    traits: {
      ...(votes === '0' && { votes: 0 }),
      ...((priority === '0' || hidden === 'true') && { priority: 0 }),
      ...(arbiterOnly === 'true' && { witness: true }),
    },
  }));
  return members.some(({ id }) => id === '') ? [] : members;
}

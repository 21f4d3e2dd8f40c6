import { type Configuration, DEFAULT, type Entry, type ListedMember, OFF, ON } from '../configuration.ts';
import defaults from './defaults.json' with { type: 'json' };

export const configuration: Configuration = {
  source: 'https://zookeeper.apache.org/doc/current/zookeeperAdmin.html',
  decisive: {
    availability: { 'group.# oraclePath electionAlg': DEFAULT, 'weight.#': /^1$/, 'readonlymode.enabled': OFF },
    roles: { peerType: /^participant$/i, 'server.# servers': /^(?!.*observer)/i },
    durability: { 'forceSync db.autocreate': ON, 'snapshot.trust.empty test.* testingonly.*': OFF },
    timing: {
      cnxTimeout: /^5000$/,
      'fastleader.minNotificationInterval': /^200$/,
      'fastleader.maxNotificationInterval quorumCnxnTimeoutMs connectToLearnerMasterLimit': DEFAULT,
      'leaderConnectDelayDuringRetryMs leader.maxTimeToWaitForEpoch multiAddress.reachability*': DEFAULT,
      '*.closeSocketAsync learner.asyncSending multiAddress.enabled tcpKeepAlive': OFF,
    },
    reconfiguration: { standaloneEnabled: DEFAULT },
  },
  // An observer neither votes nor acknowledges, and the timeout of a session does not delay an election.
  harmless: `4lw.* fourlw* admin* allow_anonymous_login *Authentication* enableEagerACLCheck
    sessionRequireClientSASLAuth audit.* autopurge.* bitHashCacheSize client.* closeSessionTxn.* commitLogCount
    commitProcessor.* configuration connection_throttle_* *datadir.autocreate digest.* disableAutoWatchReset
    electionPortBindRetry emulate353TTLNodes enforceQuota extendedTypesEnabled flushDelay follower.skipLearner*
    forceSnapshotSync forward_learner_* globalOutstandingLimit intBuffer* jute.maxbuffer kinit largeRequest*
    leader.maxConcurrent* leaderServes localSessions* max*Cnxns maxInProcessing* *SessionTimeout maxWriteQueuePollTime
    messageTracker.* my_id netty.* nio.* observer.* observerMaster* pathStats.* portUnification preAllocSize
    quorum.cnxn.threads.size quorumListenOnAllIPs listenOnAllIPs request.timeout request_stale_* request_throttle*
    security.* serializeLastProcessedZxid.* server.principal server.realm serverCnxnFactory snap* syncEnabled
    throttled_op_wait_time txnLogSizeLimitInKb version watchManagerName watcherClean* znode.container.*`,
  defaults,
  memberList: { names: /(?:^|\.)server\.\d+$|^zoo(?:keeper)?_servers$/i, parse: parseServers },
};

/** Reads `host:2888:3888:observer;2181`. Container images list all servers in one variable. */
function parseServers(entries: readonly Entry[]): ListedMember[] {
  const servers = entries.flatMap(([name, value]) => {
    const addresses = String(value).match(/[^\s,;]+:\d+:\d+[^\s,;]*/g) ?? [];
    return addresses.map((address, index) => ({
      id: /server\.\d+/.exec(`${name} ${address}`)?.[0] ?? `server.${index + 1}`,
      host: address.replaceAll(/^.*=|:\d+:\d+.*/g, ''),
      traits: /:observer\b/i.test(address) ? { votes: 0 } : {},
    }));
  });
  const hasOwnHosts = new Set(servers.map(({ host }) => host)).size === new Set(servers.map(({ id }) => id)).size;
  return servers.map(({ id, host, traits }) => ({ id: hasOwnHosts ? host : id, traits }));
}

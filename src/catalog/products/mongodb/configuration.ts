import { type Configuration, DEFAULT, type Entry, type ListedMember, OFF, ON, recordsOf } from '../configuration.ts';
import defaults from './defaults.json' with { type: 'json' };

export const configuration: Configuration = {
  source: 'https://github.com/mongodb/mongo/blob/master/src/mongo/db/repl/repl_set_config.idl',
  decisive: {
    availability: {
      'getLastErrorModes* getLastErrorDefaults readPreferenceTags maxStalenessSeconds': DEFAULT,
      'getLastErrorDefaults.w protocolVersion': /^1$/,
      'directConnection loadBalanced *queryableBackupMode': OFF,
      'featureCompatibilityVersion*': /^(?![34]\.)/,
      // The flag remains after its assignment is split off.
      setParameter: ON,
      architecture: /^replicaset$/i,
    },
    roles: {
      'arbiterOnly hidden hidden.enabled newlyAdded secondaryDelaySecs slaveDelay': OFF,
      '*maintenanceMode recoverFromOplogAsStandalone recoverToOplogTimestamp startupRecoveryForRestore': OFF,
      'repair restore serverless shutdown upgrade validate': OFF,
      priority: /^[\d.]*[1-9]/,
      buildIndexes: ON,
      votes: /^1$/,
    },
    durability: {
      'writeConcernMajorityJournalDefault journal.enabled storage.journal.enabled enableJournal j journal writeConcern.j':
        ON,
      'nojournal allowUnsafeUntimestampedWrites skipCorruptDocumentsWhenCloning': OFF,
      'storage.engine': /^wiredTiger$/i,
      '*configString wiredTigerEngineRuntimeConfig': /^(?!.*(?:log|sync|memory))/,
    },
    reads: { 'enableMajorityReadConcern featureFlagReduceMajorityWriteLatency': ON, session: DEFAULT },
    timing: {
      'catchUpTimeoutMillis catchUpTakeoverDelayMillis heartbeatTimeoutSecs priorityTakeoverFreshnessWindowSeconds':
        DEFAULT,
      'replElectionTimeoutOffsetLimitFraction watchdogPeriodSeconds enableFlowControl flowControl*': DEFAULT,
      // These decide when a secondary leaves a silent source, and when a driver finds the new primary.
      'chainingAllowed enableOverrideClusterChainingSetting changeSyncSource* max*SyncSource* syncSource* unsupportedSyncSource':
        DEFAULT,
      'oplog*FindMaxSeconds oplogNetworkTimeout*': DEFAULT,
      '*heartbeatFrequencyMS serverMonitoringMode *StreamingHello* replicaSetMonitorProtocol': DEFAULT,
      'connectTimeoutMS serverSelectionTimeoutMS socketTimeoutMS timeoutMS': DEFAULT,
    },
    'planned failover': {
      'enableElectionHandoff force replSetStepDown stepDownSecs secondaryCatchUpPeriodSecs timeoutSecs': DEFAULT,
      'shutdownTimeoutMillisForSignaledShutdown fassertOnLockTimeoutForStepUpDown': DEFAULT,
    },
    reconfiguration: { 'allowMultipleArbiters force': OFF },
  },
  // The answers are about one replica set, so the settings of sharding change none.
  harmless: `net.* security.* systemLog.* processManagement.* operationProfiling.* sharding.* storage.wiredTiger.*
    storage.directoryPerDB storage.journal.commitIntervalMs storage.syncPeriodSecs replication.replSet* *oplogSize* _id
    term version replicaSetId replSet replSetName replicaSet replicaSetName replicaSetKey tags* horizons* members.#._id
    members.#.tags* members.#.horizons* getLastErrorDefaults.wtimeout *wtimeout* initdb* AbortExpired* allowDirect*
    allowDiskUse* allowDocuments* analyzeShardKey* autoMerger* automaticCE* aws* balancer* batch* bgSync* bind_ip*
    bson* bulkWrite* bypassRank* cachePressure* capMemory* catalogCache* changeCollection* chunk* clientCursor*
    clusterIp* clusterServerParameter* collection* config configExpand configsvr connPool* coordinateCommit* cpu
    createRollbackDataFiles cursorTimeoutMillis dbCheck* dbpath defaultClient* defaultConfigCommand* defaultSlow*
    defaultStartupFCV delinquent* diagnostic* directConnectionChecks* directoryperdb disable*Logging
    disableLogicalSession* disableReplicationUsageOfPriorityPort disableResumable* disableSplitHorizon*
    disableTransition* disabledSecure* enable*Log enable*LogLines enableAccessToUserRoles enableAutoCompaction
    enableComputeMode enableDirectShard* enableExternalScripting enableFinerGrained* enableSearchMeta enableSharded*
    enableTestCommands enableTimeoutOfInactive* enforceUserCluster* executionControl* expiredChangeStream* featureFlag*
    *initialSync* filePermissions find*OnConfig* fork globalConnPool* grpc* help honorSystemUmask index* ingress*
    internal* ipv6 javascript* js* joinIngress* journalCommitInterval KeysRotation* KillSessions* listenBacklog
    loadExtensions loadRoutingTable* localLogicalSession* localThresholdMs lockCodeSegments* log*
    maxAcceptableLogicalClock* maxBSON* maxCatchUpPercentage* maxConcurrentMulti* maxConns maxDbCheck* maxIncoming*
    maxIndexBuild* maxIterators* maxLogSize* maxNumActive* maxNumStale* maxNumberOf* maxOplogTruncation* maxRounds*
    maxSessions maxShard* maxSizeOf* maxTimeMs* maxTransactionLock* maxValidate* messageSize* metadataRefresh* migrat*
    minAllocation* minNumChunks* minOplogTruncation* minSnapshotHistory* *WriteConflict* mirrorReads* mongos* mongot*
    mrEnable* multiUpdate* multitenancy* networkMessage* newShard* noauth noscripting notablescan nounixsocket ocsp*
    openTelemetry* openssl* operationMemory* oplogApplication* oplogBatch* oplogFetcher* oplogSampling*
    oplogTruncation* orphan* overdue* overload* *timeseries* *PeriodicNoop* persistedChunk* pessimistic* pidfilepath
    pinTask* preImages* primaryDrivenIndex* procFile* processUmask profile* proxy* queryAnalysis* quiet ramLog*
    *rangeDelet* redact* *resharding* replBatch* replWriter* reportOp* resumableIndex* rewriteStateChange* rollback*
    routingTable* sampling* sasl* scram* scripting* search* sessionMaxBatchSize sessionWriteConcern* sharding*
    shardRetry* shardedIndex* shardsvr allowRolesFromX509Certificates taskExecutor* skipApplyingDbCheck*
    skipOplogSampling skipSharding* skipShell* slow* spill* storageEngineConcurren* storageEngine*QueueDepth
    storageGlobalParams.* syncdelay sysinfo takeUnstableCheckpoint* tcmalloc* tcpFastOpen* temporarilyUnavailable*
    terminateSecondaryReads* testingDiagnostics* throughputProbing* timeStampFormat timeZoneInfo traceExceptions
    transactionLifetime* transactionSize* transactionTooLarge* TransactionRecord* ttl* unixSocketPrefix
    unsupportedDangerousTesting* upsertMax* useGrpc* useReadOnce* useSlowCollection* userCache* validate*Name verbose
    waitForSecondaryBeforeNoop* warmMin* wiredTiger* zstd* zlib* ALPNProtocols SNICallback skipPingOnConnect
    allowPartialTrustChain appName autoEncryption autoSelectFamily* ca checkKeys checkServerIdentity ciphers
    compressors connectionType crl dbName driverInfo ecdhCurve enableOverloadRetargeting enableTrace
    enableUtf8Validation family fieldsAsRaw forceServerObjectId fsync hints ignoreUndefined keepAliveInitialDelay key
    lookup maxAdaptiveRetries maxConnecting maxIdleTimeMS minDHSize monitorCommands noDelay passphrase pfx pkFactory
    promote* pskCallback raw rejectUnauthorized requestOCSP retryReads retryWrites runtimeAdapters secureContext
    secureProtocol serializeFunctions serverApi servername srv* useBigInt64 waitQueueTimeoutMS useStatefulSet
    replicaSetHostnames enableIPv6 disableSystemLog disableJavascript replicaSetConfigurationSettings.enabled
    hidden.replicaCount`,
  defaults,
  sections: 'setParameter mongo',
  expand: (name, value) => {
    const [, parameter, setting = ''] = /^(\w+)=(.*)/.exec(name.endsWith('setParameter') ? value : '') ?? [];
    return parameter === undefined ? undefined : { [parameter]: setting };
  },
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

/**
 * A product's replication model: which members vote, which acknowledge a write, and how its settings affect that.
 * Names, defaults and limits follow the product's documentation.
 */

import type { Condition, GroupMember, ReplicaGroup } from '../../engines/audit/cluster.ts';
import type { AssumedSetting, LikelyValue } from '../../engines/audit/status/status-format.ts';
import type { PartialReplicationConfig } from '../../engines/consistency/guarantees/replication-config.ts';
import type { Setting, SettingValue, SettingValues } from '../../engines/protocols/settings.ts';
import type { Fact } from '../../kernel/fact.ts';
import type { Requirement } from '../../kernel/verdict.ts';
import type { ConsistencyRule } from './consistency-rule.ts';
import type { LayoutRule } from './layout.ts';

/** The release in the name of a product, and the fork that has it. */
export interface NamedRelease {
  readonly release?: string;
  readonly fork?: string;
}

/** A cluster member, described by the caller or read from status output. */
export interface Member extends GroupMember {
  readonly name: string;
  readonly site: string | undefined;
  /** The region that contains the site. */
  readonly region?: string | undefined;
  /** False for members that were generated from a count, whose order means nothing. */
  readonly isListed?: boolean;
  /** The leader of a Patroni standby cluster, which replicates from another cluster. */
  readonly isStandbyLeader?: boolean;
  /** A server with data that also runs a member of the failover service, such as a Sentinel. */
  readonly runsService?: boolean;
  /** A Kafka controller. */
  readonly isController?: boolean;
  /** The name of the member that this one replicates, where a cluster has several leaders. */
  readonly replicaOf?: string;
}

/** The member properties that a role sets. */
export type RoleTraits = Partial<
  Pick<
    Member,
    | 'votes'
    | 'holdsData'
    | 'isLeader'
    | 'isStandbyLeader'
    | 'isSynchronous'
    | 'canLead'
    | 'isController'
    | 'runsService'
  >
>;

export interface ProductRules {
  /** If placement is assumed, the group that holds the users' data comes first. */
  readonly groups: readonly ReplicaGroup[];
  /** The group that the quorum sizes describe, if the product's users mean an election and not the data replicas. */
  readonly quorumGroup?: ReplicaGroup;
  /**
   * The quorums that the clients of each site use, if they depend on the site. `groups` must cover all of these sites.
   * Sizes and intersection describe the site whose quorums overlap least.
   */
  readonly siteGroups?: readonly ReplicaGroup[];
  /** The votes that an election needs, if some voters are not among the members. */
  readonly quorumSize?: number;
  /**
   * Fails if an acknowledged write can be only on the lost nodes, for a product that stops waiting for replicas that
   * lag. The groups assume that such replicas are listed as behind; `no_write_loss` does not.
   */
  readonly guaranteedCopies?: Condition | undefined;
  /** A clause about the failover, without which a write is lost although a copy of it survives. */
  readonly keepsWritesIf?: string | undefined;
  /** For a product that can acknowledge a write before it is on disk. Only `no_write_loss` requires this. */
  readonly flushesWrites?: Requirement;
  /** A sentence that explains a loss of writes that the settings seem to rule out. */
  readonly losesWritesBecause?: string | undefined;
  /** Leaders that must restart after all other nodes, because restarts move the roles that the groups rely on. */
  readonly restartsLast?: readonly number[];
  /** A one-line explanation of the quorums. */
  readonly formula: string;
  /** The layout in the product's terms, if the nodes are not one voting group, e.g. "3 replicas per range". */
  readonly layout?: string;
  /** The assumptions that decide the answer, as clauses after "Assumed:". An empty one is skipped. */
  readonly scope?: readonly string[];
  /** True if the conditions cover every possible placement or role, so that a failed one means "can stop". */
  readonly isWorstCase?: boolean;
  /**
   * True if clients use a leader that has every acknowledged write and is elected outside these quorums. If so, read
   * and write quorums need not intersect.
   */
  readonly isLed?: boolean;
  /** True if the settings let two leaders be elected at once. */
  readonly allowsSplitBrain?: boolean;
  /** Conditions under which the product behaves as the groups say. An unmet one rules out the verdict `holds`. */
  readonly requires?: readonly Requirement[];
  /** Consequences of these members and settings, most severe first. A statement that always applies belongs in `facts`. */
  readonly remarks?: readonly string[];
  /** A sentence that explains or qualifies the outage, given the states of the members. */
  readonly outageNote?: string | undefined;
  /** Limits the outcome of an outage to part of the data or clients, e.g. "for clients at dc1". */
  readonly extent?: string | undefined;
  /** True if a remaining member still serves reads after consistent reads have stopped. */
  readonly servesStaleReads?: true;
  /** A clause about the loss of a site, if the effect depends on where the client is. */
  readonly siteLoss?: string | undefined;
  /** Settings to try instead of moving voters between sites. `effect` is a clause with their gain and their cost. */
  readonly siteRemedy?: { readonly settings: SettingValues; readonly effect: string } | undefined;
  readonly assumes?: readonly string[];
  /** If the caller omitted one of these, `holds` needs both of its values to pass. */
  readonly openSettings?: readonly OpenSetting[];
}

export interface OpenSetting extends AssumedSetting {
  /** True if only the default of an older release has the other value. */
  readonly isSetByRelease?: true;
  /** True if nodes that name their racks have the assumed value. */
  readonly isSetByRacks?: true;
}

/** The simulator protocol that models the product. */
export interface SimulationModel {
  readonly protocol: string;
  readonly settings: Readonly<Record<string, SettingValue>>;
  /** How the model differs from the product. */
  readonly differs?: string;
  /** A sentence about behavior under these settings that the model lacks, so that a clean run proves nothing. */
  readonly unmodeled?: string;
  /** Like `unmodeled`, but only for a clean shutdown. `simulated` has the settings of the protocol. */
  readonly undecidedShutdown?: (simulated: SettingValues) => string | undefined;
  /** The votes that a failover needs, if each node also runs a voter and the model has an ideal coordinator. */
  readonly failoverVotes?: { readonly needed: number; readonly voters: string };
  /** The replicas of one partition, if the product places each partition on some of its nodes. */
  readonly partition?: { readonly replicas: number; readonly isSpread: boolean };
  /** The deployment differs from the one in the calibration table. */
  readonly isUncalibrated?: boolean;
  /** The first release that enables pre-vote by default. */
  readonly preVoteSince?: string;
  /** Product settings that only the simulation reads. */
  readonly options?: readonly Setting[];
  /**
   * The protocol settings that reproduce the product's timers and failover logic. `values` has the product's timeouts
   * and `options`, in its own units.
   */
  readonly mechanisms?: (values: SettingValues) => SettingValues;
}

/** Common settings that a caller may have omitted. The summary gives their outcome too, if it differs. */
export interface Alternative {
  readonly settings: SettingValues;
  /** True if the default is only a guess about the deployment, so that a different outcome rules out a verdict. */
  readonly isAsLikely?: true;
  /** True if the settings spread the replicas over the sites. A remedy tries them before more replicas. */
  readonly isPlacement?: true;
  /** A clause that the outcome with these settings depends on. */
  readonly proviso?: string;
}

/** A setting whose default in the model is a common choice, and not what every deployment gets by omitting it. */
export interface AssumedDefault {
  readonly name: string;
  /** Other settings that also determine the value. */
  readonly impliedBy?: readonly string[];
  /** True if the release determines the value. */
  readonly isSetByRelease?: true;
  /** The values that the deployment may have. The first is the model's. A verdict needs the same result for all. */
  readonly values?: (dataNodes: number, settings: SettingValues, release?: string) => readonly LikelyValue[];
  /** A request with other settings gets this value, because it describes a real deployment and not a typical one. */
  readonly productDefault?: SettingValue;
}

/** The settings that a release removed or added. An entry is part of a name, or `name=value` for one value. */
export interface ReleaseChange {
  readonly release: string;
  /** A URL. */
  readonly source: string;
  readonly removes?: readonly string[];
  /** Settings that describe the deployment of a caller who still gives a removed one. */
  readonly leaves?: SettingValues;
  /** A role of a node, or a word in the product's name. */
  readonly removesComponent?: string;
  readonly adds?: readonly string[];
}

/** Defaults that differ before a release. */
export interface OlderDefaults {
  readonly before: string;
  readonly settings: SettingValues;
  /** The old and the new name of a setting that this release renamed. */
  readonly renamed?: readonly [old: string, current: string];
}

export interface Replication {
  /** Maximum number of voting members. */
  readonly votersMax?: number;
  /** The product's term for members that vote without holding data; absent if it has none. */
  readonly witness?: string;
  readonly settings: readonly Setting[];
  /** Other names and values that the product uses, each with a translation to `settings`. */
  readonly spellings?: Readonly<Record<string, (value: string) => SettingValues>>;
  /** Defaults that depend on the given settings, which have their declared names. */
  readonly impliedDefaults?: (given: SettingValues) => Readonly<Record<string, string>>;
  /** Rewrites settings whose names are not fixed, such as a replication factor per data center. */
  readonly normalizeSettings?: (settings: SettingValues) => SettingValues;
  /** Settings for a cluster that survives a failure. Advice names those that change the computed outcome. */
  readonly recommended?: SettingValues;
  readonly alternatives?: readonly Alternative[];
  readonly assumedDefaults?: readonly AssumedDefault[];
  /** Settings with an effect on availability that `rules` omits. A value other than the default withholds `holds` for an outage. */
  readonly unmodeledEffects?: readonly string[];
  /** Settings that a word in the product's name implies, as in `Vault with Consul`. */
  readonly impliedByName?: Readonly<Record<string, SettingValues>>;
  /** The ids of the products that the name means if a setting of theirs is given. */
  readonly mayMean?: readonly string[];
  /** The product that a substitute name means for partitioned data, and its smallest cluster. */
  readonly partitionedAs?: { readonly id: string; readonly nodesMin: number };
  /** They apply in this order, each to the result of those before it. */
  readonly layoutRules?: readonly LayoutRule[];
  /** The settings that only those rules read. */
  readonly layoutSettings?: readonly string[];
  /** A process without data that a node count leaves out, and that `down` can name by its role. */
  readonly separateService?: SeparateService;
  /** True if no election moves the roles, so that a name such as `s1` is a standby and not the first server. */
  readonly hasFixedLeader?: true;
  /** True if other products use it as their coordinator. */
  readonly isCoordinator?: true;
  /** They reduce the product's settings to the arguments of a question about consistency. */
  readonly consistencyRules?: readonly ConsistencyRule[];
  /** The setting that takes the number of replicas that a write waits for. */
  readonly writeQuorumSetting?: string;
  /** For a name such as `MongoDB 4.4`. */
  readonly olderDefaults?: OlderDefaults;
  readonly releases?: readonly ReleaseChange[];
  /** Other names that the product's own release number may follow. */
  readonly releaseNames?: readonly string[];
  /** The steps before the restart of a leader, if a restart in place can lose writes. */
  readonly switchover?: (named: NamedRelease) => string;
  /** The titles of forks that continue the product's release numbers. */
  readonly continuingForks?: readonly string[];
  /** The release at which each fork began. A fork numbers its own releases differently. */
  readonly forks?: Readonly<Record<string, string>>;
  /** The values that advice may suggest for a setting, if it is free text or has equivalent options. */
  readonly suggestedValues?: Readonly<Record<string, readonly string[]>>;
  /** Roles that the product adds to the common ones in `roles.ts`, or that it defines differently. */
  readonly roles?: Readonly<Record<string, RoleTraits>>;
  /** Resolves a list of roles, for a product whose nodes have any combination of them. */
  readonly combineRoles?: (roles: readonly string[]) => RoleTraits | undefined;
  /** The catalog supplies `release` from the product's name. Without one, the rules are those of the newest. */
  readonly rules: (members: readonly Member[], settings: SettingValues, release?: string) => ProductRules;
  /** The consensus protocol of a product that has no simulation. */
  readonly protocol?: string;
  /** The client-visible consistency configuration; absent if the product's data is not modeled as registers. */
  readonly consistency?: (settings: SettingValues, replicas: number) => Omit<PartialReplicationConfig, 'replicas'>;
  /** The documented read behavior that `consistency` does not express. */
  readonly readBehavior?: Fact | ((settings: SettingValues) => Fact | undefined);
  /** True if no setting selects the read path: a client or proxy connects to the leader or to a follower. */
  readonly isRoutedByClient?: true;
  /** The product's term for a read path that only has the guarantees of the generic one. */
  readonly readPathNames?: Readonly<Partial<Record<NonNullable<PartialReplicationConfig['reads']>, string>>>;
  /** True if, by default, a follower consults the leader for each read. */
  readonly forwardsReads?: true;
  /** The number of replicas, including the leader, that the settings imply at least. */
  readonly minReplicas?: (settings: SettingValues) => number;
  /** Rewrites settings that exist only in the model as the product's own, for advice. */
  readonly nativeSettings?: (settings: SettingValues) => SettingValues;
  /** Replaces `readBehavior` if replicas serve the reads. */
  readonly replicaReads?: Fact;
  /** The settings that the product's users mean by the name of a replication mode. */
  readonly replicationModes?: Readonly<Partial<Record<PartialReplicationConfig['replication'], SettingValues>>>;
  /** The catalog supplies `release`, as for `rules`. */
  readonly simulation?: (settings: SettingValues, nodes: number, release?: string) => SimulationModel;
  /** Absent if majorities of the listed members do not decide a membership change. */
  readonly reconfiguration?: Reconfiguration;
  /** Present if the product removes or replaces failed voters. `rules` describes only simultaneous failures. */
  readonly voterRemoval?: VoterRemoval;
  /** The facts that `rules` implements, the decisive one first. */
  readonly facts: readonly Fact[];
}

export interface SeparateService {
  readonly role: string;
  /** The roles of the counted nodes. */
  readonly servers: readonly [leader: string, follower: string];
  readonly count: (settings: SettingValues, servers: number) => number;
  /** The layout as a noun phrase. */
  readonly describe: (servers: number, count: number) => string;
}

interface VoterRemoval {
  readonly fact: Fact;
  /** The product keeps at least this many voters. */
  readonly votersMin: number;
  /** A numeric setting that fixes the quorum unless it is 0. */
  readonly disabledBy?: string;
}

/** The reconfiguration rules of a product whose members form one majority quorum. */
export interface Reconfiguration {
  /** The flag without which the members can change only by a restart with another configuration. */
  readonly enabledBy?: string;
  /** True if one reconfiguration may change several voters. */
  readonly changesSeveral?: true;
  /** True if a new member votes only after it has caught up. */
  readonly catchesUpFirst?: true;
  /** If such a member stays a learner until an operator promotes it: the number of learners that may exist. */
  readonly learnersMax?: number;
  /** True if the product rejects the removal of its leader. */
  readonly keepsLeader?: true;
  /** True if the product rejects an addition while a voter is down. */
  readonly addsOnlyIfHealthy?: true;
  /** The first releases that accept such an addition if the running voters form a majority of the enlarged cluster. */
  readonly relaxedIn?: string;
}

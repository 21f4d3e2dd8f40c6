/** Causes of specific messages of hashicorp/raft, Consul, Nomad and Vault. */
import type { Explanation } from '../../../engines/logs/model/event.ts';
import { PREVENTS_STARTUP } from '../log-causes.ts';

export const NOT_A_VOTER: Explanation = {
  mode: 'membership_mistake',
  cause: 'did not start an election, because it is not a voter in its Raft configuration',
  remedy: "Check the Raft configuration on the leader for this server's id, address and voter status",
  isAmbiguous: true,
  resolvedBy: 'follows_leader',
};

export const CONFLICTING_ADDRESS: Explanation = {
  mode: 'membership_mistake',
  cause: 'saw one node name with two addresses',
  remedy: 'Check whether the node changed its address, or two agents have the same name',
  isAmbiguous: true,
};

export const CONFLICTING_ID: Explanation = {
  mode: 'membership_mistake',
  cause: 'saw two members with the same node id',
  remedy: 'Give each agent its own node id, and check for a cloned data directory or machine image',
};

export const TWO_BOOTSTRAPS: Explanation = {
  mode: 'unsafe_bootstrap',
  cause: 'found two servers in bootstrap mode, each of which can form its own cluster',
  remedy: 'Keep bootstrap mode on at most one server, and check which server has the authoritative data',
};

export const GOSSIP_KEY: Explanation = {
  mode: 'auth_failure',
  cause: 'could not decrypt gossip from another agent: their encryption keys or settings differ',
  remedy: 'Give every agent the same gossip key and encryption settings',
};

export const NO_LEADER: Explanation = {
  mode: 'quorum_loss',
  cause: 'had requests fail because no cluster leader was known',
  isAmbiguous: true,
};

export const UDP_PROBES: Explanation = {
  mode: 'network_partition',
  replaces: 'symptom',
  cause: 'reached an agent over TCP, but its UDP probes failed',
  remedy: 'Check that UDP is allowed in both directions on the gossip port',
  isAmbiguous: true,
};

export const NO_PEERS: Explanation = {
  mode: 'quorum_loss',
  cause: 'did not start an election, because it has no Raft peers: it has not bootstrapped or joined a cluster yet',
  remedy: 'Check that the expected number of servers is running, and that their join addresses are reachable',
  isAmbiguous: true,
  resolvedBy: 'leader_elected',
};

export const REJOIN_AGE: Explanation = {
  ...PREVENTS_STARTUP,
  mode: 'configuration_mistake',
  cause: 'refused to start, because its last recorded activity is older than server_rejoin_age_max',
  isAmbiguous: true,
  safetyCheck:
    'whether the other servers have a leader and the data, before you wipe the data directory as the message suggests. If this server has the only copy, raise server_rejoin_age_max',
};

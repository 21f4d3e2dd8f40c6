# One card per protocol: its guarantees, proof sketch, assumptions and behavior under failures. Symbols: n nodes, f tolerated failures, Q a quorum.
# `messageTerms` gives the number of messages between replicas per committed operation as quadratic·n² + linear·n + constant, excluding client
# messages.

- id: raft
  name: Raft
  problem: consensus
  faultModel: crash
  summary: >-
    Replicates a log from one elected leader per term; an entry is committed once a majority stores it in the leader's
    current term.
  nodesNeeded: 'n ≥ 2f + 1'
  quorum: { formula: '⌊n/2⌋ + 1', intersection: 'any two majorities share at least one node' }
  safetyProperties:
    - name: Election Safety
      statement: At most one leader is elected in a given term.
    - name: Leader Append-Only
      statement: A leader never overwrites or deletes entries of its log; it only appends.
    - name: Log Matching
      statement: If two logs hold an entry with the same index and term, they are identical up to that index.
    - name: Leader Completeness
      statement: An entry committed in some term is in the logs of the leaders of all higher terms.
    - name: State Machine Safety
      statement: If a server has applied an entry at an index, no other server applies a different entry at that index.
  proof:
    theorem: >-
      State Machine Safety: for all servers s, t and indices i, applied(s, i) = e and applied(t, i) = e′ imply e = e′.
    lemma: >-
      Quorum intersection: for majorities Q₁, Q₂ ⊆ N, |Q₁| + |Q₂| > |N|, hence Q₁ ∩ Q₂ ≠ ∅.
    argument:
      - >-
        Election Safety: votedFor is durable and set at most once per term, so two leaders of one term would need two
        majorities without a common voter, contradicting the lemma.
      - >-
        Log Matching, by induction on appends: AppendEntries is accepted only where (prevLogIndex, prevLogTerm) agrees,
        and a leader creates at most one entry for an (index, term).
      - >-
        Leader Completeness: let e be committed in term T, so a majority Q_e stores it, and let U > T be the smallest
        term whose leader L_U lacks e. L_U won votes from a majority Q_U; take v ∈ Q_e ∩ Q_U. v stored e before it
        voted, and granted its vote only because L_U's log was at least as up to date as its own. If their last terms
        are equal, L_U's log is at least as long as v's and by Log Matching holds e. If L_U's last term is larger, the
        leader of that term, which held e by the choice of U, created L_U's prefix, which therefore holds e. Both
        contradict the assumption.
      - >-
        State Machine Safety: the lowest term in which any server applies index i commits e; by Leader Completeness
        every later leader has e at i, so by Log Matching every server applies e there.
    restriction: >-
      A leader commits an entry by counting replicas only if the entry is from its own term; entries of earlier terms are committed
      indirectly (otherwise the scenario in figure 8 of the paper loses a committed entry).
    sources:
      - { reference: ongaro2014, section: '§5.4.3, figures 3 and 8' }
      - { reference: ongaro2014dissertation, section: '§3.6, appendix B' }
  liveness:
    - A majority of the nodes are up and can communicate.
    - 'broadcast time ≪ election timeout ≪ mean time between failures (§5.6).'
    - Randomized election timeouts let one candidate win before another starts. Progress is only probabilistic, since no deterministic protocol guarantees a decision in a fully asynchronous system (FLP).
  behaviors:
    none_down:
      behavior: One leader replicates every entry; each commits after one round trip to the fastest majority.
      recovery: Nothing to recover.
    one_down:
      behavior: >-
        A failed follower costs nothing but redundancy. A failed leader stops writes until an election timeout passes
        and a new leader wins; committed entries survive.
      recovery: The node restarts, learns the term, and the leader brings its log up to date, by snapshot if it is far behind.
    f_down:
      behavior: The remaining nodes are exactly a majority, so reads and writes continue; one more failure stops them.
      recovery: Restart or replace the failed nodes one at a time, letting each catch up as a follower before the next.
    more_than_f_down:
      behavior: >-
        No majority remains, so no entry commits and no leader can be elected; writes and linearizable reads are
        rejected. Nothing committed is lost while a majority of the disks survives.
      recovery: >-
        Restart nodes until a majority is up. If a majority of the disks is lost, restore from a backup into a new
        cluster; entries committed after the backup may be lost.
    minority_partition:
      behavior: >-
        The minority side commits nothing. A leader caught there keeps its role until it sees a higher term or steps
        down for lack of a quorum, and its uncommitted entries are discarded later.
      recovery: When the partition heals, its nodes adopt the higher term and the leader overwrites their conflicting uncommitted suffix.
    majority_partition:
      behavior: The majority side keeps or elects a leader in a higher term and continues.
      recovery: When the partition heals, nothing is needed; PreVote keeps a rejoining node from forcing an election.
    clock_skew:
      behavior: >-
        Safety does not depend on clocks. Lease-based reads do: they are linearizable only while clock drift stays
        under the bound that the lease assumes.
      recovery: Serve linearizable reads through ReadIndex (a heartbeat round) instead of leases where drift is not bounded.
    message_reordering_and_duplication:
      behavior: >-
        Terms and the (prevLogIndex, prevLogTerm) check make both RPCs safe to repeat and to reorder. A client's
        retried command is applied twice unless the state machine deduplicates by client and serial number.
      recovery: None needed between replicas; keep client sessions in the state machine (dissertation §6.3).
    slow_leader:
      behavior: A leader that still sends timely heartbeats keeps its role, so it slows down every write.
      recovery: Transfer leadership (dissertation §3.10) and repair the node; alert on commit latency, not on liveness alone.
    crash_during_recovery:
      behavior: >-
        Term, vote and log are durable before any response is sent, so a node that crashes while it catches up resumes
        where it stopped.
      recovery: Restart it again; an incomplete snapshot is discarded and resent.
  timeouts:
    electionTimeoutMinMs: 150
    electionTimeoutMaxMs: 300
    heartbeatIntervalMs: 50
    sources:
      - { reference: ongaro2014, section: '§5.2 and §9.3: election timeouts of 150-300 ms' }
    note: >-
      For a LAN. The heartbeat is a third of the shortest election timeout, so that one lost heartbeat starts no
      election. On slower links scale all three: the election timeout should be at least ten times the round-trip time.
  performance:
    messageFormula: '2(n − 1)'
    messageTerms: { quadratic: 0, linear: 2, constant: -2 }
    roundTripsPerCommit: 1
    latency: One round trip from the leader to the fastest majority plus one durable write on each of its nodes; a client adds one round trip to the leader.
    throughput: Bounded by the leader, which sends every entry to n − 1 followers; batching and pipelining amortize messages and disk writes.
    availability: Reads and writes while a majority is up; failover takes an election timeout plus one or more vote rounds.
  implementations:
    - etcd
    - Consul
    - CockroachDB
    - TiKV
    - hashicorp/raft
  notFor:
    - Byzantine nodes
    - more than f failures
    - writes at every site without a round trip to a majority
  references: [ongaro2014, ongaro2014dissertation, howard2015, fischer1985]

- id: multi-paxos
  name: Multi-Paxos
  problem: consensus
  faultModel: crash
  summary: >-
    Chooses one value per log slot by ballots; a distinguished proposer that completed phase 1 once runs only phase 2 for
    each further slot.
  nodesNeeded: 'n ≥ 2f + 1'
  quorum: { formula: '⌊n/2⌋ + 1', intersection: 'every phase-1 quorum intersects every phase-2 quorum' }
  safetyProperties:
    - name: Validity
      statement: Only a value that has been proposed may be chosen.
    - name: Agreement
      statement: Only a single value is chosen in a slot.
    - name: Learning
      statement: A process never learns that a value has been chosen unless it has been.
  proof:
    theorem: 'Agreement: if v is chosen in ballot b and v′ in ballot b′, then v = v′.'
    lemma: 'Quorum intersection: every phase-1 quorum Q₁ and phase-2 quorum Q₂ satisfy Q₁ ∩ Q₂ ≠ ∅.'
    argument:
      - >-
        Claim (P2c): if v was chosen in ballot b, every proposal of a ballot b′ > b carries v. Induction over b′.
      - >-
        The proposer of b′ collected promises from a phase-1 quorum Q₁; the acceptors that accepted (b, v) contain a
        phase-2 quorum Q₂. Take a ∈ Q₁ ∩ Q₂.
      - >-
        a accepted (b, v) before it promised b′, since after that promise it rejects b < b′. So a reported an accepted
        ballot of at least b, and the highest ballot reported lies in [b, b′).
      - >-
        By induction every proposal of a ballot in [b, b′) carries v, and the proposer must take the value of the
        highest ballot reported: it proposes v.
    restriction: Promises and acceptances are persisted before the acceptor responds, and different proposers never share a ballot.
    sources:
      - { reference: lamport2001, section: '§2.2, invariants P2a-P2c' }
      - { reference: lamport1998, section: '§2 and appendix' }
      - { reference: howard2016, section: 'phase quorums need only intersect across phases' }
  liveness:
    - A majority of the acceptors is up and can reach one proposer.
    - Exactly one proposer is distinguished for long enough; dueling proposers can preempt each other forever (FLP), so leaders are elected with randomized backoff.
  behaviors:
    none_down:
      behavior: The distinguished proposer chooses a value with one accept round to the fastest majority.
      recovery: Nothing to recover.
    one_down:
      behavior: >-
        A failed acceptor only costs redundancy. When the proposer fails, another runs phase 1 with a higher ballot for
        all open slots, re-proposes what it finds, and fills gaps with no-ops.
      recovery: The node restarts with its durable promises and learns chosen slots from the others.
    f_down:
      behavior: Exactly a majority of the acceptors remains, so slots are still chosen; one more failure stops progress.
      recovery: Restart or replace acceptors one at a time, with their durable state.
    more_than_f_down:
      behavior: No phase-1 or phase-2 majority exists, so nothing new is chosen; chosen values remain chosen.
      recovery: Restart acceptors until a majority is up. An acceptor that lost its disk must not rejoin under its old identity.
    minority_partition:
      behavior: Proposers there collect no quorum and choose nothing.
      recovery: When the partition heals, they learn the chosen slots and abandon their lower ballots.
    majority_partition:
      behavior: A proposer there completes phase 1 with a higher ballot and continues.
      recovery: When the partition heals, nothing is needed; the others catch up by learning.
    clock_skew:
      behavior: Safety does not depend on clocks; only leader election and master leases do.
      recovery: Bound the drift that leases assume, or read through an accept round.
    message_reordering_and_duplication:
      behavior: Ballots order everything; late messages of lower ballots are rejected, and duplicates have no effect.
      recovery: None needed between replicas; deduplicate client commands by request id.
    slow_leader:
      behavior: Every slot waits for the slow proposer while its leadership lasts; another may take over with a higher ballot at any time without loss.
      recovery: Move the distinguished role to a healthy node and repair the slow one.
    crash_during_recovery:
      behavior: A new proposer that crashes in phase 1 leaves promises behind; the next one uses a higher ballot and sees every acceptance.
      recovery: Run another election; unfinished slots are re-proposed.
  timeouts:
    electionTimeoutMinMs: 150
    electionTimeoutMaxMs: 300
    heartbeatIntervalMs: 50
    sources:
      - { reference: ongaro2014, section: '§9.3; the Paxos papers leave leader election open' }
    note: The papers give no figures; these are those of Raft, whose failure detection is the same.
  performance:
    messageFormula: '2(n − 1)'
    messageTerms: { quadratic: 0, linear: 2, constant: -2 }
    roundTripsPerCommit: 1
    latency: One accept round trip to the fastest majority plus a durable write; a new leader adds one prepare round trip.
    throughput: Bounded by the distinguished proposer; slots are independent, so they may be chosen out of order and in parallel.
    availability: While a majority of acceptors and one proposer are up and connected.
  implementations:
    - Google Chubby
    - Google Spanner
    - OceanBase
    - Apache Cassandra lightweight transactions (single-decree Paxos)
  notFor:
    - Byzantine nodes
    - teams that need one fully specified protocol with membership changes and log compaction
  references: [lamport1998, lamport2001, howard2016, fischer1985]

- id: viewstamped-replication
  name: Viewstamped Replication
  problem: consensus
  faultModel: crash
  summary: >-
    A primary orders requests in a view; backups acknowledge, a view change moves to the next primary in round-robin
    order and carries over the most recent log of a majority.
  nodesNeeded: 'n ≥ 2f + 1'
  quorum: { formula: 'f + 1', intersection: 'any two quorums of f + 1 out of 2f + 1 share at least one replica' }
  safetyProperties:
    - name: Agreement on order
      statement: No two replicas commit different requests at the same op-number.
    - name: Survival across views
      statement: A request committed in some view is in the log of every later view at the same op-number.
  proof:
    theorem: 'If request r commits at op-number k in view v, then every view v′ > v starts with r at k.'
    lemma: 'Quorum intersection: |Q₁| + |Q₂| = 2(f + 1) > 2f + 1 = n.'
    argument:
      - r committed, so f + 1 replicas had r at k in their log of view v before any of them joined a later view.
      - >-
        The primary of the next view collected DOVIEWCHANGE messages from f + 1 replicas; by the lemma one sender p had
        r at k.
      - >-
        The new log is that of the message with the largest latest normal view, and among these the largest op-number.
        Logs of one normal view agree on their common prefix since one primary ordered them, so the chosen log holds r
        at k when its normal view is v.
      - When the chosen log's normal view lies between v and v′, it holds r at k by induction over the views.
    restriction: A recovering replica takes part in no view change until it has received its state from the primary of the current view.
    sources:
      - { reference: liskov2012, section: '§4 protocol, §8 correctness' }
      - { reference: oki1988, section: 'the original protocol' }
  liveness:
    - f + 1 replicas are up and can communicate.
    - Message delay is eventually bounded, and view-change timeouts grow beyond the bound.
  behaviors:
    none_down:
      behavior: The primary commits a request once f backups acknowledged PREPARE.
      recovery: Nothing to recover.
    one_down:
      behavior: A failed backup costs only redundancy; a failed primary stops requests until a view change completes.
      recovery: The replica recovers its state from the others with a nonce, without needing its disk, and rejoins.
    f_down:
      behavior: Exactly f + 1 replicas remain, so requests continue; one more failure stops them.
      recovery: Restart the failed replicas; each runs the recovery protocol before it acknowledges anything.
    more_than_f_down:
      behavior: No quorum remains; no request commits and no view change completes.
      recovery: >-
        Restart replicas until f + 1 are up with their state. If more than f lost their memory at once and kept nothing
        on disk, committed requests are lost.
    minority_partition:
      behavior: A primary there prepares but cannot commit; its backups start view changes that cannot complete.
      recovery: When the partition heals, it adopts the higher view and its uncommitted requests are discarded.
    majority_partition:
      behavior: The majority completes a view change, if the primary is on the other side, and continues.
      recovery: When the partition heals, the others transfer state.
    clock_skew:
      behavior: Safety does not depend on clocks; leases for reads at the primary do.
      recovery: Read through a PREPARE round where drift is not bounded.
    message_reordering_and_duplication:
      behavior: View-numbers and op-numbers discard stale messages; the client table answers repeated requests without executing them again.
      recovery: None needed.
    slow_leader:
      behavior: Requests are as slow as the primary until a backup's timeout starts a view change.
      recovery: Wait for the view change; lower the timeout if it starts too late.
    crash_during_recovery:
      behavior: The replica starts recovery again with a new nonce; responses to the old nonce are ignored.
      recovery: Restart it again.
  timeouts:
    electionTimeoutMinMs: 150
    electionTimeoutMaxMs: 300
    heartbeatIntervalMs: 50
    sources:
      - { reference: ongaro2014, section: '§9.3; the VR papers give no figures' }
    note: View-change timeouts correspond to Raft's election timeouts; the figures are Raft's, for a LAN.
  performance:
    messageFormula: '2(n − 1)'
    messageTerms: { quadratic: 0, linear: 2, constant: -2 }
    roundTripsPerCommit: 1
    latency: One round trip from the primary to the f fastest backups; no disk write is needed in the normal case if replicas fail independently.
    throughput: Bounded by the primary, which sends every request to n − 1 backups.
    availability: While f + 1 replicas are up; failover takes a view-change timeout and three message delays.
  implementations:
    - TigerBeetle
  notFor:
    - Byzantine nodes
    - correlated power loss when replicas keep nothing on disk
  references: [oki1988, liskov2012]

- id: pbft
  name: PBFT
  problem: consensus
  faultModel: byzantine
  summary: >-
    Orders requests among replicas of which f may be Byzantine: pre-prepare, prepare and commit among all replicas, and a view
    change with certificates when the primary is faulty.
  nodesNeeded: 'n ≥ 3f + 1'
  quorum: { formula: '⌈(n + f + 1)/2⌉, which is 2f + 1 at n = 3f + 1', intersection: 'any two quorums share at least f + 1 replicas, so at least one correct one' }
  safetyProperties:
    - name: Agreement within a view
      statement: Two correct replicas never prepare different requests for the same view and sequence number.
    - name: Agreement across views
      statement: A request committed by a correct replica keeps its sequence number in all later views.
    - name: Linearizability
      statement: The replicated service behaves as one that executes operations atomically, one at a time.
  proof:
    theorem: 'Correct replicas that commit requests m and m′ at sequence number s have m = m′.'
    lemma: >-
      Byzantine quorum intersection: |Q₁ ∩ Q₂| ≥ 2·⌈(n + f + 1)/2⌉ − n ≥ f + 1, so Q₁ ∩ Q₂ contains a correct replica.
    argument:
      - >-
        Within a view v: prepared(m, v, s) at a correct replica means that a quorum signed PREPARE or PRE-PREPARE for
        (v, s, digest of m). Were m′ ≠ m prepared too, a correct replica in both quorums would have signed two digests
        for (v, s), which it never does.
      - >-
        Across views: if m committed at s in v, a quorum Q_c prepared it. The NEW-VIEW of a later view rests on a quorum
        Q_v of VIEW-CHANGE messages; a correct replica in Q_c ∩ Q_v reports its prepared certificate for (m, s).
      - >-
        Certificates cannot be forged, and no conflicting one of a higher view exists, by the first step and induction
        over the views; hence the new view must propose m at s again.
    restriction: Signatures or authenticators cannot be forged, digests do not collide, and at most f replicas are faulty in the window of vulnerability.
    sources:
      - { reference: castro1999, section: '§4.2 normal case, §4.4 view changes, §4.5.1 safety' }
      - { reference: castro2002, section: 'full protocol and proof outline' }
      - { reference: lamport1982, section: 'no solution with n ≤ 3f for unsigned messages' }
  liveness:
    - At most f replicas are faulty, and a quorum of correct replicas can communicate.
    - Message delay does not grow faster than the view-change timeout indefinitely (§4.5.2); the timeout doubles with every unsuccessful view change.
  behaviors:
    none_down:
      behavior: The primary's request commits after pre-prepare, prepare and commit; the client waits for f + 1 equal replies.
      recovery: Nothing to recover.
    one_down:
      behavior: >-
        A silent or lying backup is outvoted. A silent or equivocating primary is detected by the clients' timeouts and
        replaced by a view change.
      recovery: Repair the replica, or recover it proactively; it fetches a checkpoint with a proof of 2f + 1 signatures.
    f_down:
      behavior: The correct replicas still hold a quorum, so requests continue whatever the f faulty ones do.
      recovery: Replace the faulty replicas and their keys before another fails.
    more_than_f_down:
      behavior: >-
        With fewer replicas up than a quorum the service stops. If more than f replicas lie, safety itself is lost: correct replicas may commit different requests, and the protocol cannot detect it.
      recovery: Stop the service, audit the logs and checkpoints of all replicas, and restart from a state that f + 1 known-correct replicas signed.
    minority_partition:
      behavior: A side without a quorum commits nothing; its view changes do not complete.
      recovery: When the partition heals, they fetch the latest stable checkpoint and join the current view.
    majority_partition:
      behavior: A side with a quorum of correct replicas continues, after a view change if the primary is on the other side; with fewer, neither side makes progress.
      recovery: When the partition heals, the others transfer state.
    clock_skew:
      behavior: Safety does not depend on clocks; skewed timeouts cause early or late view changes.
      recovery: Base timeouts on local intervals, never on other nodes' wall clocks.
    message_reordering_and_duplication:
      behavior: View and sequence numbers with watermarks discard stale and repeated messages; request timestamps give exactly-once execution.
      recovery: None needed.
    slow_leader:
      behavior: A malicious primary may delay each request to just under the timeout and slow the whole service down without being replaced.
      recovery: Bound the timeout by observed delays, rotate primaries, or use a protocol with performance guarantees.
    crash_during_recovery:
      behavior: A replica that crashes during state transfer starts again from the last stable checkpoint, which any f + 1 replicas prove.
      recovery: Restart it; it takes no part in quorums before its checkpoint is verified.
  timeouts:
    electionTimeoutMinMs: 150
    electionTimeoutMaxMs: 300
    sources:
      - { reference: castro1999, section: '§4.5.2: the timeout doubles with each view change; no figure is prescribed' }
    note: View-change timeout; the figures are a starting point for a LAN, similar to Raft's. There is no heartbeat; client requests arm the timer.
  performance:
    messageFormula: '2n(n − 1)'
    messageTerms: { quadratic: 2, linear: -2, constant: 0 }
    roundTripsPerCommit: 1.5
    latency: Three message delays among replicas (pre-prepare, prepare, commit) and authentication of every message; five delays for the client.
    throughput: Bounded by 2n(n − 1) messages per operation between replicas; batching amortizes them.
    availability: While a quorum of correct replicas is up and connected.
  implementations:
    - BFT-SMaRt
    - Hyperledger Fabric (SmartBFT orderer)
    - CometBFT (Tendermint consensus, descended from it)
  notFor:
    - crash faults only, where 2f + 1 nodes and a linear number of messages suffice
    - large n
  references: [castro1999, castro2002, lamport1982, dwork1988, malkhi1998]

- id: fab-paxos
  name: FaB Paxos
  problem: consensus
  faultModel: byzantine
  summary: >-
    Agreement in two message delays with up to f Byzantine nodes, as long as at most t nodes fail: the leader proposes, acceptors accept,
    and a learner that counts enough acceptances learns the value. Commit proofs and a view change based on a progress certificate handle
    the other cases.
  nodesNeeded: 'n ≥ 3f + 2t + 1'
  quorum: { formula: '⌈(n + 3f + 1)/2⌉ acceptances to learn on the fast path, ⌈(n + f + 1)/2⌉ for a commit proof, ⌈(n + f + 1)/2⌉ commit proofs to learn', intersection: 'a value learned on the fast path is in ⌈(n − f + 1)/2⌉ of any n − f reports; a value learned by commit proofs has its proof in at least one' }
  safetyProperties:
    - name: CS1
      statement: Only a value that has been proposed may be chosen.
    - name: CS2
      statement: Only a single value may be chosen.
    - name: CS3
      statement: Only a chosen value may be learned by a correct learner.
  proof:
    theorem: 'If v is chosen in view w, correct acceptors accept only v in every view after w.'
    lemma: >-
      If v was learned on the fast path, at least ⌈(n − f + 1)/2⌉ of any n − f reports come from correct acceptors that accepted v in w, and
      at most one value has that many. If v was learned by commit proofs, the reports include a correct acceptor that holds one.
    argument:
      - >-
        By induction over the views after w, correct acceptors have accepted only v since w. So their reports for views from w on name v,
        and so do all commit proofs for those views, since each contains a correct acceptance.
      - >-
        Fast path: v has enough reports from view w or later. A commit proof for another value must be from a view before w, since in w it
        would require a correct acceptor to accept both values. So the certificate vouches only for v.
      - >-
        Commit proofs: the certificate contains a proof for v from view w or later. Another value with enough reports has a correct report
        among them, from a view before w or from w, where the proof takes precedence. So the certificate vouches only for v.
    restriction: Signatures cannot be forged, at most f nodes are faulty, and an acceptor persists its state before it responds.
    sources:
      - { reference: martin2006, section: '§5.3 recovery and vouching, and the parameterized protocol' }
      - { reference: abraham2017, section: '§3: a progress certificate that vouches for no value' }
      - { reference: abraham2018, section: '§2 Thelma: the view change that compares views' }
  liveness:
    - At most f nodes are faulty, and the correct nodes can communicate.
    - Message delay does not grow faster than the view timeout indefinitely.
    - >-
      Every progress certificate vouches for some value. As published, one may vouch for none after an equivocating leader; comparing the views of
      commit proofs and reports fixes that.
  behaviors:
    none_down:
      behavior: A value is learned two message delays after it was proposed.
      recovery: Nothing to recover.
    one_down:
      behavior: >-
        Up to t silent acceptors add no latency; more add a third message delay for the commit proofs. A silent or equivocating leader is replaced after a timeout.
      recovery: Restart it with its disk; it pulls the outcome.
    f_down:
      behavior: Commit proofs still form and are learned, in three message delays.
      recovery: Replace the faulty nodes before another fails.
    more_than_f_down:
      behavior: With more than f silent nodes, nothing is decided. With more than f Byzantine nodes, correct nodes may learn different values.
      recovery: Stop, audit what each node has signed, and restart from a state that f + 1 known-correct nodes confirm.
    minority_partition:
      behavior: A side with fewer than n − f nodes may change views but decides nothing.
      recovery: When the partition heals, its nodes pull the outcome from f + 1 others, or join the view of the others.
    majority_partition:
      behavior: A side with n − f correct nodes decides, after a view change if the leader is on the other side.
      recovery: When the partition heals, the others pull the outcome.
    clock_skew:
      behavior: Safety does not depend on clocks; skewed timeouts cause early or late view changes.
      recovery: Base timeouts on local intervals.
    message_reordering_and_duplication:
      behavior: Views order all messages; votes are counted once for each node.
      recovery: None needed.
    slow_leader:
      behavior: A leader slower than the timeout is replaced; the next one is bound by the progress certificate.
      recovery: Timeouts double with each view until a leader has enough time.
    crash_during_recovery:
      behavior: An acceptor's acceptances, commit proofs and reports are on disk, as is a leader's proposal for its view.
      recovery: Restart it; it fetches the state that it missed.
  timeouts:
    electionTimeoutMinMs: 500
    electionTimeoutMaxMs: 1000
    sources:
      - { reference: martin2006, section: '§5.3: leaders are replaced when they are suspected; no figure is prescribed' }
    note: View timeout; the figures are a starting point. There is no heartbeat; client proposals arm the timer.
  performance:
    messageFormula: '2n² − n − 1'
    messageTerms: { quadratic: 2, linear: -1, constant: -1 }
    roundTripsPerCommit: 1
    latency: Two message delays among nodes while at most t fail, three while at most f do; four or five for the client.
    throughput: 'Bounded by 2n² − n − 1 messages per decision: n − 1 proposals, n(n − 1) acceptances and as many commit proofs.'
    availability: While n − f correct nodes are up and connected.
  implementations:
    - ByzzBench (Java, a research simulator)
  notFor:
    - deployments with only 3f + 1 nodes where three message delays are acceptable (use PBFT)
    - crash faults only
  references: [martin2006, abraham2017, abraham2018, castro1999, lamport2001]

- id: paxos
  name: Paxos (single decree)
  problem: consensus
  faultModel: crash
  summary: >-
    Chooses a single value permanently: a proposer collects promises from a majority, adopts the value of the highest
    ballot that they accepted, and has it accepted by a majority.
  nodesNeeded: 'n ≥ 2f + 1'
  quorum: { formula: '⌊n/2⌋ + 1', intersection: 'any two majorities share at least one acceptor' }
  safetyProperties:
    - name: Nontriviality
      statement: Only a value that has been proposed may be chosen.
    - name: Consistency
      statement: Only a single value is chosen.
    - name: Learning
      statement: A process never learns that a value has been chosen unless it has been.
  proof:
    theorem: 'Consistency: if (b, v) and (b′, v′) are chosen, then v = v′.'
    lemma: 'Quorum intersection: majorities Q₁, Q₂ ⊆ N have |Q₁| + |Q₂| > |N|, hence Q₁ ∩ Q₂ ≠ ∅.'
    argument:
      - 'Claim (P2b): if (b, v) is chosen, every proposal issued with a ballot b′ > b has the value v. Strong induction over b′.'
      - >-
        The proposer of b′ holds promises of a majority Q₁; a majority Q₂ accepted (b, v). Some a ∈ Q₁ ∩ Q₂ accepted
        (b, v) before it promised b′, since after that it rejects b < b′.
      - >-
        So the highest ballot reported by Q₁ lies in [b, b′), and by induction its value is v. The proposer must take it
        (P2c): it proposes v.
    restriction: Promises and acceptances are persisted before the acceptor responds, different proposers never share a ballot, and a proposer never issues two values in one ballot.
    sources:
      - { reference: lamport2001, section: '§2.2, P2a to P2c' }
      - { reference: lamport1998, section: '§2, the synod' }
  liveness:
    - A majority of the acceptors is up and can reach one proposer.
    - No other proposer preempts it; dueling proposers can livelock (FLP), so they use randomized backoff.
  behaviors:
    none_down:
      behavior: A lone proposer chooses its value in two round trips to the fastest majority.
      recovery: Nothing to recover.
    one_down:
      behavior: A failed acceptor only reduces redundancy. If the proposer fails between phases, another proposer with a higher ballot finds and completes any value that may have been chosen.
      recovery: The acceptor restarts with its durable promise and acceptance.
    f_down:
      behavior: Exactly a majority of the acceptors remains; a value can still be chosen and learned.
      recovery: Restart the failed acceptors with their disks.
    more_than_f_down:
      behavior: No majority responds, so nothing is chosen; a value chosen before stays chosen, but may not be learnable.
      recovery: Restart acceptors until a majority is up. An acceptor that lost its disk must not rejoin under its old identity.
    minority_partition:
      behavior: Proposers there get no majority of promises and choose nothing.
      recovery: When the partition heals, they learn the chosen value, or raise their ballot.
    majority_partition:
      behavior: A proposer there chooses a new value, or the value that may already be chosen.
      recovery: When the partition heals, the others learn it.
    clock_skew:
      behavior: Clocks only pace retries; agreement does not depend on them.
      recovery: Nothing to recover.
    message_reordering_and_duplication:
      behavior: Messages with lower ballots are rejected, and duplicates get the same response.
      recovery: None needed.
    slow_leader:
      behavior: There is no leader; a slow proposer is preempted by a faster one, which adopts its value if an acceptor reported it.
      recovery: None needed; increase the backoff if proposers keep preempting each other.
    crash_during_recovery:
      behavior: A proposer that crashes while it repeats phase 1 leaves promises behind, which only force the next proposer to use a higher ballot.
      recovery: Propose again with a higher ballot.
  timeouts:
    electionTimeoutMinMs: 150
    electionTimeoutMaxMs: 300
    sources:
      - { reference: ongaro2014, section: '§9.3; the Paxos papers give no figures' }
    note: A proposer retries with a higher ballot after a random time in this range. The figures are Raft's, for a LAN; there are no heartbeats.
  performance:
    messageFormula: '5(n − 1)'
    messageTerms: { quadratic: 0, linear: 5, constant: -5 }
    roundTripsPerCommit: 2
    latency: Prepare and accept, two round trips to the fastest majority, each with a durable write on its acceptors; learners are notified half a round trip later.
    throughput: One value per instance; for a sequence of values, Multi-Paxos saves phase 1.
    availability: While a majority of the acceptors and one proposer are up and connected.
  implementations:
    - Apache Cassandra lightweight transactions
    - Gryadka (CASPaxos)
  notFor:
    - a log of many commands, which Multi-Paxos or Raft replicate with one round trip each
    - Byzantine nodes
  references: [lamport1998, lamport2001, fischer1985]

- id: flexible-paxos
  name: Flexible Paxos
  problem: consensus
  faultModel: crash
  summary: >-
    Paxos in which only the quorums of different phases must intersect, so that the frequent phase 2 may use fewer nodes than
    a majority and the rare phase 1 uses more.
  nodesNeeded: 'n ≥ 2f + 1 to elect and commit with f failures; n ≥ q₂ + f to only keep committing'
  quorum: { formula: 'q₁ + q₂ > n', intersection: 'every phase-1 quorum intersects every phase-2 quorum; two phase-2 quorums need not intersect' }
  safetyProperties:
    - name: Validity
      statement: Only a value that has been proposed may be chosen.
    - name: Agreement
      statement: Only a single value is chosen in a slot.
  proof:
    theorem: 'Agreement: if v is chosen in ballot b and v′ in ballot b′, then v = v′.'
    lemma: 'Q₁ ∩ Q₂ ≠ ∅ for every phase-1 quorum Q₁ and phase-2 quorum Q₂; with sizes, q₁ + q₂ > n.'
    argument:
      - Two values chosen in one ballot are the same, since a ballot has one proposer and it proposes one value.
      - >-
        For b < b′ the proposer of b′ has promises from a Q₁, and the acceptances of (b, v) contain a Q₂. By the lemma
        some acceptor accepted (b, v) before it promised b′, and reported it or a higher ballot below b′.
      - By induction over the ballots every proposal from b on has the value v, so the proposer of b′ proposes v.
      - The argument never requires two phase-1 quorums, or two phase-2 quorums, to share a node.
    restriction: All proposers use the same quorum system; changing q₁ or q₂ is a reconfiguration.
    sources:
      - { reference: howard2016, section: 'quorum intersection of phases, with the proof' }
      - { reference: lamport2001, section: '§2.2' }
  liveness:
    - A phase-2 quorum is up to commit under an established leader, and a phase-1 quorum is up to elect one.
    - One proposer is distinguished for long enough.
  behaviors:
    none_down:
      behavior: The leader commits once q₂ nodes, including itself, have accepted.
      recovery: Nothing to recover.
    one_down:
      behavior: A failed follower only reduces redundancy while q₂ nodes remain. A new leader needs q₁ promises, so with q₁ = n a single failed node prevents an election.
      recovery: Restart the node with its durable state.
    f_down:
      behavior: With n − f ≥ max(q₁, q₂) both phases continue; with n − f between q₂ and q₁ the current leader commits, but no new leader can be elected.
      recovery: Restart nodes before the leader fails too.
    more_than_f_down:
      behavior: With fewer than q₂ nodes nothing commits; with fewer than q₁ no leader is elected. Chosen values stay chosen.
      recovery: Restart nodes until q₁ are up. Losing the disks of q₂ nodes can lose a chosen value, and q₂ is smaller than a majority.
    minority_partition:
      behavior: A leader with q₂ nodes on its side continues; the other side cannot collect q₁ promises, so no second leader is elected.
      recovery: When the partition heals, the others learn the chosen slots.
    majority_partition:
      behavior: The majority side elects a leader only if it has q₁ nodes. With fewer, it must wait.
      recovery: When the partition heals, the leader with the higher ballot continues.
    clock_skew:
      behavior: Safety does not depend on clocks; only election and leases do.
      recovery: Bound the drift that leases assume.
    message_reordering_and_duplication:
      behavior: Ballots order everything, as in Paxos.
      recovery: None needed between replicas.
    slow_leader:
      behavior: Every slot waits for the leader; a small q₂ avoids slow followers, but not a slow leader.
      recovery: Transfer leadership, which requires responses from q₁ nodes.
    crash_during_recovery:
      behavior: Promises left by a candidate that crashed force the next candidate to use a higher ballot; nothing accepted is lost.
      recovery: Run another election with a higher ballot.
  timeouts:
    electionTimeoutMinMs: 150
    electionTimeoutMaxMs: 300
    heartbeatIntervalMs: 50
    sources:
      - { reference: ongaro2014, section: '§9.3; the Flexible Paxos paper gives no figures' }
    note: As for Multi-Paxos, the figures are Raft's, for a LAN. With a large q₁ elections are expensive, so err on the long side.
  performance:
    messageFormula: '2(n − 1), or 2(q₂ − 1) when only one phase-2 quorum is contacted'
    messageTerms: { quadratic: 0, linear: 2, constant: -2 }
    roundTripsPerCommit: 1
    latency: One accept round trip to the (q₂ − 1)-th nearest follower, whereas majorities wait for the ⌊n/2⌋-th.
    throughput: Bounded by the leader, which with a small q₂ may contact fewer nodes.
    availability: Writes under a leader tolerate n − q₂ failures, elections n − q₁.
  implementations:
    - WPaxos
    - LogDevice
  notFor:
    - clusters whose leader fails often
    - deployments where the disks of q₂ nodes may be lost together
  references: [howard2016, lamport2001, ailijiang2020]

- id: zab
  name: Zab
  problem: consensus
  faultModel: crash
  summary: >-
    Atomic broadcast of a primary's state changes: a leader of an epoch proposes, followers acknowledge in order, and a
    new leader first synchronizes a quorum with the most recent history.
  nodesNeeded: 'n ≥ 2f + 1'
  quorum: { formula: '⌊n/2⌋ + 1', intersection: 'any two majorities share at least one process' }
  safetyProperties:
    - name: Integrity
      statement: A process delivers only transactions that some primary broadcast.
    - name: Total order
      statement: If a process delivers t before t′, every process that delivers t′ delivers t before it.
    - name: Agreement
      statement: For any two processes, the delivered history of one is a prefix of the other's.
    - name: Local primary order
      statement: Transactions of one primary are delivered in the order in which it broadcast them.
    - name: Global primary order
      statement: A transaction of an earlier epoch is delivered before any of a later epoch.
    - name: Primary integrity
      statement: A primary broadcasts only after it has delivered every transaction of earlier epochs that is ever delivered.
  proof:
    theorem: 'Primary integrity and agreement: if transaction t of epoch e is committed, the initial history of every later epoch e′ > e contains t, at the same position.'
    lemma: 'Quorum intersection: majorities Q, Q′ of the ensemble share a process.'
    argument:
      - t was acknowledged by a quorum Q, each of which had it in its history before it took part in an epoch above e.
      - >-
        The leader of e′ heard from a quorum Q′ of followers that promised e′ in the discovery phase. A process in
        Q ∩ Q′ reported a history with t in it.
      - >-
        The leader takes the history with the highest epoch, and of these the highest zxid. If its epoch is e, it
        extends what the one leader of e proposed in order, so it contains t; if it is between e and e′, it does by
        induction over the epochs.
      - The leader proposes nothing until a quorum has adopted that history (synchronization), so t keeps its position.
    restriction: 'Channels between two processes are FIFO; the accepted epoch, the current epoch and the history are durable before they are acknowledged.'
    sources:
      - { reference: junqueira2011, section: '§III properties, §IV phases, §V analysis' }
  liveness:
    - A quorum is up and can reach one leader, and that leader stays long enough to synchronize it.
    - Message delay stays below the timeouts of followers and leader.
  behaviors:
    none_down:
      behavior: The leader commits a proposal once a quorum acknowledged it, and notifies all followers in zxid order.
      recovery: Nothing to recover.
    one_down:
      behavior: A failed follower costs only redundancy. After a failed leader the ensemble elects, discovers and synchronizes; until then nothing is broadcast.
      recovery: The process rejoins, and the leader sends the missing transactions, truncates the extra ones, or sends a snapshot.
    f_down:
      behavior: Exactly a quorum remains, so broadcast continues; one more failure stops it.
      recovery: Restart the failed servers one at a time.
    more_than_f_down:
      behavior: The leader loses its quorum and steps down; no leader is established, so writes stop. Delivered transactions remain.
      recovery: Restart servers until a quorum is up with its disks.
    minority_partition:
      behavior: A leader there loses its quorum after the sync limit and steps down; servers reject writes, and in ZooKeeper also reads unless read-only mode is on.
      recovery: When the partition heals, they follow the leader of the higher epoch, which truncates their uncommitted proposals.
    majority_partition:
      behavior: It elects a leader, synchronizes and continues in a higher epoch.
      recovery: When the partition heals, the others are synchronized.
    clock_skew:
      behavior: Order and agreement do not depend on clocks; sessions expire by the leader's ticks.
      recovery: Nothing to recover.
    message_reordering_and_duplication:
      behavior: Zab requires FIFO channels, which TCP provides; across connections, epochs and zxids identify stale messages.
      recovery: Reconnect, which triggers a new synchronization.
    slow_leader:
      behavior: All writes are as slow as the leader's disk and network; it keeps its role while its pings arrive in time.
      recovery: Restart it so that another server is elected, and give the transaction log a dedicated disk.
    crash_during_recovery:
      behavior: A leader that crashes in discovery or synchronization leaves an accepted epoch behind; the next has a higher one and finds the same history.
      recovery: The servers hold another election.
  timeouts:
    electionTimeoutMinMs: 10000
    electionTimeoutMaxMs: 20000
    heartbeatIntervalMs: 1000
    sources:
      - { reference: apache2022, section: 'tickTime, initLimit, syncLimit' }
    note: >-
      ZooKeeper's sample configuration: a follower may lag syncLimit = 5 ticks of 2 s, and has initLimit = 10 ticks to
      connect and synchronize. Both are limits, not a random range. The leader pings twice per tick.
  performance:
    messageFormula: '3(n − 1)'
    messageTerms: { quadratic: 0, linear: 3, constant: -3 }
    roundTripsPerCommit: 1
    latency: One round trip from the leader to the fastest majority plus a durable write there; followers deliver half a round trip later, on COMMIT.
    throughput: Bounded by the leader; many proposals are outstanding at once and keep their order.
    availability: While a quorum is up and synchronized; failover takes the detection, an election, and two phases of recovery.
  implementations:
    - Apache ZooKeeper
  notFor:
    - Byzantine nodes
    - linearizable reads at followers without a sync first
  references: [junqueira2011, apache2022]

- id: primary-backup
  name: Primary-backup replication
  problem: replication
  faultModel: crash
  summary: >-
    One primary executes operations and ships them to backups, synchronously, semi-synchronously or asynchronously; an
    external authority decides who is primary.
  nodesNeeded: 'n ≥ f + 1'
  quorum: { formula: 'n (synchronous), 2 (semi-synchronous with one acknowledgment), 1 (asynchronous)', intersection: 'the set that acknowledges a write must contain the next primary' }
  safetyProperties:
    - name: Single primary
      statement: At any time at most one server acts as primary.
    - name: No lost update
      statement: An acknowledged update is known to the next primary; holds for synchronous replication only.
  proof:
    theorem: With synchronous replication to all live backups and a single primary, every acknowledged update survives f failures of f + 1 servers.
    lemma: 'The acknowledging set A of every update and the set of possible successors S satisfy S ⊆ A.'
    argument:
      - An update is acknowledged only after every server in the current configuration stored it.
      - A successor is chosen from that configuration, so it stored every acknowledged update.
      - With asynchronous replication A = {primary}, the lemma fails, and updates within the replication lag are lost at failover.
    restriction: The authority that names the primary is itself fault-tolerant (consensus, or a lease with fencing).
    sources:
      - { reference: budhiraja1993, section: 'specification and lower bounds' }
  liveness:
    - The authority that names the primary can detect its failure and is itself available.
  behaviors:
    one_down:
      behavior: A failed primary stops writes until the authority promotes a backup; asynchronous mode loses the updates within the lag.
      recovery: Fence the old primary, promote the most advanced backup, rebuild the old one from it.
    minority_partition:
      behavior: A primary partitioned from the authority must stop when its lease ends; without a lease or fencing, two primaries accept writes.
      recovery: Fence one side, keep the other's history, and reconcile the writes that the fenced side acknowledged.
    clock_skew:
      behavior: Leases are safe only within the drift bound they assume.
      recovery: Add fencing tokens that storage checks, so that safety does not depend on clocks.
  performance:
    messageFormula: '2(n − 1)'
    latency: One round trip to the slowest backup (synchronous) or the fastest (semi-synchronous); none when asynchronous.
    throughput: Bounded by the primary.
    availability: While the primary is up; failover needs the authority.
  implementations:
    - PostgreSQL streaming replication with Patroni
    - MySQL semi-synchronous replication
    - Redis with Sentinel (asynchronous)
  notFor:
    - automatic failover without loss unless replication is synchronous and the primary is fenced
  references: [budhiraja1993, schneider1990]

- id: dynamo-quorums
  name: Dynamo-style quorums
  problem: replication
  faultModel: crash
  summary: >-
    Every key has N replicas; a write waits for W acknowledgments, a read for R responses, and versions reconcile
    conflicting writes afterward.
  nodesNeeded: 'N ≥ f + max(R, W)'
  quorum: { formula: 'R + W > N for overlapping reads and writes', intersection: 'read and write quorums share a replica when R + W > N and quorums are strict' }
  safetyProperties:
    - name: Eventual consistency
      statement: Replicas that received the same updates converge to the same value.
    - name: Read overlap
      statement: With R + W > N, strict quorums and no concurrent write, a read returns the latest completed write. This is not linearizability.
  proof:
    theorem: 'With strict quorums and R + W > N, every read quorum contains a replica that stored the latest completed write.'
    lemma: '|Q_R| + |Q_W| = R + W > N, hence Q_R ∩ Q_W ≠ ∅.'
    argument:
      - By the lemma some replica of the read quorum acknowledged the write, so its version is among the responses.
      - A partly completed write may be returned by one read and missed by the next, so reads are not linearizable without write-back.
      - Sloppy quorums with hinted handoff use other nodes, and the lemma no longer applies.
    restriction: Strict quorums, and versions that order the write after its predecessors.
    sources:
      - { reference: decandia2007, section: '§4.5 and §4.6' }
      - { reference: gifford1979, section: 'r + w > v' }
      - { reference: bailis2012, section: 'staleness of partial quorums' }
  liveness:
    - R (for reads) or W (for writes) replicas of the key respond.
  behaviors:
    none_down:
      behavior: Any node coordinates; a write succeeds after W acknowledgments and reaches the other replicas afterward.
      recovery: Nothing to recover.
    one_down:
      behavior: Reads and writes continue while R and W replicas respond; hints are stored for the failed replica.
      recovery: Hinted handoff and anti-entropy (Merkle trees) bring it up to date.
    f_down:
      behavior: The remaining replicas serve reads and writes, and hints are stored for the failed ones.
      recovery: Hints are delivered when the replicas return; anti-entropy repairs anything that the hints missed.
    more_than_f_down:
      behavior: A key can be written while W of its replicas are up, and read while R are.
      recovery: Restart nodes; replace one whose disk is lost only after a repair from the other replicas.
    minority_partition:
      behavior: Each side with W replicas of a key accepts writes to it, so the key can get siblings.
      recovery: When the partition heals, versions are exchanged; concurrent ones are merged by the application, a CRDT, or last-writer-wins with loss.
    majority_partition:
      behavior: This side does not see the other side's writes until the partition heals.
      recovery: When the partition heals, versions are exchanged, and concurrent ones merged.
    clock_skew:
      behavior: Vector clocks do not depend on time. Last-writer-wins would drop the write with the smaller timestamp, even if it came later.
      recovery: None needed with vector clocks.
    message_reordering_and_duplication:
      behavior: Versions carry their causal history, so a late or duplicate version is detected and has no effect.
      recovery: None needed.
    slow_leader:
      behavior: There is no leader; a slow node delays only the requests that it coordinates, because other replicas respond first.
      recovery: Send requests to the fastest coordinator.
    crash_during_recovery:
      behavior: Hints are kept until the owner acknowledges them, so a second crash only delays them.
      recovery: Restart it; handoff and anti-entropy begin again.
  performance:
    messageFormula: '2N for N replicas'
    latency: The W-th fastest acknowledgment for writes, the R-th fastest response for reads.
    throughput: Grows with the nodes beyond N, since every key has its own N replicas and no leader.
    availability: Writes while W replicas of the key are up; reads while R are.
  implementations:
    - Apache Cassandra
    - Riak
    - ScyllaDB
  notFor:
    - compare-and-set, uniqueness, or anything that needs linearizability
  references: [decandia2007, gifford1979, bailis2012]

- id: two-phase-commit
  name: Two-phase commit
  problem: transaction
  faultModel: crash
  summary: A coordinator asks all participants to prepare, and commits only if every one voted yes.
  nodesNeeded: 'all participants'
  quorum: { formula: 'n (unanimous)', intersection: 'every participant is in every decision' }
  safetyProperties:
    - name: Atomic commitment
      statement: No two participants decide differently, and commit is decided only if all voted yes.
  proof:
    theorem: No participant commits while another aborts.
    lemma: A participant that voted yes follows only the decision that the coordinator logged.
    argument:
      - The coordinator logs exactly one decision before it sends any; commit requires a yes from every participant.
      - A participant that voted no aborts unilaterally; the coordinator then cannot have decided commit.
      - A participant that voted yes waits for the logged decision, so all participants reach the same decision.
    restriction: Logs are durable. The protocol necessarily blocks while the coordinator is down after a yes vote.
    sources:
      - { reference: gray1978, section: 'two-phase commit' }
      - { reference: skeen1981, section: 'blocking of two-phase commit' }
  liveness:
    - The coordinator and all participants are up, or recover with their logs.
  behaviors:
    one_down:
      behavior: >-
        A participant down before its vote aborts the transaction. A coordinator down after the votes blocks every
        participant that voted yes, with its locks held.
      recovery: The coordinator restarts and finishes from its log; replicate that log with consensus so that it can restart elsewhere.
    minority_partition:
      behavior: Prepared participants partitioned from the coordinator stay in doubt and hold their locks.
      recovery: They request the decision when the partition heals; deciding manually before then may violate atomicity.
  performance:
    messageFormula: '4(n − 1)'
    latency: Two round trips to the slowest participant and two forced log writes on the critical path.
    throughput: Bounded by lock hold time, which is at least the two rounds.
    availability: While the coordinator and all participants are up; the product of their availabilities.
  implementations:
    - XA transaction managers
    - PostgreSQL PREPARE TRANSACTION
    - Google Spanner (over Paxos groups)
  notFor:
    - participants that may be unavailable for long
    - steps that cannot be prepared
  references: [gray1978, skeen1981]

- id: saga
  name: Saga
  problem: transaction
  faultModel: crash
  summary: A sequence of local transactions, each with a compensation that undoes it semantically when a later one fails.
  nodesNeeded: 'all participants, not at the same time'
  quorum: { formula: '1 at a time', intersection: 'none: there is no isolation between sagas' }
  safetyProperties:
    - name: Semantic atomicity
      statement: Either all steps complete, or every completed step is compensated. Isolation is not guaranteed.
  proof:
    theorem: 'A saga T₁ … T_n ends as T₁ … T_n or as T₁ … T_j C_j … C₁ for some j < n.'
    lemma: Every step and compensation is idempotent and its completion is logged durably.
    argument:
      - After any crash, the log records which steps completed; the saga resumes forward or backward from there.
      - Compensations are retried until they succeed, so the backward path ends.
    restriction: Compensations cannot fail permanently; steps that cannot be compensated come last.
    sources:
      - { reference: garciamolina1987, section: '§2 and §5' }
  liveness:
    - Every participant is up eventually, and every compensation succeeds eventually.
  behaviors:
    one_down:
      behavior: The saga waits and retries at the step of the failed participant; other sagas see the intermediate state.
      recovery: It resumes from its log, forward or by compensation.
  performance:
    messageFormula: '2n for n steps'
    latency: The sum of its steps.
    throughput: No lock is held across steps, so participants are not coupled.
    availability: Each step needs only its own participant.
  implementations:
    - Temporal
    - AWS Step Functions
    - Apache Camel Saga EIP
  notFor:
    - work whose intermediate states must not be visible
  references: [garciamolina1987]

- id: try-confirm-cancel
  name: Try-Confirm-Cancel
  problem: transaction
  faultModel: crash
  summary: Every participant first reserves, then confirms or cancels the reservation; a reservation expires automatically.
  nodesNeeded: 'all participants'
  quorum: { formula: 'n (every try succeeds)', intersection: 'every participant is in every decision' }
  safetyProperties:
    - name: Reservation isolation
      statement: A reserved resource is unavailable to others until the reservation is confirmed, is canceled, or expires.
  proof:
    theorem: All participants confirm or none does, provided that confirmation starts only after every try succeeded and ends before any reservation expires.
    lemma: Confirm and cancel are idempotent and always succeed within the reservation's lifetime.
    argument:
      - The decision is logged after all tries succeeded; confirm is retried until every participant acknowledged it.
      - If a reservation expires before its confirm arrives, the theorem does not hold; the outcome is then mixed and needs manual repair or compensation.
    restriction: Reservations outlive the longest retry of confirm.
    sources:
      - { reference: helland2007, section: 'tentative operations, confirmation and cancellation' }
  liveness:
    - Every participant responds within its reservation's lifetime.
  behaviors:
    one_down:
      behavior: A failed try cancels the others. A participant down at confirm is retried until its reservation expires.
      recovery: Extend reservations, or compensate those already confirmed.
  performance:
    messageFormula: '4n for n participants'
    latency: Two round trips to the slowest participant.
    throughput: Reservations hold resources, not locks.
    availability: While all participants are up, within the lifetime of a reservation.
  implementations:
    - Apache Seata (TCC mode)
    - ByteTCC
  notFor:
    - resources that cannot be reserved
  references: [helland2007]

- id: chain-replication
  name: Chain replication
  problem: replication
  faultModel: crash
  summary: >-
    Servers form a chain: updates enter at the head and are acknowledged by the tail, which also serves all reads; a master
    repairs the chain.
  nodesNeeded: 'n ≥ f + 1, and a master that is fault-tolerant itself'
  quorum: { formula: 'n for updates, 1 (the tail) for reads', intersection: 'every acknowledged update is on every server of the chain, including the tail' }
  safetyProperties:
    - name: Update propagation
      statement: 'For servers i before j in the chain, the history of j is a prefix of that of i: Hist_j ⪯ Hist_i.'
    - name: Linearizability
      statement: Reads and updates of one object take effect one at a time, in the order in which the tail handles them.
  proof:
    theorem: 'Every acknowledged update survives f failures of f + 1 servers, and reads see it.'
    lemma: 'Update Propagation Invariant: i ≤ j along the chain implies Hist_j ⪯ Hist_i.'
    argument:
      - The invariant holds initially, and is preserved when servers forward updates in the order received over FIFO channels.
      - 'When the head fails, its successor is head; when the tail fails, its predecessor is tail, whose history is longer or equal: only updates not yet acknowledged are added or lost.'
      - >-
        When a middle server fails, its predecessor first forwards Sent, the updates not yet acknowledged from the tail,
        which restores the invariant across the gap.
      - Only the tail responds, so its order is the linearization, and every update that it acknowledged is in all histories.
    restriction: Servers are fail-stop, so the master never declares a live server dead without stopping it; with unreliable detection, epochs must fence removed servers.
    sources:
      - { reference: vanrenesse2004, section: '§3 protocol, §3.2 coping with server failures' }
  liveness:
    - At least one server and the master are up, and failures are detected.
  behaviors:
    none_down:
      behavior: An update passes down the whole chain before it is acknowledged; a read contacts only the tail.
      recovery: Nothing to recover.
    one_down:
      behavior: Updates stop until the master removes the server from the chain; reads stop only if it was the tail.
      recovery: The master links its neighbors; a new server is added after the tail once it has copied the tail's history.
    f_down:
      behavior: One server remains, as both head and tail, and serves reads and updates without redundancy.
      recovery: Add servers at the tail, one at a time.
    more_than_f_down:
      behavior: No server remains; nothing is served.
      recovery: Restore the last server of the chain from its disk, never one that was removed earlier.
    minority_partition:
      behavior: Servers that the master cannot reach are removed. A tail partitioned from the master must stop serving reads, enforced by a lease or epoch, or reads become stale.
      recovery: Removed servers rejoin as new servers after the tail.
    slow_leader:
      behavior: One slow server anywhere slows every update; reads suffer only from a slow tail.
      recovery: Have the master remove it.
  performance:
    messageFormula: '2(n − 1): n − 1 down the chain, n − 1 acknowledgments up, off the critical path'
    latency: n + 1 message delays for an update, from the client through all servers and back; two for a read.
    throughput: Higher than with a primary that sends to all, since every server sends each update once; reads are bounded by the tail.
    availability: While one server and the master are up; a failure interrupts service for detection and repair.
  implementations:
    - HDFS write pipelines
    - Hibari
    - 3FS (CRAQ, with reads at every server)
  notFor:
    - wide-area links, whose delays add up along the chain
    - deployments without a master that can fence servers
  references: [vanrenesse2004, schneider1990]

- id: abd-register
  name: ABD register
  problem: replication
  faultModel: crash
  summary: >-
    An atomic register over majority quorums, without a leader or consensus: a write picks a tag above those of a majority and stores its
    value on a majority; a read writes back the value that it is about to return.
  nodesNeeded: 'n ≥ 2f + 1'
  quorum: { formula: '⌊n/2⌋ + 1', intersection: 'any two majorities share at least one replica' }
  safetyProperties:
    - name: Atomicity
      statement: Reads and writes are linearizable.
    - name: Tag order
      statement: If an operation completed before another began, the tag of the second is not lower, and higher if it is a write.
  proof:
    theorem: The register is linearizable in the order of tags, each read placed after the write whose tag it returns.
    lemma: 'Majorities intersect, and the tag at a replica never decreases.'
    argument:
      - An operation that completed left its tag, or a higher one, at a majority; a write by storing, a read by writing back.
      - The first phase of any later operation queries a majority, which by the lemma reports that tag or a higher one.
      - A read returns the highest reported; a write chooses a tag above it, made unique by the writer's id.
      - So tags respect real time, and without the write-back of reads two successive reads could return new, then old.
    restriction: Replicas keep tag and value durably, and each writer has a unique id.
    sources:
      - { reference: attiya1995, section: 'single-writer register over majorities' }
      - { reference: lynch1997, section: 'several writers and quorums' }
  liveness:
    - A majority of the replicas is up and reachable. Nothing else is required, so every operation is wait-free even without synchrony.
  behaviors:
    none_down:
      behavior: Every operation takes two round trips to the fastest majority; many reads find all tags equal and may skip the second.
      recovery: Nothing to recover.
    one_down:
      behavior: No failover is needed; operations wait for the others.
      recovery: The replica restarts with its disk and gets newer values by later writes or write-backs.
    f_down:
      behavior: Exactly a majority remains; reads and writes continue.
      recovery: Restart replicas with their disks; one with an empty disk must copy from a majority before it answers.
    more_than_f_down:
      behavior: Operations block, but none returns a wrong result. A write in progress may or may not take effect later.
      recovery: Restart replicas until a majority is up.
    minority_partition:
      behavior: Clients there cannot complete reads or writes.
      recovery: When the partition heals, they retry.
    majority_partition:
      behavior: Clients there are unaffected.
      recovery: Nothing to recover.
    clock_skew:
      behavior: Tags are counters and not clocks, so skew does not matter.
      recovery: Nothing to recover.
    message_reordering_and_duplication:
      behavior: A replica keeps the highest tag, so stale and repeated messages change nothing; responses carry their phase number.
      recovery: None needed.
  performance:
    messageFormula: '4n (two round trips to all n replicas)'
    latency: Two round trips to the fastest majority, for reads and writes alike.
    throughput: There is no leader bottleneck, but every operation loads at least a majority.
    availability: While a majority is up; no failover time.
  implementations:
    - Apache Cassandra with QUORUM reads, QUORUM writes and blocking read repair (up to last-writer-wins by clock)
    - Stateright's linearizable-register example
  notFor:
    - compare-and-set or any read-modify-write, which need consensus
  references: [attiya1995, lynch1997, herlihy1990]

- id: isr-log
  name: In-sync replica log (Kafka)
  problem: replication
  faultModel: crash
  summary: >-
    A leader's log is pulled by followers; a record is committed when all in-sync replicas have it, and a replica that
    lags leaves that set, which a controller backed by consensus maintains.
  nodesNeeded: 'n ≥ f + 1 replicas per partition, and a controller quorum; with min.insync.replicas = m, writes tolerate n − m failures'
  quorum: { formula: 'all of the in-sync set (ISR), at least min.insync.replicas with acks=all', intersection: 'the next leader is chosen from the ISR, so it has every committed record' }
  safetyProperties:
    - name: No committed record is lost
      statement: A record below the high watermark is in the log of every later leader elected from the ISR.
    - name: Log agreement
      statement: Two replicas agree on all records below the lower of their high watermarks.
  proof:
    theorem: 'A record committed by the leader of epoch e is at the same offset in the logs of all leaders of epochs above e.'
    lemma: 'commit set ⊇ ISR, and the next leader is in the ISR.'
    argument:
      - The high watermark passes a record only when every member of the ISR has fetched it, so each of them holds it.
      - The controller names a leader from the ISR it agreed on; that leader holds the record.
      - >-
        A follower truncates to where its log diverges from the leader's, found by leader epoch and end offset. Truncating
        to its own high watermark instead, which lags by a fetch, can lose or fork committed records.
      - The leader shrinks or expands the ISR only with the controller's approval, so no record is committed by a set unknown to the controller.
    restriction: Unclean leader election is off, min.insync.replicas ≥ 2 with acks=all, and requests of old leader epochs are fenced.
    sources:
      - { reference: wang2015, section: 'replication and the in-sync set' }
      - { reference: apache2017, section: 'truncation by leader epoch; scenarios 1 and 2' }
  liveness:
    - The controller is available, and the leader plus min.insync.replicas − 1 followers are up and keep pace.
  behaviors:
    none_down:
      behavior: Producers with acks=all wait until the slowest in-sync follower fetched the record.
      recovery: Nothing to recover.
    one_down:
      behavior: Writes wait until the failed follower is dropped from the ISR; a failed leader is replaced by another member of it.
      recovery: The replica truncates by leader epoch, fetches what it lacks and rejoins the ISR.
    f_down:
      behavior: With fewer than min.insync.replicas in sync, acks=all writes are rejected while reads continue.
      recovery: Restart brokers; the ISR grows again automatically.
    more_than_f_down:
      behavior: With all of the last ISR down the partition is offline; an unclean election would lose committed records.
      recovery: Bring back a member of the last ISR; use an unclean election only if its disk is gone, and record what was lost.
    minority_partition:
      behavior: A leader partitioned from the controller cannot shrink its ISR, so acks=all writes do not commit there; acks=1 writes are accepted and later truncated.
      recovery: When the partition heals, it learns of the higher epoch, truncates and follows.
    clock_skew:
      behavior: Replication orders by epoch and offset and not by time; only retention and timestamps of records are affected.
      recovery: Nothing to recover.
    slow_leader:
      behavior: All writes to its partitions are slow; it keeps its role while its controller session is alive.
      recovery: Move leadership to another in-sync replica.
    crash_during_recovery:
      behavior: With truncation to the high watermark, a follower that crashes after truncating and then becomes leader loses records; truncation by leader epoch prevents this.
      recovery: Restart it; it asks for the end offset of its last epoch again.
  performance:
    messageFormula: '2(n − 1) per fetch round, for a whole batch'
    latency: One round trip to the slowest in-sync follower, plus the wait for its next fetch.
    throughput: Bounded by the leader of the partition; batches and many partitions spread the load.
    availability: Writes while min.insync.replicas are in sync, reads while one of the ISR is; f + 1 replicas tolerate f failures, whereas majorities need 2f + 1.
  implementations:
    - Apache Kafka
  notFor:
    - durability with min.insync.replicas = 1
    - latency bounded by the fastest majority
  references: [wang2015, apache2017]

- id: crdt-gossip
  name: CRDTs with gossip
  problem: replication
  faultModel: crash
  summary: >-
    Every replica accepts updates immediately and gossips its state or delta to random peers; states form a
    join-semilattice, so merging in any order converges.
  nodesNeeded: 'n ≥ 1; n ≥ f + 1 replicas survive f failures once an update has spread'
  quorum: { formula: '1 (any replica)', intersection: 'none needed: merge replaces agreement' }
  safetyProperties:
    - name: Strong eventual consistency
      statement: Replicas that received the same set of updates are in equal states.
    - name: Monotonicity
      statement: A replica's state only grows in the order of the semilattice.
  proof:
    theorem: Replicas that delivered the same updates have equal states, whatever the order and number of merges.
    lemma: 'The merge ⊔ is commutative, associative and idempotent, and every update is an inflation: s ⊑ u(s).'
    argument:
      - By the lemma a state is the least upper bound of the updates merged into it; bounds do not depend on order or repetition.
      - Hence reordered, duplicated or lost messages cannot make states diverge permanently; loss only delays convergence.
      - Gossip of whole states, or of deltas with retransmission, brings every update to every connected replica with probability one.
    restriction: Replica ids are unique and never reused after a disk is lost; otherwise the counters and dots of two incarnations collide.
    sources:
      - { reference: shapiro2011, section: 'state-based objects and strong eventual consistency' }
      - { reference: demers1987, section: 'anti-entropy and rumor mongering' }
  liveness:
    - Every pair of replicas is connected infinitely often, directly or through others.
  behaviors:
    none_down:
      behavior: Updates are acknowledged immediately and spread to all in O(log n) rounds of gossip, in expectation.
      recovery: Nothing to recover.
    one_down:
      behavior: The others continue; updates that only the failed replica had are unavailable until it returns, and are lost if its disk is.
      recovery: It merges with any other replica; with an empty disk it takes a new id.
    f_down:
      behavior: Every remaining replica continues to serve reads and writes.
      recovery: They merge with any other replica when they are back.
    more_than_f_down:
      behavior: One replica is enough to continue; only updates that no remaining replica has seen are missing until their origin returns.
      recovery: They merge with any other replica when they are back.
    minority_partition:
      behavior: Both sides accept reads and writes and diverge.
      recovery: When the partition heals, the replicas merge; only the data type's own merge rule can discard updates.
    majority_partition:
      behavior: This side does not see the other side's updates until they merge.
      recovery: When the partition heals, they merge.
    clock_skew:
      behavior: Types based on counters or dots are unaffected; a last-writer-wins register loses the write from the slower clock.
      recovery: Use hybrid logical clocks, or a multi-value register.
    message_reordering_and_duplication:
      behavior: Harmless for states; deltas must be joined in causal order or carry their interval, and operation-based types need causal delivery exactly once.
      recovery: None needed.
    slow_leader:
      behavior: There is no leader; a slow replica lags behind and slows down only its own clients.
      recovery: None needed.
    crash_during_recovery:
      behavior: Merging is idempotent, so a replica that crashes while catching up resumes from its current state.
      recovery: Restart it; the next gossip round continues the repair.
  performance:
    messageFormula: 'fanout messages per replica per round'
    latency: None for the client; staleness is the time to spread, about log₂ n rounds.
    throughput: Grows with the replicas until merging every update saturates them; state grows with metadata and tombstones.
    availability: While one replica is up.
  implementations:
    - Riak data types
    - Redis Enterprise Active-Active
    - Akka Distributed Data
    - Automerge
  notFor:
    - invariants over several replicas such as uniqueness or a balance that must not go below zero
  references: [shapiro2011, demers1987]

- id: lease-lock
  name: Lease lock
  problem: transaction
  faultModel: crash
  summary: >-
    A lock granted for a limited time by a lock service, or by a majority of independent stores (Redlock); fencing tokens make
    late holders harmless.
  nodesNeeded: 'n ≥ 2f + 1 stores, or a lock service on consensus'
  quorum: { formula: '⌊n/2⌋ + 1 stores for Redlock; otherwise the quorum of the service', intersection: 'two majorities share a store, which grants the lock once until it expires' }
  safetyProperties:
    - name: Mutual exclusion
      statement: At most one client believes that it holds the lock at any time. Holds only within the bounds on clock drift and pauses.
    - name: Fencing
      statement: The protected resource accepts no write with a token lower than one it has seen; holds without any bound.
  proof:
    theorem: With tokens that grow with every grant and are checked by the resource, no write of an earlier holder is accepted after one of a later holder.
    lemma: 'Grants are ordered: the service gives each a token greater than all before.'
    argument:
      - A holder whose lease expired during a pause cannot know that when it writes, so the holder alone cannot enforce mutual exclusion.
      - The resource records the greatest token seen and rejects lower ones; a later holder has a greater token by the lemma.
      - Without tokens, mutual exclusion requires that message delay, pauses and clock drift together stay below the remaining lease time.
    restriction: Redlock provides no increasing token, and a store that loses a grant at restart, or whose clock jumps, violates mutual exclusion.
    sources:
      - { reference: gray1989, section: 'leases and the clock assumptions' }
      - { reference: burrows2006, section: '§2.4 locks and sequencers' }
      - { reference: kleppmann2016, section: 'fencing tokens; timing assumptions of Redlock' }
  liveness:
    - The lock service, or a majority of the stores, is up; the lease of a crashed holder expires.
  behaviors:
    none_down:
      behavior: One holder at a time, which renews well before its lease ends.
      recovery: Nothing to recover.
    one_down:
      behavior: A crashed holder blocks the others until its lease expires; a crashed store is outvoted.
      recovery: Wait for the lease to expire; restart a store only after the longest lease, or with its grants on disk.
    f_down:
      behavior: A majority of the stores still grants; one more failure stops new grants.
      recovery: Restart stores one at a time, after the longest lease.
    more_than_f_down:
      behavior: No lock is granted or renewed; holders must stop when their lease ends.
      recovery: Restore the service, wait for the longest lease, then grant.
    minority_partition:
      behavior: A holder there cannot renew and must stop based on its own clock, before the service grants the lock to another.
      recovery: It asks for the lock again and gets a greater token.
    clock_skew:
      behavior: A holder with a slow clock, or a store with a fast or jumping clock, results in two holders.
      recovery: Measure with monotonic clocks, allow for drift, and check tokens at the resource.
    slow_leader:
      behavior: A paused holder wakes after its lease ended and writes; only the token stops it.
      recovery: Reject its token at the resource, and make it reacquire the lock.
  performance:
    messageFormula: '2n to acquire and 2n to release, for n stores'
    latency: One round trip to the service, or to the majority of the stores.
    throughput: One holder per lock; contention causes retries with jitter.
    availability: While the service is up; after a holder crashes, there is no progress for one lease period.
  implementations:
    - Google Chubby
    - etcd leases
    - ZooKeeper ephemeral nodes
    - Redis Redlock
  notFor:
    - correctness without fencing tokens
    - a lock that only avoids duplicate work needs just one store
  references: [gray1989, burrows2006, kleppmann2016]

- id: three-phase-commit
  name: Three-phase commit
  problem: transaction
  faultModel: crash
  summary: >-
    Two-phase commit with a prepared-to-commit phase between vote and decision, so that participants can decide without a
    crashed coordinator, provided that failures are detected without error.
  nodesNeeded: 'all participants to commit; any one that survives can decide'
  quorum: { formula: 'n (unanimous)', intersection: 'every participant is in every decision' }
  safetyProperties:
    - name: Atomic commitment
      statement: No two participants decide differently. Guaranteed without partitions and with bounded delays only.
    - name: Non-blocking
      statement: Participants that are up decide even if the coordinator and others are down.
  proof:
    theorem: With fail-stop sites and synchronous links, all participants that decide reach the same decision, and every running participant decides.
    lemma: >-
      No state has both a commit and an abort state concurrent with it, and no uncertain state is concurrent with a commit
      state (the fundamental non-blocking theorem).
    argument:
      - A participant commits only after all participants were told to prepare to commit, so none has committed while any is uncertain.
      - 'When the coordinator fails the survivors compare states: if one is prepared to commit or committed they commit, after bringing all to that state; otherwise they abort.'
      - In the second case no participant committed, by the lemma; in the first none aborted, since all had voted yes.
    restriction: A partition with a prepared-to-commit site on one side and only uncertain ones on the other makes the sides decide differently; quorum-based commit or Paxos Commit avoid that.
    sources:
      - { reference: skeen1981, section: 'non-blocking theorem and the three-phase protocol' }
  liveness:
    - One participant is up, and detection of failures is accurate and timely.
  behaviors:
    none_down:
      behavior: Three rounds, then commit.
      recovery: Nothing to recover.
    one_down:
      behavior: A participant that fails before voting aborts the transaction; a failed coordinator is replaced, and the survivors decide from their states.
      recovery: The node asks the others for the decision before it serves again.
    minority_partition:
      behavior: Each side assumes that the other crashed and decides alone; they may decide differently, which violates atomicity.
      recovery: Find transactions with conflicting decisions and repair them manually or by compensation; use consensus for the decision instead.
    clock_skew:
      behavior: Timeouts serve as the failure detector; a fast clock declares live nodes dead, with the same effect as a partition.
      recovery: As for a partition.
    message_reordering_and_duplication:
      behavior: A message that arrives after the timeout has the effect of a partition; duplicates are ignored.
      recovery: As for a partition, if a decision was made in the meantime.
  performance:
    messageFormula: '6(n − 1) with all acknowledgments, for n nodes with the coordinator'
    latency: Three round trips to the slowest participant, with a forced write in each.
    throughput: Lower than with two-phase commit, since locks are held one round longer.
    availability: Does not block on crashes; all participants are needed to commit.
  implementations:
    - Textbooks and teaching systems; production systems prefer two-phase commit over consensus groups
  notFor:
    - networks that can partition or delay messages without bound, which includes most real networks
  references: [skeen1981, gray1978]

# What goes wrong in replicated systems: how it shows, what causes it, what stops it, how to recover.
- id: split-brain
  name: Split-brain
  symptoms:
    - Two nodes report themselves leader or primary at the same time.
    - Writes are acknowledged on both sides of a partition.
  causes:
    - A network partition while a side without a quorum may stay or become leader.
    - Failover by timeout without fencing, so the old primary does not know it was replaced.
    - An even split of an even number of votes decided by hand or by a misconfigured tie-breaker.
  resolutions:
    - Require a quorum of ⌊n/2⌋ + 1 for every decision, so that at most one side acts.
    - Fence the old leader (STONITH, or a token that grows with every leader and is checked by the storage).
    - Add a witness in a third location where only two sites exist.
  recovery:
    - Identify the minority, or the side that was not authorised.
    - Fence it, so that it accepts nothing more.
    - Verify the integrity of the majority's data.
    - Save what the minority acknowledged, for reconciliation.
    - Rejoin its nodes as followers, from a snapshot of the majority.
  references: [gilbert2002, ongaro2014]
- id: data-divergence
  name: Data divergence
  symptoms:
    - Replicas return different values for the same key after updates stopped.
    - Checksums or Merkle trees of replicas differ.
  causes:
    - Asynchronous replication, and a failover within the lag.
    - Concurrent writes on both sides of a partition of an available (AP) system.
    - Non-deterministic commands in a replicated state machine.
  resolutions:
    - Resolve conflicts deliberately, by CRDT or application merge; last-writer-wins loses updates.
    - Replicate synchronously to at least one other node where loss is not acceptable.
    - Run anti-entropy, and alert on what it repairs.
  recovery:
    - Choose the authoritative history, from a quorum where there is one.
    - List the differing keys and keep both versions.
    - Merge or discard by rule, and record what was discarded.
    - Rebuild the other replicas and compare checksums.
  references: [decandia2007, shapiro2011]
- id: leader-flapping
  name: Leader flapping
  symptoms:
    - The term or view number grows steadily.
    - Writes fail in bursts about an election timeout long.
  causes:
    - An unstable or slow network, so that heartbeats arrive after the election timeout.
    - Election timeouts too close to the round-trip time, or with too little randomness.
    - Disk stalls or garbage-collection pauses on the leader.
  resolutions:
    - Lengthen the election timeout to at least ten round-trip times, and widen its random range.
    - Enable PreVote and leader stickiness, so that a reconnecting node does not depose a healthy leader.
    - Give the log its own fast disk.
  recovery:
    - Isolate the node whose link or disk is bad.
    - Let one leader stay for several election timeouts, and check that all followers catch up.
  references: [ongaro2014dissertation, howard2015]
- id: deadlock
  name: Distributed deadlock
  symptoms:
    - Requests wait for locks and none finishes.
    - Lock wait times reach their timeout on several nodes together.
  causes:
    - Distributed locks taken in different orders.
    - A lock holder that crashed or is cut off, with a lock that has no expiry.
    - Prepared transactions whose coordinator is down.
  resolutions:
    - Give every lock a timeout, and retry the whole operation with jitter.
    - Take locks in one global order.
    - Give lock holders a fencing token, so that an expired holder cannot write.
  recovery:
    - Find the cycle or the absent holder.
    - Abort the youngest participant, or release the expired lock after fencing its holder.
    - Decide in-doubt transactions from the coordinator's log, not by guess.
  references: [gray1978, skeen1981]
- id: stale-read
  name: Stale reads
  symptoms:
    - A client does not see its own write.
    - Successive reads go back in time.
  causes:
    - Reads from followers behind by the replication lag.
    - Read and write quorums that do not overlap, R + W ≤ N.
    - A deposed leader that still serves reads from its lease.
  resolutions:
    - Route reads that must be fresh to the leader, with ReadIndex or a sound lease.
    - Read from a quorum with read-repair.
    - Carry a session token, and let a replica wait until it has caught up to it.
  recovery:
    - Take replicas out of rotation whose lag exceeds the bound.
    - Re-read from the leader what was decided on stale data.
  references: [terry1994, bailis2012]
- id: leader-corruption
  name: Corruption on the leader
  symptoms:
    - Checksum errors in the leader's log or data files.
    - The leader's state differs from that of a majority at the same log position.
  causes:
    - Silent disk errors, a torn write, or memory errors.
    - A software defect that applied a command wrongly.
  resolutions:
    - Keep checksums on log entries and snapshots, and verify them on read.
    - Compare state hashes of replicas at fixed log positions.
  recovery:
    - Demote the leader, and keep it out of elections.
    - Elect a healthy replica whose log is complete.
    - Restore the corrupt node from a snapshot of a healthy one, not from its own disk.
    - Rejoin it as a follower, and verify its state hash before it may lead.
  references: [schneider1990, castro2002]
- id: node-crash-leader-failover
  name: The leader died and was replaced
  symptoms:
    - Followers lose the connection to the leader at once, and connections to it are refused.
    - Another node leads a higher term within a few election timeouts.
  causes:
    - The process was killed, ran out of memory or crashed.
    - The machine failed or was restarted.
  resolutions:
    - "Find out why the process ended: the kernel log, the exit code, the last lines of its own log."
    - Let clients retry idempotent requests over one election timeout.
  recovery:
    - Start the node again; it rejoins as a follower and catches up by itself.
    - Check that it has caught up before the next node is taken down.
  references: [ongaro2014, oki1988]
- id: node-crash
  name: A node died
  symptoms:
    - Others report it as unreachable, with refused connections.
    - Its log ends, or begins anew without a word of shutting down.
  causes:
    - The process was killed, ran out of memory or crashed.
    - The machine failed or was restarted.
  resolutions:
    - "Find out why the process ended: the kernel log, the exit code, the last lines of its own log."
    - Until it is back the cluster tolerates one failure less.
  recovery:
    - Start the node again and let it catch up.
    - "Replace it if its disk is gone: remove the old identity first, then add the new one."
  references: [oki1988, schneider1990]
- id: quorum-loss
  name: The quorum was lost
  symptoms:
    - Elections follow each other at rising terms, and none is won.
    - Writes fail or hang on every node.
  causes:
    - A majority of the voters is down or cut off.
    - The configuration still holds voters that were replaced.
  resolutions:
    - "Bring back enough of the old members: that loses nothing."
    - Keep an odd number of voters, in at least three places that fail independently.
  recovery:
    - Start the members that are down, with their data.
    - "Only when a majority is gone for ever: recover from the most up-to-date survivor with the procedure of the system, and accept that acknowledged writes may be lost."
    - Remove the old members from the configuration before they can come back.
  references: [ongaro2014, gilbert2002]
- id: process-pause
  name: A process stood still
  symptoms:
    - Its log has a gap, then a burst of lines; the others missed it meanwhile.
    - An old leader learns of a higher term as soon as it goes on.
  causes:
    - A long garbage collection, or swapping.
    - A virtual machine that was frozen, moved or starved of CPU.
    - A container that was throttled or stopped.
  resolutions:
    - Look at pauses of the garbage collector, CPU steal and throttling on that host at that time.
    - Let the election timeout exceed the pauses that are normal there.
    - "Give what the leader writes a fencing token: it cannot know that it stood still."
  recovery:
    - The node rejoins by itself; check that it follows.
    - Look for what it did right after it went on, before it learned that it was replaced.
  references: [gray1989, burrows2006, kleppmann2016]
- id: network-partition
  name: Network partition
  symptoms:
    - Nodes on both sides keep running and report each other as unreachable at the same time.
    - Connections time out instead of being refused.
  causes:
    - A switch, a firewall rule, a route or a security group.
    - Packet loss high enough that heartbeats do not get through.
  resolutions:
    - "Check the path between the two sides in both directions: loss, routes, firewall changes at that time."
    - Let only the side with a majority decide, and keep pre-vote on so that the other does no harm when it returns.
  recovery:
    - Heal the network; the minority follows the majority again.
    - Look for writes that the minority accepted, and reconcile them.
  references: [gilbert2002, ongaro2014dissertation]
- id: partial-partition
  name: Partial partition
  symptoms:
    - Two nodes do not see each other, while others see both.
    - The cut-off node stands for election again and again, and others refuse it because they have a leader.
  causes:
    - One link, route or firewall rule between two hosts.
    - Names or addresses that resolve differently on one of them.
  resolutions:
    - Test the connection between just these two nodes, in both directions.
    - Enable pre-vote and check-quorum, so that a node with one bad link cannot depose the leader.
  recovery:
    - Repair the link, or take the worse-connected node out until it is repaired.
  references: [ongaro2014dissertation, howard2015]
- id: disk-stall
  name: A disk that is too slow
  symptoms:
    - Syncs of the write-ahead log take longer than the heartbeat interval.
    - The leader sends heartbeats late, and followers call elections.
  causes:
    - A disk shared with other load, or a virtual disk at its limit.
    - A failing disk or a full write cache.
  resolutions:
    - Give the write-ahead log a fast disk of its own; its 99th percentile of sync latency should stay below 10 ms.
    - Move backups, snapshots and compactions away from that disk.
    - Lengthen the election timeout only as a stopgap.
  recovery:
    - Move leadership away from the node until its disk is well.
    - Check the disk for errors, and replace the node if it has any.
  references: [ongaro2014, howard2015]
- id: disk-error
  name: A disk that fails
  symptoms:
    - Reads, writes or syncs end with an input/output error.
    - The kernel reports bad sectors, or makes the file system read-only.
  causes:
    - A worn or broken disk, controller or cable, or a lost connection to network storage.
  resolutions:
    - Read the kernel log and the disk's own health report (SMART) to see which device fails.
    - Replace it; a disk that has lost a write can lose the next one too.
  recovery:
    - Find out whether the other replicas hold all that was acknowledged. Until then change nothing on this disk.
    - If they do not, copy what can still be read to another disk, and repair the copy, never the original.
    - If they do, give the node a new disk and let it fetch its data from the cluster; keep the old disk until it has.
  references: [ongaro2014]
- id: membership-flapping
  name: Members that come and go
  symptoms:
    - The same members are declared dead and alive again and again.
  causes:
    - An unstable link, or an overloaded node that answers too late.
    - A failure detector that is stricter than the network allows.
  resolutions:
    - Find the node or link that most of the changes have in common.
    - Lengthen the suspicion timeout.
  recovery:
    - Take the unstable node out until it is repaired.
  references: [hayashibara2004, chandra1996]
- id: election-failed
  name: An election without a winner
  symptoms:
    - A candidate gets too few votes, and the cluster has no leader for another timeout.
  causes:
    - Votes were split, or voters still saw the old leader.
    - A candidate whose log is behind.
  resolutions:
    - Widen the random range of the election timeout.
    - Step down before a planned shutdown, and wait until another node leads.
  recovery:
    - Wait for the next election; look for unreachable voters if that fails too.
  references: [ongaro2014, howard2015]
- id: election-livelock
  name: Elections without end
  symptoms:
    - Terms rise steadily and no leader holds.
  causes:
    - Too little randomness in election timeouts.
    - A node that cannot win disturbs the others because pre-vote is off.
  resolutions:
    - Widen the random range to at least ten round-trip times.
    - Enable pre-vote.
  recovery:
    - Stop the disturbing node; let the others elect a leader.
  references: [ongaro2014dissertation, howard2015]
- id: no-failover
  name: Nobody took over
  symptoms:
    - The primary is gone and no replica was promoted.
  causes:
    - Too few observers to agree that it is gone.
    - No replica that was fresh enough, or automatic failover was paused.
  resolutions:
    - Place an odd number of observers so that a majority survives any one place.
    - Check the allowed lag and priorities of the replicas.
  recovery:
    - Compare the positions of the replicas, fence the old primary, and promote the most advanced one by hand.
  references: [oki1988, budhiraja1993]
- id: stale-leader
  name: A leader that was replaced without noticing
  symptoms:
    - Two nodes claim to lead, at different terms.
    - Requests to the old one fail or hang.
  causes:
    - It was paused or cut off while another was elected.
    - A label or registration that outlived the leadership.
  resolutions:
    - Route clients by the highest term, not by a label.
    - Let the leader confirm its lead before it answers reads, or hold a lease with a margin for clock drift.
  recovery:
    - It steps down as soon as it hears of the higher term; check that nothing still writes to it.
  references: [ongaro2014, gray1989]
- id: data-loss-risk
  name: Acknowledged data may be lost
  symptoms:
    - Messages or writes were dropped, or a replica that was behind was promoted.
  causes:
    - Asynchronous replication and a failover within the lag.
    - An election that allowed a replica out of step to win.
  resolutions:
    - Acknowledge only what a majority, or the minimum of replicas in step, has stored.
    - Forbid elections of replicas that are out of step.
  recovery:
    - Keep the data of the old primary, and compare it with the new one before it is overwritten.
  references: [apache2022, vanrenesse2004]
- id: dcs-unavailable
  name: The coordination store was unreachable
  symptoms:
    - Healthy servers demote themselves or restart, several at a time.
    - Leases and sessions expire although their holders work.
  causes:
    - The store (etcd, ZooKeeper, Consul) had no leader, was restarted or was overloaded.
    - The network between its clients and the store.
  resolutions:
    - "Look at the logs of the store for the same time: that is where the cause is."
    - Restart its members one at a time, and wait until each has caught up.
    - Enable the fail-safe mode of its clients where there is one.
  recovery:
    - Once the store is back, its clients take their locks again by themselves; check that each group has one primary.
  references: [burrows2006, junqueira2011]
- id: replication-lag
  name: A replica fell behind
  symptoms:
    - The replica is behind by a growing amount, or starts a full copy again and again.
    - What it asks for has already been deleted.
  causes:
    - The replica, its disk or its network is slower than the writes.
    - Too little log is kept for a replica that was away.
  resolutions:
    - Keep enough log for the longest absence, by a replication slot or a larger backlog.
    - "Find what limits the replica: disk, CPU, network or one long query."
  recovery:
    - Copy the data anew if the log it needs is gone.
    - Keep it out of reads and elections until it has caught up.
  references: [vanrenesse2004, bailis2012]
- id: replica-lost
  name: A replica dropped out
  symptoms:
    - The set of replicas in step shrank.
    - Writes that need more copies may fail.
  causes:
    - Its node is down, cut off or too slow.
  resolutions:
    - Bring the node back, and watch the set of replicas in step grow.
    - Require at least two copies in step for a write to be acknowledged.
  recovery:
    - Replace the replica if its node does not return.
  references: [apache2022, apache2017]
- id: replication-topology-error
  name: Replicas follow the wrong node
  symptoms:
    - A replica copies from a node that is no primary, or two copy from each other.
  causes:
    - A failover that did not reach every replica.
    - Addresses that were set by hand and are out of date.
  resolutions:
    - Let one authority, such as the failover manager, set whom each replica follows.
  recovery:
    - Point the replica to the primary, and copy its data anew if the histories diverged.
  references: [vanrenesse2004]
- id: state-transfer-failure
  name: A node could not be brought up to date
  symptoms:
    - A full copy or snapshot begins and fails, and the node leaves again.
  causes:
    - No space, wrong credentials, or a missing tool on the sender or the receiver.
    - A snapshot that is older than the log that is still kept.
  resolutions:
    - "Read the log of the copying program on both ends: the database only says that it failed."
  recovery:
    - Free the space or correct the credentials, and start the node again. If it needs an empty data directory, move the old one aside.
  references: [oki1988]
- id: membership-mistake
  name: Members that do not fit
  symptoms:
    - A node is refused because of its identity, or peers dial an address where nobody is.
  causes:
    - A node was wiped and started with its old identity.
    - Members were replaced without being removed, or an address changed.
    - Two nodes share an identity.
  resolutions:
    - Remove a member before its replacement is added, one at a time.
    - Address members by stable names and not by addresses that change.
  recovery:
    - Find out which side has the data that counts, and delete nothing before that.
    - Then remove the old member, and add the node as a new one, with its old data directory moved aside.
    - Never start a copied data directory beside its original.
  references: [ongaro2014dissertation, lamport1998]
- id: unsafe-bootstrap
  name: A second cluster was started
  symptoms:
    - A node forms a cluster of its own beside the one that exists.
  causes:
    - It was told to bootstrap, or all others were unreachable when it started.
  resolutions:
    - Bootstrap once, by hand, and take the option away afterwards.
  recovery:
    - Keep the cluster with the data that counts; stop any other, save what it accepted, and let its nodes join with their old data directories moved aside.
  references: [ongaro2014dissertation]
- id: configuration-mistake
  name: A setting that keeps the cluster from working
  symptoms:
    - The same error at every start, and no change without one in the configuration.
  causes:
    - A wrong address, port, name, certificate or limit.
  resolutions:
    - Compare the configuration with that of a node that works.
  recovery:
    - Correct it and restart the node.
  references: [ongaro2014dissertation]
- id: clock-skew
  name: Clocks that differ
  symptoms:
    - Events that belong together have different times on different nodes.
    - Nodes warn about the time difference to their peers, or stop because of it.
  causes:
    - Time synchronisation is off, or uses different sources.
  resolutions:
    - Run chrony or ntpd on every node, with the same sources, and alert on the offset.
    - Do not let the correctness of leases or of last-writer-wins depend on clocks in step.
  recovery:
    - Correct clocks slowly, not by a jump.
    - Check what was decided by time stamps while they were apart.
  references: [lamport1978, gray1989]
- id: clock-jump
  name: A clock that jumped
  symptoms:
    - Time goes back or leaps ahead within one log.
    - Leases and sessions expire at once.
  causes:
    - Time was set by hand, or synchronisation stepped it.
    - A virtual machine that was resumed.
  resolutions:
    - Let synchronisation slew the clock; allow steps only at boot.
    - Measure timeouts by a monotonic clock.
  recovery:
    - Check leases, certificates and expiry times that were judged at the wrong time.
  references: [lamport1978]
- id: timestamp-oracle-fallback
  name: The source of timestamps was ahead of the clock
  symptoms:
    - A new leader finds that the last timestamp given out lies in its future, and waits.
  causes:
    - The clock of the previous leader was ahead.
    - "Storing the last timestamp took long: a slow disk under the coordination store."
  resolutions:
    - Look for slow writes of the coordination store first, and for the offsets of the clocks second.
  recovery:
    - It goes on by itself once its clock has passed the last timestamp.
  references: [lamport1978]
- id: overload
  name: Overload
  symptoms:
    - Queues grow, messages are dropped, and requests time out everywhere.
  causes:
    - More load than capacity, or retries that add to it.
    - One expensive request, or a node that does the work of others.
  resolutions:
    - Shed load early, limit retries by a budget, and let clients back off with jitter.
    - Find the request or client that most of the load comes from.
  recovery:
    - Lower the load until the queues are empty, then raise it slowly.
  references: [naor1998]
- id: resource-alarm
  name: A resource ran out
  symptoms:
    - The node blocks its clients until memory, disk or descriptors are free again.
  causes:
    - Consumers that are slower than producers.
    - Limits that are too low for the load.
  resolutions:
    - "Find what holds the resource: long queues, idle connections, large messages."
    - Alert well before the limit.
  recovery:
    - Free the resource or raise the limit; clients go on by themselves.
  references: [helland2007]
- id: disk-full-quota
  name: No space left
  symptoms:
    - Writes are refused with an alarm or an error about space.
  causes:
    - Old versions that were not compacted, logs or snapshots that pile up.
    - A quota that is too small.
  resolutions:
    - Compact and defragment regularly, and alert at four fifths of the quota.
  recovery:
    - "Free space: compact, defragment one node at a time, then clear the alarm."
  references: [ongaro2014]
- id: dns-failure
  name: Names that do not resolve
  symptoms:
    - Peers are unreachable because their names are unknown, or resolve to somebody else.
  causes:
    - The name service is down, or a record is missing or old.
    - Reverse lookups that return one of several names.
  resolutions:
    - Resolve the names on the node itself, forwards and backwards.
    - Give members names that are published before they are ready.
  recovery:
    - Mend the records; nodes reconnect by themselves.
  references: [burrows2006]
- id: auth-failure
  name: Nodes refuse each other
  symptoms:
    - Connections open and are refused for lack of proof.
  causes:
    - Expired or wrong certificates, keys or passwords.
    - Names in certificates that do not match the addresses used.
  resolutions:
    - Check dates and names of the certificates on both ends.
    - Compare the keys that the members are to share, such as that for gossip.
  recovery:
    - Renew the certificate, key or password that is wrong, on one node after the other.
  references: [castro1999]
- id: leader-starvation-or-network
  name: All followers lost the leader at once
  symptoms:
    - Every follower stops hearing from the leader within a moment, and the leader reports nothing.
  causes:
    - The leader had no CPU or stood still.
    - Its network card, host or link failed.
  resolutions:
    - Look at CPU steal, pauses and packet loss on the leader just before.
  recovery:
    - Let another node lead until the cause is found.
  references: [ongaro2014, howard2015]
- id: leadership-transfer
  name: Leadership was handed over
  symptoms:
    - A leader asks another node to stand for election, and steps down.
  causes:
    - An operator, a planned shutdown or a rebalancing.
  resolutions:
    - Nothing needs to be done; clients retry for a moment.
  recovery:
    - Check that the new leader holds.
  references: [ongaro2014dissertation]
- id: planned-restart
  name: An orderly restart
  symptoms:
    - Nodes say that they stop, and start again one after the other.
  causes:
    - An upgrade, a change of configuration or a reboot.
  resolutions:
    - Restart one node at a time, the leader last, and wait until each has caught up.
  recovery:
    - Nothing needs to be done if every node is back.
  references: [ongaro2014dissertation]

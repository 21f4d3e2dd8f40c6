# Literature cited in tool results. Entries have a `doi` only if it was verified, and otherwise a `url` where available.
- id: ongaro2014
  title: In Search of an Understandable Consensus Algorithm
  authors: D. Ongaro, J. Ousterhout
  year: 2014
  venue: USENIX ATC '14, pp. 305-319
  url: https://raft.github.io/raft.pdf
- id: ongaro2014dissertation
  title: 'Consensus: Bridging Theory and Practice'
  authors: D. Ongaro
  year: 2014
  venue: PhD dissertation, Stanford University
  url: https://github.com/ongardie/dissertation
- id: howard2015
  title: Raft Refloated
  authors: H. Howard, M. Schwarzkopf, A. Madhavapeddy, J. Crowcroft
  year: 2015
  venue: ACM SIGOPS Operating Systems Review 49(1), pp. 12-21
  doi: 10.1145/2723872.2723876
- id: lamport1998
  title: The Part-Time Parliament
  authors: L. Lamport
  year: 1998
  venue: ACM TOCS 16(2), pp. 133-169
  doi: 10.1145/279227.279229
- id: lamport2001
  title: Paxos Made Simple
  authors: L. Lamport
  year: 2001
  venue: ACM SIGACT News 32(4), pp. 51-58
  url: https://www.microsoft.com/en-us/research/publication/paxos-made-simple/
- id: castro1999
  title: Practical Byzantine Fault Tolerance
  authors: M. Castro, B. Liskov
  year: 1999
  venue: OSDI '99, pp. 173-186
  url: https://pmg.csail.mit.edu/papers/osdi99.pdf
- id: castro2002
  title: Practical Byzantine Fault Tolerance and Proactive Recovery
  authors: M. Castro, B. Liskov
  year: 2002
  venue: ACM TOCS 20(4), pp. 398-461
  doi: 10.1145/571637.571640
- id: martin2006
  title: Fast Byzantine Consensus
  authors: J.-P. Martin, L. Alvisi
  year: 2006
  venue: IEEE TDSC 3(3), pp. 202-215
  doi: 10.1109/TDSC.2006.35
- id: abraham2017
  title: Revisiting Fast Practical Byzantine Fault Tolerance
  authors: I. Abraham, G. Gueta, D. Malkhi, L. Alvisi, R. Kotla, J.-P. Martin
  year: 2017
  venue: arXiv:1712.01367
  url: https://arxiv.org/abs/1712.01367
- id: abraham2018
  title: 'Revisiting Fast Practical Byzantine Fault Tolerance: Thelma, Velma, and Zelma'
  authors: I. Abraham, G. Gueta, D. Malkhi, J.-P. Martin
  year: 2018
  venue: arXiv:1801.10022
  url: https://arxiv.org/abs/1801.10022
- id: oki1988
  title: 'Viewstamped Replication: A New Primary Copy Method to Support Highly-Available Distributed Systems'
  authors: B. Oki, B. Liskov
  year: 1988
  venue: PODC '88, pp. 8-17
  doi: 10.1145/62546.62549
- id: liskov2012
  title: Viewstamped Replication Revisited
  authors: B. Liskov, J. Cowling
  year: 2012
  venue: MIT-CSAIL-TR-2012-021
  url: https://pmg.csail.mit.edu/papers/vr-revisited.pdf
- id: howard2016
  title: 'Flexible Paxos: Quorum Intersection Revisited'
  authors: H. Howard, D. Malkhi, A. Spiegelman
  year: 2016
  venue: OPODIS '16
  doi: 10.4230/LIPIcs.OPODIS.2016.25
- id: howard2020
  title: 'Fast Flexible Paxos: Relaxing Quorum Intersection for Fast Paxos'
  authors: H. Howard, A. Charapko, R. Mortier
  year: 2020
  venue: arXiv 2008.02671
  url: https://arxiv.org/abs/2008.02671
- id: ailijiang2020
  title: 'WPaxos: Wide Area Network Flexible Consensus'
  authors: A. Ailijiang, A. Charapko, M. Demirbas, T. Kosar
  year: 2020
  venue: IEEE TPDS 31(1)
  doi: 10.1109/TPDS.2019.2929793
- id: naor1998
  title: The Load, Capacity, and Availability of Quorum Systems
  authors: M. Naor, A. Wool
  year: 1998
  venue: SIAM Journal on Computing 27(2), pp. 423-447
  doi: 10.1137/S0097539795281232
- id: peleg1995
  title: The Availability of Quorum Systems
  authors: D. Peleg, A. Wool
  year: 1995
  venue: Information and Computation 123(2)
  doi: 10.1006/inco.1995.1169
- id: peleg1997
  title: 'Crumbling Walls: A Class of Practical and Efficient Quorum Systems'
  authors: D. Peleg, A. Wool
  year: 1997
  venue: Distributed Computing 10(2)
- id: holzman1997
  title: Load Balancing in Quorum Systems
  authors: R. Holzman, Y. Marcus, D. Peleg
  year: 1997
  venue: SIAM Journal on Discrete Mathematics 10(2), pp. 223-245
- id: gifford1979
  title: Weighted Voting for Replicated Data
  authors: D. Gifford
  year: 1979
  venue: SOSP '79, pp. 150-162
  doi: 10.1145/800215.806583
- id: thomas1979
  title: A Majority Consensus Approach to Concurrency Control for Multiple Copy Databases
  authors: R. Thomas
  year: 1979
  venue: ACM TODS 4(2), pp. 180-209
  doi: 10.1145/320071.320076
- id: garciamolina1985
  title: How to Assign Votes in a Distributed System
  authors: H. Garcia-Molina, D. Barbara
  year: 1985
  venue: Journal of the ACM 32(4), pp. 841-860
  doi: 10.1145/4221.4223
- id: maekawa1985
  title: A √N Algorithm for Mutual Exclusion in Decentralized Systems
  authors: M. Maekawa
  year: 1985
  venue: ACM TOCS 3(2)
  doi: 10.1145/214438.214445
- id: cheung1992
  title: 'The Grid Protocol: A High Performance Scheme for Maintaining Replicated Data'
  authors: S. Cheung, M. Ammar, M. Ahamad
  year: 1992
  venue: IEEE TKDE 4(6)
- id: agrawal1991
  title: An Efficient and Fault-Tolerant Solution for Distributed Mutual Exclusion
  authors: D. Agrawal, A. El Abbadi
  year: 1991
  venue: ACM TOCS 9(1)
- id: kumar1991
  title: 'Hierarchical Quorum Consensus: A New Algorithm for Managing Replicated Data'
  authors: A. Kumar
  year: 1991
  venue: IEEE Transactions on Computers 40(9), pp. 996-1004
  doi: 10.1109/12.83661
- id: malkhi1998
  title: Byzantine Quorum Systems
  authors: D. Malkhi, M. Reiter
  year: 1998
  venue: Distributed Computing 11(4), pp. 203-213
  doi: 10.1007/s004460050050
- id: malkhi2001
  title: Probabilistic Quorum Systems
  authors: D. Malkhi, M. Reiter, A. Wool, R. Wright
  year: 2001
  venue: Information and Computation 170(2)
  doi: 10.1006/inco.2001.3054
- id: clement2009
  title: UpRight Cluster Services
  authors: A. Clement, M. Kapritsos, S. Lee, Y. Wang, L. Alvisi, M. Dahlin, T. Riche
  year: 2009
  venue: SOSP '09, pp. 277-290
- id: paris1986
  title: 'Voting with Witnesses: A Consistency Scheme for Replicated Files'
  authors: J.-F. Pâris
  year: 1986
  venue: ICDCS '86
- id: whittaker2021
  title: Read-Write Quorum Systems Made Practical
  authors: M. Whittaker, A. Charapko, J. Hellerstein, H. Howard, I. Stoica
  year: 2021
  venue: PaPoC '21
  doi: 10.1145/3447865.3457962
- id: verbitski2017
  title: 'Amazon Aurora: Design Considerations for High Throughput Cloud-Native Relational Databases'
  authors: A. Verbitski et al.
  year: 2017
  venue: SIGMOD '17, pp. 1041-1052
  doi: 10.1145/3035918.3056101
- id: bailis2012
  title: Probabilistically Bounded Staleness for Practical Partial Quorums
  authors: P. Bailis, S. Venkataraman, M. Franklin, J. Hellerstein, I. Stoica
  year: 2012
  venue: PVLDB 5(8), pp. 776-787
  doi: 10.14778/2212351.2212359
- id: decandia2007
  title: "Dynamo: Amazon's Highly Available Key-Value Store"
  authors: G. DeCandia et al.
  year: 2007
  venue: SOSP '07, pp. 205-220
  doi: 10.1145/1294261.1294281
- id: budhiraja1993
  title: The Primary-Backup Approach
  authors: N. Budhiraja, K. Marzullo, F. Schneider, S. Toueg
  year: 1993
  venue: S. Mullender (ed.), Distributed Systems, 2nd edition, chapter 8
- id: schneider1990
  title: 'Implementing Fault-Tolerant Services Using the State Machine Approach: A Tutorial'
  authors: F. Schneider
  year: 1990
  venue: ACM Computing Surveys 22(4), pp. 299-319
  doi: 10.1145/98163.98167
- id: gray1978
  title: Notes on Data Base Operating Systems
  authors: J. Gray
  year: 1978
  venue: Operating Systems, An Advanced Course, LNCS 60, pp. 393-481
  doi: 10.1007/3-540-08755-9_9
- id: skeen1981
  title: Nonblocking Commit Protocols
  authors: D. Skeen
  year: 1981
  venue: SIGMOD '81, pp. 133-142
  doi: 10.1145/582318.582339
- id: skeen1983
  title: A Formal Model of Crash Recovery in a Distributed System
  authors: D. Skeen, M. Stonebraker
  year: 1983
  venue: IEEE Transactions on Software Engineering SE-9(3), pp. 219-228
  doi: 10.1109/TSE.1983.236608
- id: gray2006
  title: Consensus on Transaction Commit
  authors: J. Gray, L. Lamport
  year: 2006
  venue: ACM Transactions on Database Systems 31(1), pp. 133-160
  doi: 10.1145/1132863.1132867
- id: richardson2018
  title: 'Microservices Patterns: With Examples in Java'
  authors: C. Richardson
  year: 2018
  venue: Manning
- id: garciamolina1987
  title: Sagas
  authors: H. Garcia-Molina, K. Salem
  year: 1987
  venue: SIGMOD '87, pp. 249-259
  doi: 10.1145/38713.38742
- id: helland2007
  title: "Life beyond Distributed Transactions: an Apostate's Opinion"
  authors: P. Helland
  year: 2007
  venue: CIDR '07
- id: fischer1985
  title: Impossibility of Distributed Consensus with One Faulty Process
  authors: M. Fischer, N. Lynch, M. Paterson
  year: 1985
  venue: Journal of the ACM 32(2), pp. 374-382
  doi: 10.1145/3149.214121
- id: dwork1988
  title: Consensus in the Presence of Partial Synchrony
  authors: C. Dwork, N. Lynch, L. Stockmeyer
  year: 1988
  venue: Journal of the ACM 35(2), pp. 288-323
  doi: 10.1145/42282.42283
- id: lamport1982
  title: The Byzantine Generals Problem
  authors: L. Lamport, R. Shostak, M. Pease
  year: 1982
  venue: ACM TOPLAS 4(3), pp. 382-401
  doi: 10.1145/357172.357176
- id: chandra1996
  title: Unreliable Failure Detectors for Reliable Distributed Systems
  authors: T. Chandra, S. Toueg
  year: 1996
  venue: Journal of the ACM 43(2), pp. 225-267
  doi: 10.1145/226643.226647
- id: lamport1978
  title: Time, Clocks, and the Ordering of Events in a Distributed System
  authors: L. Lamport
  year: 1978
  venue: Communications of the ACM 21(7), pp. 558-565
  doi: 10.1145/359545.359563
- id: herlihy1990
  title: 'Linearizability: A Correctness Condition for Concurrent Objects'
  authors: M. Herlihy, J. Wing
  year: 1990
  venue: ACM TOPLAS 12(3), pp. 463-492
  doi: 10.1145/78969.78972
- id: terry1994
  title: Session Guarantees for Weakly Consistent Replicated Data
  authors: D. Terry, A. Demers, K. Petersen, M. Spreitzer, M. Theimer, B. Welch
  year: 1994
  venue: PDIS '94, pp. 140-149
  doi: 10.1109/PDIS.1994.331722
- id: gilbert2002
  title: "Brewer's Conjecture and the Feasibility of Consistent, Available, Partition-Tolerant Web Services"
  authors: S. Gilbert, N. Lynch
  year: 2002
  venue: ACM SIGACT News 33(2)
  doi: 10.1145/564585.564601
- id: abadi2012
  title: 'Consistency Tradeoffs in Modern Distributed Database System Design: CAP Is Only Part of the Story'
  authors: D. Abadi
  year: 2012
  venue: IEEE Computer 45(2), pp. 37-42
  doi: 10.1109/MC.2012.33
- id: shapiro2011
  title: Conflict-Free Replicated Data Types
  authors: M. Shapiro, N. Preguiça, C. Baquero, M. Zawirski
  year: 2011
  venue: SSS '11, LNCS 6976, pp. 386-400
  doi: 10.1007/978-3-642-24550-3_29
- id: ellis1989
  title: Concurrency Control in Groupware Systems
  authors: C. Ellis, S. Gibbs
  year: 1989
  venue: SIGMOD '89, pp. 399-407
  doi: 10.1145/67544.66963
- id: hayashibara2004
  title: The φ Accrual Failure Detector
  authors: N. Hayashibara, X. Défago, R. Yared, T. Katayama
  year: 2004
  venue: SRDS '04, pp. 66-78
  doi: 10.1109/RELDIS.2004.1353004
- id: vanrenesse2004
  title: Chain Replication for Supporting High Throughput and Availability
  authors: R. van Renesse, F. Schneider
  year: 2004
  venue: OSDI '04, pp. 91-104
  url: https://www.usenix.org/conference/osdi-04/chain-replication-supporting-high-throughput-and-availability
- id: attiya1995
  title: Sharing Memory Robustly in Message-Passing Systems
  authors: H. Attiya, A. Bar-Noy, D. Dolev
  year: 1995
  venue: Journal of the ACM 42(1), pp. 124-142
  doi: 10.1145/200836.200869
- id: lynch1997
  title: Robust Emulation of Shared Memory Using Dynamic Quorum-Acknowledged Broadcasts
  authors: N. Lynch, A. Shvartsman
  year: 1997
  venue: FTCS '97
  doi: 10.1109/FTCS.1997.614100
- id: junqueira2011
  title: 'Zab: High-Performance Broadcast for Primary-Backup Systems'
  authors: F. Junqueira, B. Reed, M. Serafini
  year: 2011
  venue: DSN '11, pp. 245-256
  doi: 10.1109/DSN.2011.5958223
- id: apache2022
  title: ZooKeeper Administrator's Guide
  authors: Apache ZooKeeper project
  year: 2022
  venue: Documentation of ZooKeeper 3.8.0
  url: https://zookeeper.apache.org/doc/r3.8.0/zookeeperAdmin.html
- id: wang2015
  title: Building a Replicated Logging System with Apache Kafka
  authors: G. Wang et al.
  year: 2015
  venue: PVLDB 8(12), pp. 1654-1655
  doi: 10.14778/2824032.2824063
- id: apache2017
  title: 'KIP-101: Alter Replication Protocol to Use Leader Epoch Rather than High Watermark for Truncation'
  authors: Apache Kafka project
  year: 2017
  venue: Kafka Improvement Proposal, in Kafka 0.11
  url: https://cwiki.apache.org/confluence/display/KAFKA/KIP-101+-+Alter+Replication+Protocol+to+use+Leader+Epoch+rather+than+High+Watermark+for+Truncation
- id: demers1987
  title: Epidemic Algorithms for Replicated Database Maintenance
  authors: A. Demers et al.
  year: 1987
  venue: PODC '87, pp. 1-12
  doi: 10.1145/41840.41841
- id: gray1989
  title: 'Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache Consistency'
  authors: C. Gray, D. Cheriton
  year: 1989
  venue: SOSP '89, pp. 202-210
  doi: 10.1145/74850.74870
- id: burrows2006
  title: The Chubby Lock Service for Loosely-Coupled Distributed Systems
  authors: M. Burrows
  year: 2006
  venue: OSDI '06, pp. 335-350
  url: https://www.usenix.org/conference/osdi-06/chubby-lock-service-loosely-coupled-distributed-systems
- id: kleppmann2016
  title: How to Do Distributed Locking
  authors: M. Kleppmann
  year: 2016
  venue: martin.kleppmann.com
  url: https://martin.kleppmann.com/2016/02/08/how-to-do-distributed-locking.html
- id: wing1993
  title: Testing and Verifying Concurrent Objects
  authors: J. Wing, C. Gong
  year: 1993
  venue: Journal of Parallel and Distributed Computing 17(1-2), pp. 164-182
  doi: 10.1006/jpdc.1993.1015
- id: gibbons1997
  title: Testing Shared Memories
  authors: P. Gibbons, E. Korach
  year: 1997
  venue: SIAM Journal on Computing 26(4), pp. 1208-1244
  doi: 10.1137/S0097539794279614
- id: lowe2017
  title: Testing for Linearizability
  authors: G. Lowe
  year: 2017
  venue: 'Concurrency and Computation: Practice and Experience 29(4), e3928'
  doi: 10.1002/cpe.3928
- id: adya1999
  title: 'Weak Consistency: A Generalized Theory and Optimistic Implementations for Distributed Transactions'
  authors: A. Adya
  year: 1999
  venue: PhD thesis, MIT
  url: https://pmg.csail.mit.edu/papers/adya-phd.pdf
- id: biswas2019
  title: On the Complexity of Checking Transactional Consistency
  authors: R. Biswas, C. Enea
  year: 2019
  venue: PACMPL 3 (OOPSLA), article 165
  doi: 10.1145/3360591
- id: kingsbury2020
  title: 'Elle: Inferring Isolation Anomalies from Experimental Observations'
  authors: K. Kingsbury, P. Alvaro
  year: 2020
  venue: PVLDB 14(3), pp. 268-280
  doi: 10.14778/3430915.3430918
- id: brooker2015
  title: Exponential Backoff And Jitter
  authors: M. Brooker
  year: 2015
  venue: AWS Architecture Blog
  url: https://aws.amazon.com/blogs/architecture/exponential-backoff-and-jitter/
- id: bronson2021
  title: Metastable Failures in Distributed Systems
  authors: N. Bronson, A. Aghayev, A. Charapko, T. Zhu
  year: 2021
  venue: HotOS '21, pp. 221-227
  doi: 10.1145/3458336.3465286
- id: dean2013
  title: The Tail at Scale
  authors: J. Dean, L. A. Barroso
  year: 2013
  venue: Communications of the ACM 56(2), pp. 74-80
  url: https://research.google/pubs/the-tail-at-scale/
- id: mattern1989
  title: Virtual Time and Global States of Distributed Systems
  authors: F. Mattern
  year: 1989
  venue: Parallel and Distributed Algorithms, pp. 215-226
  url: https://www.vs.inf.ethz.ch/publ/papers/VirtTimeGlobStates.pdf
- id: preguica2010
  title: 'Dotted Version Vectors: Logical Clocks for Optimistic Replication'
  authors: N. Preguiça, C. Baquero, P. Almeida, V. Fonte, R. Gonçalves
  year: 2010
  venue: arXiv 1011.5808
  url: https://arxiv.org/abs/1011.5808
- id: kulkarni2014
  title: Logical Physical Clocks
  authors: S. Kulkarni, M. Demirbas, D. Madappa, B. Avva, M. Leone
  year: 2014
  venue: OPODIS '14, LNCS 8878, pp. 17-32
  doi: 10.1007/978-3-319-14472-6_2
- id: almeida2008
  title: 'Interval Tree Clocks: A Logical Clock for Dynamic Systems'
  authors: P. Almeida, C. Baquero, V. Fonte
  year: 2008
  venue: OPODIS '08, LNCS 5401, pp. 259-274
  url: https://gsd.di.uminho.pt/members/cbm/ps/itc2008.pdf
- id: weidner2025
  title: 'The Art of the Fugue: Minimizing Interleaving in Collaborative Text Editing'
  authors: M. Weidner, M. Kleppmann
  year: 2025
  venue: IEEE TPDS 36(11), pp. 2425-2437
  doi: 10.1109/TPDS.2025.3611880
- id: karger1997
  title: "Consistent Hashing and Random Trees: Distributed Caching Protocols for Relieving Hot Spots on the World Wide Web"
  authors: D. Karger, E. Lehman, T. Leighton, R. Panigrahy, M. Levine, D. Lewin
  year: 1997
  venue: STOC '97, pp. 654-663
  url: https://www.cs.princeton.edu/courses/archive/fall09/cos518/papers/chash.pdf
- id: lamping2014
  title: A Fast, Minimal Memory, Consistent Hash Algorithm
  authors: J. Lamping, E. Veach
  year: 2014
  venue: arXiv:1406.2294
  url: https://arxiv.org/abs/1406.2294
- id: thaler1998
  title: Using Name-Based Mappings to Increase Hit Rates
  authors: D. G. Thaler, C. V. Ravishankar
  year: 1998
  venue: IEEE/ACM Transactions on Networking 6(1), pp. 1-14
  url: https://www.eecs.umich.edu/techreports/cse/96/CSE-TR-316-96.pdf
- id: eisenbud2016
  title: "Maglev: A Fast and Reliable Software Network Load Balancer"
  authors: D. E. Eisenbud, C. Yi, C. Contavalli, C. Smith, R. Kononov, E. Mann-Hielscher, A. Cilingiroglu, B. Cheyney, W. Shang, J. D. Hosein
  year: 2016
  venue: NSDI '16, pp. 523-535
  url: https://www.usenix.org/conference/nsdi16/technical-sessions/presentation/eisenbud
- id: mirrokni2018
  title: Consistent Hashing with Bounded Loads
  authors: V. Mirrokni, M. Thorup, M. Zadimoghaddam
  year: 2018
  venue: SODA '18, pp. 587-604
  url: https://arxiv.org/abs/1608.01350
- id: appleton2015
  title: Multi-Probe Consistent Hashing
  authors: B. Appleton, M. O'Reilly
  year: 2015
  venue: arXiv:1505.00062
  url: https://arxiv.org/abs/1505.00062
- id: mendelson2021
  title: "AnchorHash: A Scalable Consistent Hash"
  authors: G. Mendelson, S. Vargaftik, K. Barabash, D. H. Lorenz, I. Keslassy, A. Orda
  year: 2021
  venue: IEEE/ACM Transactions on Networking 29(2), pp. 517-528
  url: https://arxiv.org/abs/1812.09674

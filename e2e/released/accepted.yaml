# Deliberate changes, under the last release that had the old behavior: `- { change: the reported line, because: why no
# caller breaks }`. `*` is a wildcard.
20e7b5d:
  - change: 'answers run_simulation.*: was always there, and may be missing'
    because: with "variant":"list", the result contains only names. In the release, that call failed.
  - change: 'answers check_model.*: was always there, and may be missing'
    because: with "variant":"list", the result contains only names. In the release, that call failed.
  - change: 'arguments prepare_handoff.to: took string ..64, takes string 1..64*'
    because: an empty name was always rejected; the schema now states that.
  - change: 'commands quorate serve.--files: was string, is list'
    because: the flag now accepts several folders. A single folder works as before.
  - change: 'resources /.well-known/agent-card.json: is gone'
    because: the card advertised an A2A agent that never existed.
  - change: 'check_history *"r(x,0)w(y,1)|r(y,0)w(x,1)"*.strongest_not_ruled_out[0]: was "strong-snapshot-isolation", is "snapshot-isolation"'
    because: such a history has no real-time order, so the released value contradicted the verdicts of similar histories.
  - change: 'review_solution *.verdict: was "holds", is "unknown"'
    because: the design was reported as valid although most of its prose had not been checked. Structured claims are checked, and the result lists the rest.
  - change: 'review_solution *.valid: was true, is false'
    because: as above. A design with only structured claims is still valid.
  - change: 'review_solution *.verdict: was "violated", is "unknown"'
    because: a false claim in prose is now listed as unchecked instead of refuted, and the design is still not valid.
  - change: 'review_solution *.violations[0]: is gone'
    because: as above.
  - change: 'review_solution *.claims_checked: was 3, is 2'
    because: the prose claim is not counted as checked.
  - change: 'analyze_consistency *.guarantees[0]: is gone'
    because: with clock skew, a client may miss its own write, so read-your-writes holds only without faults. It is still in guarantees_without_faults.
  - change: 'generate_retry_config *.idempotency.window_s: was 300, is 86400'
    because: keys that expire after five minutes let a user or a job repeat a payment an hour later. One day is typical for HTTP APIs.
  - change: 'generate_retry_config *.herd[0].*'
    because: the clients, network and server are assumed, so the figure is rounded to two digits.
  - change: 'generate_retry_config *.overload[0].load_after: was 0.815, is 0.81'
    because: as above.
  - change: 'tune_timeouts *.failover_ms.*'
    because: disk latency and tail latency are assumed, so the figures are rounded to two digits.
  - change: 'tune_timeouts *.false_election_rate: was 2.4202e-94, is 0'
    because: such a rate covers only the network, and ignores the disk stalls and pauses that do cause elections.
c8bd43fd:
  - change: 'generate_retry_config {"initial_delay_ms":2000,*.policy.max_delay_ms: was 5000, is 16000'
    because: the default cap shortened the delays that the call gave.
  - change: 'generate_retry_config {"initial_delay_ms":2000,*.total_wait_ms.*: was 16000, is 30000'
    because: as above.
  - change: 'analyze_consistency *"cassandra"*.violates[0].needs_fault: was false, is true'
    because: the release ignored Cassandra's blocking read repair, so it reported a violation that needs a fault as one that does not.
  - change: 'generate_retry_config *"envoy"*.warnings[0].rule: was "endless_call", is "no_attempt_timeout"'
    because: Envoy's default route timeout ends the call after 15 s, so it is not endless.
  - change: 'answers analyze_consistency.pacelc: was always there, and may be missing'
    because: the class is absent only for a product without a consistency model. In the release, that call failed.
  - change: 'answers tune_timeouts.*: was always there, and may be missing'
    because: the settings and figures are absent only for a name that mentions no modeled product. In the release, that call failed.
  - change: 'generate_retry_config *"grpc"*.longest_call_ms: was 5900, is 10000'
    because: a gRPC service config has no timeout per attempt, so only the deadline bounds the call.
  - change: 'arguments prepare_handoff.*[]: took string /^[a-z0-9][a-z0-9_-]{0,63}$/, takes string 1..64'
    because: every name that matched the pattern is still accepted, and so are names such as "db:schema-reviewer".
  - change: 'names skill: was distributed-systems, is distributed-systems *'
    because: the released skill keeps its name, and another skill was added.
  - change: 'commands quorate maelstrom test.--latency-dist: left out, it was "constant", and is not set'
    because: the tool now supplies the same default, so that it can detect when an explicit value has no effect.
  - change: 'commands quorate maelstrom test.--topology: left out, it was "grid", and is not set'
    because: the tool now supplies the same default, so that it can detect when an explicit value has no effect.
  - change: 'fields analyze_consistency {"system":* .cheapest[].*: is gone'
    because: the list had one configuration with a leader and one without, and only one of these kinds can apply to a product. The missing fields belong to the other kind.
  - change: 'fields analyze_consistency {"system":"cassandra","settings":{"read":"SERIAL","write":"SERIAL"}*: is gone'
    because: serial reads and writes are linearizable, so the released violations were wrong.
  - change: 'fields analyze_consistency {"system":"cloudnative-pg"*: is gone'
    because: the release answered for PostgreSQL without automatic failover, which does not describe this operator. The result now says that it is not modeled.
  - change: 'fields run_simulation {"system":"cloudnative-pg"*: is gone'
    because: as above.
  - change: 'fields plan_partitions *"system":"dynamodb"* .references[].*: is gone'
    because: the list is empty, because the paper on consistent hashing does not describe the placement of DynamoDB.
  - change: 'fields plan_partitions {"system":"kafka",* brief .placement: is gone'
    because: the object was always empty in a call that only sizes a topic.
  - change: 'fields plan_recovery *"two leaders accept writes"*: is gone'
    because: the lists are empty, because a description never selects a runbook that discards the data of a running node. The summary names the scenario to set.
  - change: 'fields plan_recovery {"system":"mysql-group-replication","scenario":"quorum-lost"} * .steps[].stop_if_verified: is gone'
    because: that step waited for a majority that restarted servers cannot restore.
  - change: 'fields solve_problem *"system":"redpanda"* .configuration.*_ms: is gone'
    because: the values were the timeouts of the Raft paper, not those of Redpanda.
  - change: 'fields generate_retry_config {"operation":"POST /orders"* .warnings[].*: is gone'
    because: the list is empty, because the settings no longer retry errors that may follow the effect of an operation that is not idempotent.
  - change: 'run_simulation {"system":"etcd",*}.metrics.*: was *, is *'
    because: the released figures came from the timeouts of the Raft paper, and not from those of etcd.
215af5a5:
  - change: 'analyze_quorum {"system":"kafka","node_count":3,"settings":{"min.insync.replicas":2},"down":["n1"]*.verdict: was "holds", is "unknown"'
    because: the verdict assumed three replicas, but a topic has one by default. The result asks for the replication factor.
  - change: 'fields test_implementation *"schedules":5*scenario.steps[].count: is gone'
    because: the shrunk scenario names its requests instead of a load step. A load step still has this field.
  - change: 'fields test_implementation *"schedules":5*scenario.steps[].ms: is gone'
    because: as above.
  - change: 'arguments check_specification.max_states: left out, it was 100000000, and is 1400000000'
    because: the default is still the maximum, and the unchanged memory limit ends a search first.
  - change: 'fields analyze_quorum {"system":"cassandra","sites":{"a":3,"b":1}} brief .*: is gone'
    because: the released verdict was wrong. A brief result has exercised and checks only to qualify holds.
  - change: 'fields plan_recovery {"system":"etcd","scenario":"* dead*"} * .outline: is gone'
    because: the outline stood in for the steps, which a plain statement gets again.
  - change: 'answers test_implementation.*scenario.workload: was word *, is string'
    because: a scenario repeats the requested workload, which may now be a file. A released call still gets a name.
  - change: 'answers test_implementation.*scenario.steps[].body{}: was object, is any'
    because: the requests of a workload file may contain any JSON. Those of the released workloads are unchanged.
  - change: 'analyze_quorum {"system":"kafka","node_count":3,"settings":{"min.insync.replicas":2},"down":["n1"],*: was *'
    because: the figures assumed three replicas, although the settings leave Kafka's default of one. The summary gives both cases.
d08a1168: []
8ace0ccf: []
77d62f9c:
  - change: 'names skill: was distributed-systems testing-distributed-code, is distributed-systems * testing-distributed-code'
    because: the released skills keep their names, and another skill was added.
a7655a1c:
  - change: 'fields solve_problem *"system":* .alternatives[].*: is gone'
    because: the list is empty for a product that does not run the protocol of the generic design, which its entries described.
  - change: 'fields solve_problem *"system":* .references[].*: is gone'
    because: as above.
  - change: 'fields solve_problem *"system":*.evidence[].run: is gone'
    because: the stored runs were those of textbook Raft, and no evidence about the product.
e0db70a4:
  - change: 'fields generate_retry_config *"kafka-producer"* .warnings[].*: is gone'
    because: the list is empty. Its warning described 5 attempts and advised a retry budget, which the producer does not have.
e3d15a8f: []
21a2c735:
  - change: 'analyze_quorum *"no_write_loss":true*.exercised.properties: was 3, is 2'
    because: the release also required availability, which the call did not ask for.

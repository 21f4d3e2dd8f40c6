# Deliberate changes, under the last release that had the old behavior: `- { change: the reported line, because: why no
# caller breaks }`. `*` is a wildcard.
20e7b5d:
  - change: 'answers run_simulation.*: was always there, and may be missing'
    because: asked for a list of names ("variant":"list"), it answers only names. Released, that was a failure.
  - change: 'answers check_model.*: was always there, and may be missing'
    because: asked for a list of names ("variant":"list"), it answers only names. Released, that was a failure.
  - change: 'arguments prepare_handoff.to: took string ..64, takes string 1..64'
    because: an empty name was always refused; the schema now says so.
  - change: 'commands quorate serve.--files: was string, is list'
    because: it takes several folders now. One folder is written as before.
  - change: 'resources /.well-known/agent-card.json: is gone'
    because: the card promised an agent that speaks A2A, and there never was one.
  - change: 'check_history *"r(x,0)w(y,1)|r(y,0)w(x,1)"*.strongest_not_ruled_out[0]: was "strong-snapshot-isolation", is "snapshot-isolation"'
    because: such a history knows nothing of real time, and what was named as not ruled out contradicted the verdict of others of its kind.
  - change: 'review_solution *.verdict: was "holds", is "unknown"'
    because: the design was called valid although most of its sentences had not been checked. Claims in fields are, and the answer lists the rest.
  - change: 'review_solution *.valid: was true, is false'
    because: the same; a design whose claims stand in fields is called valid as before.
  - change: 'review_solution *.verdict: was "violated", is "unknown"'
    because: a false sentence is no longer found out, but listed as not checked, and the design is still not called valid.
  - change: 'review_solution *.violations[0]: is gone'
    because: the same.
  - change: 'review_solution *.claims_checked: was 3, is 2'
    because: the sentence is not counted as checked.
  - change: 'analyze_consistency *.guarantees[0]: is gone'
    because: with timestamps from clocks that differ, a client may miss its own write, so read-your-writes is kept only while nothing fails. It still is in guarantees_without_faults.
  - change: 'generate_retry_config *.idempotency.window_s: was 300, is 86400'
    because: keys that are forgotten after five minutes let a user or a job repeat a payment an hour later. A day is usual for HTTP APIs.
  - change: 'generate_retry_config *.herd[0].*'
    because: clients, network and server are assumed, so the figure has two digits.
  - change: 'generate_retry_config *.overload[0].load_after: was 0.815, is 0.81'
    because: the same.
  - change: 'tune_timeouts *.failover_ms.*'
    because: disks and the slowest round trips are assumed, so the figures have two digits.
  - change: 'tune_timeouts *.false_election_rate: was 2.4202e-94, is 0'
    because: such a rate is that of the network alone, and says nothing of disks and pauses, which do make leaders change.
c8bd43fd:
  - change: 'commands quorate maelstrom test.--latency-dist: left out, it was "constant", and is not set'
    because: the tool now supplies the same default, so that it can tell when the user's own value has no effect.
  - change: 'commands quorate maelstrom test.--topology: left out, it was "grid", and is not set'
    because: the tool now supplies the same default, so that it can tell when the user's own value has no effect.

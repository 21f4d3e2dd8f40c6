# n2 forgets its vote when it hears from the winner, and votes again in the same term.
nodes: 3
steps:
  - { do: elect, node: n0 }
  # n2 misses an entry, so it will reject the winner's no-op. The restart makes n0 a follower.
  - { do: partition, groups: [[n2]] }
  - { do: write, node: n0, value: 1 }
  - { do: crash, node: n0, ms: 0 }
  - { do: partition, groups: [[n0, n2], [n1, n2]] }
  - { do: hold, from: n1, type: request_vote }
  - { do: timeout, node: n1 }
  - { do: elect, node: n0, ms: 0 }
  - { do: wait_for_message, from: n2, type: append_entries_res }
  - { do: release }
  - { do: advance, ms: 10 }
  # Both lead term 2.
  - { do: write, node: n0, value: 2 }
  - { do: read, node: n1 }

majority_for: writes
nodes: 3
steps:
  - { do: wait_for_leader }
  - { do: write, value: 1, outcome: ok }
  - { do: crash }
  - { do: restart }

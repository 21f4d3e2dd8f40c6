topic: scenarios

# The seeds select a different bug for each case.
cases:
  - id: scenario-raft-1
    headline: true
    generate: { family: raft-scenario, size: 20, seed: 1 }
  - id: scenario-raft-2
    headline: true
    generate: { family: raft-scenario, size: 20, seed: 2 }
  - id: scenario-raft-3
    headline: true
    generate: { family: raft-scenario, size: 20, seed: 4 }
  - id: scenario-raft-4
    headline: true
    generate: { family: raft-scenario, size: 20, seed: 5 }
  - id: scenario-raft-5
    headline: true
    generate: { family: raft-scenario, size: 20, seed: 6 }
  - id: scenario-raft-6
    headline: true
    generate: { family: raft-scenario, size: 20, seed: 12 }
  - id: scenario-raft-7
    headline: true
    generate: { family: raft-scenario, size: 20, seed: 9 }

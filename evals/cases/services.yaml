topic: services

# The seeds select a different bug for each case.
cases:
  - id: service-test-1
    headline: true
    generate: { family: service-test, size: 4, seed: 1 }
  - id: service-test-2
    headline: true
    generate: { family: service-test, size: 4, seed: 2 }
  - id: service-test-3
    headline: true
    generate: { family: service-test, size: 4, seed: 7 }
  - id: service-test-4
    headline: true
    large: true
    generate: { family: service-test, size: 4, seed: 3 }

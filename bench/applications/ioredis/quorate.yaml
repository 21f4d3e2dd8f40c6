service: node server.mjs
redis: true
faults: [failover]
actions:
  - { post: /visits }

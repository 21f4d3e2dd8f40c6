service: node server.mjs
postgres: schema.sql
env: { READ_URL: $REPLICA_DATABASE_URL }
faults: [lag]
actions:
  - { get: /users }
never:
  request failed: select body from quorate.attempts where not ok

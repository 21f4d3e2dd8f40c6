service: node server.mjs
postgres: schema.sql
env: { READ_PORT: $REPLICA_PGPORT }
actions:
  - [{ get: /users }, { post: /users, expect: '"id":' }, { post: /users, expect: '"id":' }]

service: node server.mjs
mysql: schema.sql
faults: [failover]
actions:
  - { post: /notes }

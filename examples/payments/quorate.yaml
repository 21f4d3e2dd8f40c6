service: node server.cjs
workers: { relay: node server.cjs relay }
postgres: schema.sql
stubs: [provider]
actions:
  - { post: /pay, headers: { Idempotency-Key: k1 }, json: { amount: 50 }, times: 2 }
never:
  charged twice: select from quorate.calls where not replayed having count(*) > 1
finally:
  left unsent: select from outbox where not sent
  never charged: select from payments where not exists (select from quorate.calls)

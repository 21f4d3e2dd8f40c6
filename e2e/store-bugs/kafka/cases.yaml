common:
  postgres: schema.sql
  kafka: true
  never:
    credited twice: select payment from credits group by payment having count(*) > 1
cases:
  early-commit: &consumer
    workers: { consumer: { run: node service.cjs consumer, times: 2 } }
    actions: [{ publish: payments, json: { id: $ACTOR }, times: 2 }]
    # A duplicate can then only be a redelivery.
    retry: { attempts: 1 }
    finally:
      not credited: select from quorate.records where body->>'id' not in (select payment from credits)
  no-inbox: *consumer
  swallowed-error: *consumer
  no-acks: &outbox
    service: node service.cjs api
    workers: { relay: node service.cjs relay, consumer: node service.cjs consumer }
    actions: [{ post: /payments/p1 }]
    never:
      phantom payment: select payment from credits where payment not in (select id from payments)
    finally:
      not credited: select id from payments where id not in (select payment from credits)
  dual-write: *outbox
  early-produce: *outbox

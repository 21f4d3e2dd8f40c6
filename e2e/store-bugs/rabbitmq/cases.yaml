common:
  postgres: schema.sql
  rabbitmq: true
  never:
    credited twice: select payment from credits group by payment having count(*) > 1
cases:
  early-ack: &consumer
    workers: { consumer: { run: node service.cjs consumer, times: 2 } }
    actions: [{ publish: payments, json: { id: $ACTOR }, times: 2 }]
    # A duplicate can then only be a redelivery.
    retry: { attempts: 1 }
    finally:
      not credited: select from quorate.messages where body->>'id' not in (select payment from credits)
  no-inbox: *consumer
  auto-ack: *consumer
  reject-on-error: *consumer
  no-confirm: &outbox
    service: node service.cjs api
    workers: { relay: node service.cjs relay, consumer: node service.cjs consumer }
    actions: [{ post: /payments/p1 }]
    finally:
      not credited: select id from payments where id not in (select payment from credits)
  dual-write: *outbox

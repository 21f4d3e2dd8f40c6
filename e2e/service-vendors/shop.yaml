service: node shop.cjs
postgres: schema.sql
stubs:
  stripe: { webhook: /webhook }
actions:
  buyer: [{ post: /order }, { post: /refund }]
never:
  charged twice: select from quorate.events where type = 'charge.succeeded' having count(*) > 1
  shipped twice: select from shipments having count(*) > 1
finally:
  never shipped: select from quorate.events where type = 'charge.succeeded' and not exists (select from shipments)
  refund forgotten: select status from orders, quorate.events where type = 'charge.refunded' and status <> 'refunded'
  still reserved: select status from orders, quorate.events where type = 'charge.failed' and status = 'reserved'

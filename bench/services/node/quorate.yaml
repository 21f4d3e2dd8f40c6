service: node shop.mjs serve
workers: { relay: node shop.mjs relay }
postgres: node shop.mjs migrate
redis: true
stubs: [warehouse]
setup:
  - { post: /products, json: { sku: lamp, stock: 1 } }
actions:
  ann: { post: /orders, json: { id: o1, sku: lamp } }
  bob: { post: /orders, json: { id: o2, sku: lamp } }
  visitor: { get: /products/lamp }
never:
  oversold: select from orders having count(*) > 1
  shipped twice: select body from quorate.calls where not replayed group by body having count(*) > 1
finally:
  never shipped: select id from orders except select body->>'order' from quorate.calls
  stale cache: select stock, value from products join quorate.redis on key = 'product:' || sku where (value::jsonb->>'stock')::int <> stock

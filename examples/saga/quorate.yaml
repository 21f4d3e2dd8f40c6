services:
  orders: { folder: orders, run: node server.cjs, postgres: schema.sql }
  stock: { folder: stock, run: node server.cjs, postgres: schema.sql }
actions:
  - { service: orders, post: /orders, json: { id: o1, item: 1 } }
never:
  confirmed without stock: select id from orders.orders where status = 'confirmed' except select order_id from stock.reservations where active
finally:
  reserved without an order: select order_id from stock.reservations where active except select id from orders.orders where status = 'confirmed'

service: node server.cjs
postgres: schema.sql
stubs:
  stripe: { webhook: /webhooks/stripe }
actions:
  buyer:
    - { post: /checkout, save: { url: url } }
    - { pay: $url }
never:
  two tickets for one payment: select purchase from tickets group by purchase having count(*) > 1
finally:
  charged without a ticket: select from quorate.events where type = 'charge.succeeded' and not exists (select from tickets)

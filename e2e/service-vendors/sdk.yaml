service: sh -c "$SDK_COMMAND"
stubs:
  stripe: { webhook: { to: /webhook, events: [payment_intent.succeeded] }, outcomes: false }
actions: [{ post: /pay }]
faults: [delay]
finally:
  not refunded: select where not exists (select from quorate.events where type = 'charge.refunded')

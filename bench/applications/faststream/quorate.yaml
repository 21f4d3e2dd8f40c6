workers:
  consumer: venv/bin/python consumer.py
kafka: true
stubs: [mail]
actions:
  - { publish: orders, json: { id: $ACTOR }, times: 2 }
finally:
  record lost: select body->>'id' from quorate.records except select key from quorate.calls

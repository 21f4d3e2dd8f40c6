service: venv/bin/python invoices.py serve
workers: { mailer: venv/bin/python invoices.py work }
postgres: venv/bin/python invoices.py migrate
redis: true
stubs: [mail]
actions:
  ann: { put: /invoices/i1, json: { amount: 50 } }
  bob: { put: /invoices/i2, json: { amount: 70 } }
never:
  mailed twice: select body from quorate.calls where not replayed group by body having count(*) > 1
finally:
  never mailed: select number from invoices where not mailed

service: node jobs.mjs
workers: { worker: node jobs.mjs work }
redis: true
stubs: [mail]
actions:
  - { post: /o1 }
never:
  sent twice: select from quorate.calls where not replayed having count(*) > 1
finally:
  job lost: select path from quorate.responses where ok except select key from quorate.calls

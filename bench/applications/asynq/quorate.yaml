service: ./jobs
workers: { worker: ./jobs work }
redis: true
stubs: [mail]
actions:
  - { post: /o1 }
finally:
  job lost: select path from quorate.responses where ok except select key from quorate.calls

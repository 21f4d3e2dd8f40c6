service: puma -w 2 -e production -b tcp://127.0.0.1:$PORT
workers: { sidekiq: sidekiq -r ./jobs.rb -c 2 }
redis: true
stubs: [mail]
actions:
  - { post: /o1 }
finally:
  job lost: select path from quorate.responses where ok except select key from quorate.calls

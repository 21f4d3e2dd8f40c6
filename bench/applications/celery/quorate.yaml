service: venv/bin/gunicorn -b 127.0.0.1:$PORT shop:web
workers:
  worker: venv/bin/celery -A shop worker -c 2
  beat: venv/bin/celery -A shop beat --scheduler celery.beat:Scheduler
redis: true
stubs: [mail]
actions:
  - { post: /o1 }
never:
  sent twice: select from quorate.calls where not replayed having count(*) > 1
finally:
  job lost: select path from quorate.responses where ok except select key from quorate.calls

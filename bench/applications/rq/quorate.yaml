service: venv/bin/gunicorn -b 127.0.0.1:$PORT jobs:web
workers: { worker: venv/bin/rq worker --url $REDIS_URL }
redis: true
actions:
  - { post: /reports }
finally:
  the worker stopped consuming: select key from quorate.redis where key = 'rq:queue:default'
  job waits for a finished job: >
    select child.key from quorate.redis child join quorate.redis parent on parent.key = 'rq:job:' || (child.json->>'dependency_id')
    where child.json->>'status' = 'deferred' and parent.json->>'status' = 'finished'

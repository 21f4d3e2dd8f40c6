service: venv/bin/gunicorn -b 127.0.0.1:$PORT jobs:web
workers: { worker: { run: venv/bin/arq jobs.Worker, times: 2 } }
redis: true
actions:
  - { post: /exports }
never:
  retry ran early: select value from quorate.redis where case when key = 'early_ms' then value::bigint > 100 end
finally:
  job still queued: select key from quorate.redis where key = 'arq:queue'

service: venv/bin/gunicorn -b 127.0.0.1:$PORT app:web
workers: { consumer: venv/bin/python -m huey.bin.huey_consumer app.huey --no-periodic }
redis: true
stubs: [mailer]
# The fix lets new workers read old jobs. Old workers still cannot read new jobs.
upgrade: { from: ../old, order: [workers, service] }
actions:
  - { post: /welcome/ann }

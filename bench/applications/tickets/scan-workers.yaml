service: venv/bin/gunicorn -b 127.0.0.1:$PORT app:web
postgres: schema.sql
redis: true
workers:
  celery: venv/bin/celery -A app.jobs worker --pool solo --without-gossip --without-mingle
  beat: venv/bin/celery -A app.jobs beat
  exports: venv/bin/python app.py

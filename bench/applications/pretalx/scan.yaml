service: venv/bin/gunicorn -b 127.0.0.1:$PORT pretalx.wsgi
workers: { celery: venv/bin/celery -A pretalx.celery_app worker --pool solo --without-gossip --without-mingle }
postgres: venv/bin/python seed.py
redis: true
timeout_seconds: 400
env:
  DJANGO_SETTINGS_MODULE: settings
  PYTHONPATH: .
  PRETALX_DATA_DIR: data
  PRETALX_DB_TYPE: postgresql
  PRETALX_DB_NAME: $PGDATABASE
  PRETALX_CELERY_BROKER: $REDIS_URL
  PRETALX_CELERY_BACKEND: $REDIS_URL
  PRETALX_REDIS: $REDIS_URL
  PRETALX_SITE_URL: http://127.0.0.1

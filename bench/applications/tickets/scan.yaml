service: venv/bin/gunicorn -b 127.0.0.1:$PORT app:web
postgres: schema.sql
redis: true

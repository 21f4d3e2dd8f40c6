service: venv/bin/gunicorn -w 2 -b 127.0.0.1:$PORT 'django.core.wsgi:get_wsgi_application()'
postgres: venv/bin/python seed.py
timeout_seconds: 300
env: { DJANGO_SETTINGS_MODULE: settings }

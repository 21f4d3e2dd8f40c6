service: venv/bin/gunicorn -b 127.0.0.1:$PORT 'django.core.wsgi:get_wsgi_application()'
env: { DJANGO_SETTINGS_MODULE: settings }
postgres: venv/bin/python -m django migrate

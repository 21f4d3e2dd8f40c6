service: venv/bin/gunicorn -b 127.0.0.1:$PORT 'django.core.wsgi:get_wsgi_application()'
env: { DJANGO_SETTINGS_MODULE: settings }
postgres: venv/bin/python -m django migrate
actions:
  - { post: /login, form: { username: ann, password: mistyped }, times: 2 }
never:
  duplicate attempt record: select username from axes_accessattempt group by username, ip_address, user_agent having count(*) > 1

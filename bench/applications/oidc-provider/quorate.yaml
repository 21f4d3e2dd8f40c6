service: venv/bin/gunicorn -b 127.0.0.1:$PORT 'django.core.wsgi:get_wsgi_application()'
env: { DJANGO_SETTINGS_MODULE: settings }
postgres: venv/bin/python seed.py
actions:
  - post: /token
    form: { grant_type: authorization_code, code: c1, client_id: shop, client_secret: test, redirect_uri: "http://shop.test/" }
    times: 2
never:
  one code gave two tokens: select count(*) from quorate.responses where ok having count(*) > 1

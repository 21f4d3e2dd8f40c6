service: venv/bin/gunicorn -b 127.0.0.1:$PORT 'django.core.wsgi:get_wsgi_application()'
env: { DJANGO_SETTINGS_MODULE: settings }
postgres: venv/bin/python -m django migrate
upgrade: { from: ../old, order: [stop, migrate, service] }
setup:
  - { post: /clients, form: { client_id: shop, client_secret: test } }
actions:
  - - { post: /token, form: { grant_type: password, username: ann, password: test, client_id: shop, client_secret: test }, save: { token: access_token } }
    - { get: /report, headers: { Authorization: Bearer $token } }

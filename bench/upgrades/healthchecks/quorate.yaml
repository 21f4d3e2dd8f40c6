service: venv/bin/gunicorn --bind 127.0.0.1:$PORT hc.wsgi
postgres: venv/bin/python migrate_and_seed.py
env:
  { DB: postgres, DB_HOST: $PGHOST, DB_PORT: $PGPORT, DB_NAME: $PGDATABASE, DB_USER: $PGUSER, DB_PASSWORD: $PGPASSWORD, ALLOWED_HOSTS: '*' }
scan:
  recording:
    - { get: /accounts/login/, save: { csrf: { form: csrfmiddlewaretoken } } }
    - post: /accounts/login/
      form: { action: login, email: ann@example.com, password: correct-horse, csrfmiddlewaretoken: $csrf }
      status: 302
    - post: /api/v3/checks/
      headers: &key { X-Api-Key: benchmark-key-with-32-characters }
      json: { name: Backup, schedule: 0 3 * * *, tz: Europe/Kiev, channels: '*' }
      save: { check: uuid }
    - { post: /ping/$check, body: done }
    - { post: /api/v3/checks/$check, headers: *key, json: { desc: Nightly } }
    - { get: /checks/$check/details/ }
    - { get: /api/v3/checks/$check/pings/, headers: *key }
    - { post: /api/v3/checks/$check/pause, headers: *key, json: {} }
    - { get: /api/v3/checks/, headers: *key }
    - { get: /accounts/profile/ }

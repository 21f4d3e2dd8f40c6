service: venv/bin/gunicorn --bind 127.0.0.1:$PORT 'CTFd:create_app()'
postgres: venv/bin/python manage.py db upgrade
redis: true
env: { SECRET_KEY: bench, UPDATE_CHECK: 'false', SERVER_SENT_EVENTS: 'false', LOG_FOLDER: $TMPDIR }
setup:
  - { get: /setup, save: { nonce: { form: nonce } } }
  - post: /setup
    form: { ctf_name: Games, ctf_description: Test, user_mode: users, name: ann, email: ann@example.com, password: correct-horse, nonce: $nonce }
    status: 302
scan:
  recording:
    - { get: /settings, save: { csrf: { match: 'csrfNonce.: "(\w+)"' } } }
    - post: /api/v1/challenges
      headers: &csrf { CSRF-Token: $csrf }
      json: { name: Warmup, category: Web, description: Find it, value: 100, state: visible, type: standard }
      save: { challenge: data.id }
    - { post: /api/v1/flags, headers: *csrf, json: { challenge_id: $challenge, type: static, content: flag } }
    - { patch: /api/v1/challenges/$challenge, headers: *csrf, json: { value: 200, max_attempts: 5 } }
    - { post: /api/v1/challenges/attempt, headers: *csrf, json: { challenge_id: $challenge, submission: flag } }
    - { put: /api/v1/challenges/$challenge/ratings, headers: *csrf, json: { value: 1 } }
    - { get: /api/v1/challenges }
    - { get: /api/v1/challenges/$challenge }
    - { get: /api/v1/submissions }

# The bug is a 500 without a fault, which needs no check.
service: venv/bin/gunicorn -w 2 -b 127.0.0.1:$PORT 'django.core.wsgi:get_wsgi_application()'
postgres: venv/bin/python seed.py
timeout_seconds: 300
env: { DJANGO_SETTINGS_MODULE: settings }
setup:
  - { get: /admin/login/, save: { csrf: { cookie: csrftoken } } }
  - post: /admin/login/
    form: { username: ann, password: secret, csrfmiddlewaretoken: $csrf }
    status: 302
    save: { csrf: { cookie: csrftoken } }
actions:
  - post: /admin/pages/add/wagtailcore/page/2/
    headers: { X-CSRFToken: $csrf }
    form: { title: page $ACTOR, slug: page-$ACTOR, action-publish: "1", comments-TOTAL_FORMS: "0", comments-INITIAL_FORMS: "0" }
    status: 302
    times: 2
finally:
  published page is missing: select 'page ' || actor from quorate.responses where ok except select title from wagtailcore_page where live

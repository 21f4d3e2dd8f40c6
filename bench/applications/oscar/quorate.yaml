# The bug is a deadlock without a fault, which needs no check.
service: venv/bin/gunicorn -w 2 -b 127.0.0.1:$PORT 'django.core.wsgi:get_wsgi_application()'
postgres: venv/bin/python seed.py
timeout_seconds: 300
env: { DJANGO_SETTINGS_MODULE: settings }
actions:
  ann: &order
    post: /checkout/preview/
    headers: { Cookie: sessionid=5k2m8x1q7w4e9r3t6y0session$ACTOR; csrftoken=aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa }
    form: { action: place_order, csrfmiddlewaretoken: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa }
    status: 302
  bob: *order
finally:
  allocated stock differs from the orders: >
    select id, num_allocated from partner_stockrecord stock
    where coalesce(num_allocated, 0) <> (select count(*) from order_line where stockrecord_id = stock.id)

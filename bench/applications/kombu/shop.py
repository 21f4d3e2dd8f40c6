import os
import urllib.request

from celery import Celery

app = Celery("shop", broker=os.environ["REDIS_URL"])
app.conf.update(task_acks_late=True, broker_connection_retry_on_startup=True)


@app.task(autoretry_for=(OSError,))
def notify(order):
    urllib.request.urlopen(urllib.request.Request(os.environ["MAIL_URL"] + "/send", b"{}", {"Idempotency-Key": order})).read()


def web(environ, start_response):
    notify.delay(environ["PATH_INFO"])
    start_response("202 Accepted", [])
    return []

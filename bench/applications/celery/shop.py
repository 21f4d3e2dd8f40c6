"""A correct job. The Redis broker can lose a message after BRPOP, so a periodic task enqueues unsent orders again."""
import os
import urllib.request

from celery import Celery
from redis import Redis

redis = Redis.from_url(os.environ["REDIS_URL"], decode_responses=True)
app = Celery("shop", broker=os.environ["REDIS_URL"])
app.conf.update(task_acks_late=True, broker_connection_retry_on_startup=True, broker_connection_max_retries=None)
app.conf.beat_schedule = {"sweep": {"task": "shop.sweep", "schedule": 60}}


@app.task
def notify(order):
    urllib.request.urlopen(urllib.request.Request(os.environ["MAIL_URL"] + "/send", b"{}", {"Idempotency-Key": order})).read()
    redis.srem("unsent", order)


@app.task
def sweep():
    for order in redis.smembers("unsent"):
        notify.delay(order)


def web(environ, start_response):
    redis.sadd("unsent", environ["PATH_INFO"])
    notify.delay(environ["PATH_INFO"])
    start_response("202 Accepted", [])
    return []

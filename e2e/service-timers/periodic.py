"""Finishes the job with Celery beat. A task that is delivered late expires."""
import os

from celery import Celery
from redis import Redis

redis = Redis.from_url(os.environ["REDIS_URL"])
app = Celery(broker=os.environ["REDIS_URL"])
app.conf.beat_schedule = {"finish": {"task": "periodic.finish", "schedule": 120, "options": {"expires": 30}}}


@app.task
def finish():
    redis.smove("pending", "done", "job")

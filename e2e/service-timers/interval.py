"""Finishes the job with APScheduler, which skips a run that is more than a second late."""
import os

from apscheduler.schedulers.blocking import BlockingScheduler
from redis import Redis

redis = Redis.from_url(os.environ["REDIS_URL"])
scheduler = BlockingScheduler(timezone="UTC")
scheduler.add_job(lambda: redis.smove("pending", "done", "job"), "interval", minutes=5)
scheduler.start()

"""A job defers itself once, and then records how long before its due time it ran."""
import asyncio
import os
import time

from arq import Retry, create_pool
from arq.connections import RedisSettings

REDIS = RedisSettings.from_dsn(os.environ["REDIS_URL"])


async def export(context):
    if context["job_try"] == 1:
        raise Retry(defer=2)
    await context["redis"].set("early_ms", context["score"] - int(time.time() * 1000))


class Worker:
    functions = [export]
    redis_settings = REDIS
    job_timeout = 5


async def enqueue():
    redis = await create_pool(REDIS)
    try:
        await redis.enqueue_job("export", _job_id="export")
    finally:
        await redis.close(close_connection_pool=True)


def web(environ, start_response):
    asyncio.run(enqueue())
    start_response("202 Accepted", [])
    return []

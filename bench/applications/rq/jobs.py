import os

from redis import Redis
from rq import Queue

queue = Queue(connection=Redis.from_url(os.environ["REDIS_URL"]))


def web(environ, start_response):
    render = queue.enqueue(print, "render", result_ttl=-1)
    queue.enqueue(print, "publish", depends_on=render)
    start_response("202 Accepted", [])
    return []

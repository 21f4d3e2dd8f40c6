import os
from threading import Thread
from urllib.request import urlopen

from huey import RedisHuey

Thread.isAlive = Thread.is_alive  # These releases predate Python 3.9.
huey = RedisHuey("mail", url=os.environ["REDIS_URL"])


@huey.task(name="welcome")  # The default name of a task changed in the same release.
def welcome(user):
    urlopen(os.environ["MAILER_URL"] + "/send", user.encode()).close()


def web(environ, start_response):
    welcome(environ["PATH_INFO"].split("/")[-1])
    start_response("202 Accepted", [])
    return []

"""A correct service. Its job uses a table that no request does."""
import os
from contextlib import closing

import psycopg2
from apscheduler.schedulers.background import BackgroundScheduler
from flask import Flask

STATEMENTS = {"notes": "insert into notes default values", "likes": "update notes set likes = likes + 1"}
app = Flask(__name__)


def execute(sql):
    with closing(psycopg2.connect(os.environ["DATABASE_URL"])) as connection:
        connection.autocommit = True
        connection.cursor().execute(sql)


@app.post("/<name>")
def write(name):
    execute(STATEMENTS[name])
    return ""


if "SCHEDULER" in os.environ:
    scheduler = BackgroundScheduler()
    scheduler.add_job(execute, "interval", ["delete from tokens where expires_at < now()"], minutes=30)
    scheduler.start()
app.run(port=int(os.environ["PORT"]))

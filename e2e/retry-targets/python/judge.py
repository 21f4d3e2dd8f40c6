"""Uses the emitted settings as their users would, and prints as JSON for each target the waits in ms between the attempts that a failing server saw."""

import importlib.util
import json
import os
import signal
import subprocess
import sys
import time
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from threading import Thread

import boto3
import requests
from botocore.exceptions import ClientError
from celery import Celery, Task
from temporalio.api.common.v1 import RetryPolicy

TRIES = 20
AWS_TRIES = 5  # a client takes half a second to make
QUIET_S = 16  # Celery notices a lost process after 10
attempts = []


class Failing(BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers["content-length"]))
        self.do_GET()

    def do_GET(self):
        attempts.append(time.perf_counter())
        self.send_response(503)
        self.send_header("content-length", "0")
        self.end_headers()

    def log_message(self, *_):
        pass


def emitted(name):
    """The file as a module, which cannot have its own name: that is the library's."""
    specification = importlib.util.spec_from_file_location(f"emitted_{name}", f"{name}.py")
    module = importlib.util.module_from_spec(specification)
    specification.loader.exec_module(module)
    return module


def waits(call):
    attempts.clear()
    try:
        call()
    except (requests.RequestException, ClientError):
        pass
    return [1000 * (later - earlier) for earlier, later in zip(attempts, attempts[1:])]


def countdowns(retries):
    """Without a broker a task is run again at once, so the waits are those that Celery asks the broker for."""
    asked = []

    class Watched(Task):
        def retry(self, *args, countdown=None, **options):
            asked.append(1000 * countdown)
            return super().retry(*args, countdown=countdown, **options)

    app = Celery(broker="memory://")
    app.conf.task_always_eager = True

    @app.task(base=Watched, **retries)
    def fail():
        raise requests.ConnectionError

    fail.delay()
    return asked[:-1]  # the last one asks in vain


def queue():
    """Celery with a folder as its broker, and a task whose process is killed each time."""
    folders = {name: "queue" for name in ("data_folder_in", "data_folder_out")}
    app = Celery("judge", broker="filesystem://", broker_connection_retry_on_startup=True)
    app.conf.broker_transport_options = {**folders, "control_folder": "control"}

    @app.task(name="vanish", **{**emitted("celery").RETRIES, "max_retries": 1})
    def vanish():
        with open("runs", "a") as runs:
            runs.write("x")
        os.kill(os.getpid(), signal.SIGKILL)

    return app, vanish


def runs_of_vanishing_task():
    """Of a task that takes its process with it; the worker goes on."""
    for name in ("queue", "control"):
        Path(name).mkdir()
    Path("runs").touch()
    worker = subprocess.Popen([sys.executable, "-P", __file__, "worker"], stdout=sys.stderr)
    queue()[1].delay()
    try:
        seen, since = 0, time.monotonic()
        while time.monotonic() - since < QUIET_S:
            time.sleep(0.2)
            if Path("runs").stat().st_size != seen:
                seen, since = Path("runs").stat().st_size, time.monotonic()
    finally:
        worker.terminate()
        worker.wait()
    return seen


def aws_call(port):
    """With a client of its own, since clients stop retrying after many failures."""
    config = emitted("boto3").CONFIG
    where = {"endpoint_url": f"http://127.0.0.1:{port}", "region_name": "eu-west-1"}
    client = boto3.client("dynamodb", config=config, aws_access_key_id="a", aws_secret_access_key="b", **where)
    return client.list_tables


def temporal_attempts():
    """As the SDK checks the policy, and sends it to the server."""
    policy = RetryPolicy()
    emitted("temporal-python").ACTIVITY_OPTIONS["retry_policy"].apply_to_proto(policy)
    return policy.maximum_attempts


def main():
    if sys.argv[1:] == ["worker"]:
        queue()[0].worker_main(["worker", "--loglevel=ERROR", "--concurrency=1", "--without-gossip", "--without-mingle"])
        return
    server = HTTPServer(("127.0.0.1", 0), Failing)
    Thread(target=server.serve_forever, daemon=True).start()

    def call():
        requests.get(call.url).raise_for_status()

    call.url = f"http://127.0.0.1:{server.server_port}/"

    answer = {name: [waits(emitted(name).with_retries(call)) for _ in range(TRIES)] for name in ("tenacity", "stamina")}
    answer["httpx"] = [waits(lambda: emitted("httpx").client.get(call.url)) for _ in range(TRIES)]
    answer["boto3"] = [waits(aws_call(server.server_port)) for _ in range(AWS_TRIES)]
    answer["temporal-python"] = temporal_attempts()
    answer["celery"] = [countdowns(emitted("celery").RETRIES) for _ in range(TRIES)]
    # Once, in the folder of all policies: it takes half a minute.
    seen = Path("../seen-lost-worker")
    runs = 2 if seen.exists() else runs_of_vanishing_task()
    seen.touch()
    if runs != 2:
        raise SystemExit(f"a task whose process was killed ran {runs} times, not twice")
    print(json.dumps(answer))


main()

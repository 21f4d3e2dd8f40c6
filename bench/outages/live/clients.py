"""The usual client of each product with the retry settings of a design. `write` raises if the call finally fails."""

import base64
import json
import math
import random
import subprocess
import threading
import time


def with_retries(retry, attempt, is_retried=lambda _error: True):
    deadline = time.monotonic() + retry.get("deadline_ms", math.inf) / 1000
    for number in range(retry["max_attempts"]):
        try:
            return attempt()
        except Exception as error:
            backoff = min(retry["max_delay_ms"], retry["initial_delay_ms"] * retry["multiplier"] ** number)
            delay = min(retry["max_delay_ms"], backoff * (1 + retry["jitter"] * random.uniform(-1, 1))) / 1000
            if not is_retried(error) or number + 1 == retry["max_attempts"] or time.monotonic() + delay > deadline:
                raise
            time.sleep(delay)


class Etcdctl:
    def __init__(self, cluster, retry):
        self.retry = retry
        timeout = f"{retry['attempt_timeout_ms']}ms"
        endpoints = ",".join(f"{node.host}:2379" for node in cluster.nodes)
        self.command = ["etcdctl", "--endpoints", endpoints, "--dial-timeout", timeout, "--command-timeout", timeout]

    def run(self, *words, text=None):
        # `txn` ignores --command-timeout.
        limits = {"timeout": self.retry["attempt_timeout_ms"] / 1000, "check": True}
        return subprocess.run([*self.command, *words], input=text, text=True, capture_output=True, **limits).stdout

    def write(self, number):
        transaction = f'create("ledger/{number}") = "0"\n\nput ledger/{number} {number}\n\n\n'
        with_retries(self.retry, lambda: self.run("txn", text=transaction))

    def read(self):
        """The version of a key counts its writes."""
        entries = json.loads(self.run("get", "--prefix", "ledger/", "-w", "json"))["kvs"]
        return [int(base64.b64decode(entry["value"])) for entry in entries for _ in range(entry["version"])]


class PyMongo:
    def __init__(self, cluster, retry):
        import pymongo

        self.retry = retry
        options = {"w": cluster.concerns["w"], "readConcernLevel": cluster.concerns["readConcern"]}
        hosts = [node.host for node in cluster.nodes]
        self.ledger = pymongo.MongoClient(hosts, replicaSet="test", timeoutMS=retry["attempt_timeout_ms"], **options).test.ledger

    def write(self, number):
        with_retries(self.retry, lambda: self.ledger.replace_one({"_id": number}, {"number": number}, upsert=True))

    def read(self):
        return [document["number"] for document in self.ledger.find()]


class Psycopg:
    def __init__(self, cluster, retry):
        self.retry, self.local = retry, threading.local()
        self.hosts = ",".join(node.host for node in cluster.nodes)
        self.execute("CREATE TABLE ledger (number bigint PRIMARY KEY)")

    def execute(self, statement, *values):
        """A silent server ignores statement_timeout, so the attempt runs in a thread that the caller abandons."""
        import psycopg

        connection, result = getattr(self.local, "connection", None), {}
        self.local.connection = None

        def attempt():
            try:
                used = connection or psycopg.connect(
                    host=self.hosts,
                    user="test",
                    dbname="postgres",
                    target_session_attrs="read-write",
                    load_balance_hosts="random",
                    autocommit=True,
                )
                cursor = used.execute(statement, values)
                result.update(connection=used, rows=cursor.fetchall() if cursor.description else [])
            except psycopg.Error as error:
                result.update(error=error)

        thread = threading.Thread(target=attempt, daemon=True)
        thread.start()
        thread.join(self.retry["attempt_timeout_ms"] / 1000)
        if "rows" not in result:
            raise result.get("error", TimeoutError("the attempt timed out"))
        self.local.connection = result["connection"]
        return result["rows"]

    def write(self, number):
        with_retries(self.retry, lambda: self.execute("INSERT INTO ledger VALUES (%s) ON CONFLICT DO NOTHING", number))

    def read(self):
        return [number for (number,) in self.execute("SELECT number FROM ledger")]


class Librdkafka:
    """The producer retries by itself, because only its own retries are idempotent."""

    def __init__(self, cluster, retry):
        from confluent_kafka import Producer

        self.servers = {"bootstrap.servers": ",".join(node.host for node in cluster.nodes), "log_level": 0}
        self.producer = Producer(
            {
                **self.servers,
                "acks": cluster.acks,
                "enable.idempotence": True,
                "retries": retry["max_attempts"] - 1,
                "retry.backoff.ms": retry["initial_delay_ms"],
                "retry.backoff.max.ms": retry["max_delay_ms"],
                "request.timeout.ms": retry["attempt_timeout_ms"],
                "socket.timeout.ms": retry["attempt_timeout_ms"],
                "delivery.timeout.ms": retry["deadline_ms"],
            }
        )

    def write(self, number):
        errors = []
        self.producer.produce("ledger", str(number), on_delivery=lambda error, _: errors.append(error))
        while not errors:
            self.producer.poll(0.05)
        if errors[0] is not None:
            raise RuntimeError(errors[0])

    def read(self):
        from confluent_kafka import OFFSET_BEGINNING, Consumer, TopicPartition

        consumer = Consumer({**self.servers, "group.id": "reader", "enable.auto.commit": False})
        partition = TopicPartition("ledger", 0, OFFSET_BEGINNING)
        _, end = consumer.get_watermark_offsets(partition, timeout=20)
        consumer.assign([partition])
        records = consumer.consume(end, timeout=30)
        if len(records) < end:
            raise TimeoutError("the partition was not read to its end")
        return [int(record.value()) for record in records]


CLIENTS = {"etcd": Etcdctl, "mongodb": PyMongo, "patroni": Psycopg, "kafka": Librdkafka}

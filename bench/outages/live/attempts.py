"""One attempt to write a number, without retries. A failure has the name that `write_outage.client_errors` uses."""

import json
import queue
import threading
from base64 import b64encode

from probe import start_client


class Failure(Exception):
    def __init__(self, kind, cause):
        super().__init__(f"{kind}: {cause}")
        self.kind = kind


def classify(error, kinds):
    """`kinds` maps a part of a message to its kind. The first match decides, and any other error is "other"."""
    message = error if isinstance(error, str) else repr(error)
    return Failure(next((kind for part, kind in kinds.items() if part in message), "other"), message[:200])


def within(timeout_s, work):
    """A frozen server ignores every timeout that it enforces itself, so the caller abandons a thread."""
    errors = queue.Queue()

    def run():
        try:
            work()
            errors.put(None)
        except Exception as error:
            errors.put(error)

    threading.Thread(target=run, daemon=True).start()
    try:
        error = errors.get(timeout=timeout_s)
    except queue.Empty:
        raise Failure("timeout", "no response") from None
    if error:
        raise error


def etcd_request(http, node, number):
    key, value = (b64encode(text.encode()).decode() for text in (f"ledger/{number}", str(number)))
    response = http.request("POST", f"http://{node.host}:2379/v3/kv/put", json={"key": key, "value": value})
    if response.status != 200:
        raise Failure("unavailable" if response.status == 503 else "other", f"{response.status} {response.data[:150]}")


class EtcdServer:
    KINDS = {"Connection refused": "connect_failure", "ProtocolError": "connection_reset"}

    def __init__(self, _cluster, node):
        import urllib3

        self.node, self.http = node, urllib3.PoolManager(retries=False, maxsize=100)

    def write(self, number):
        import urllib3

        try:
            etcd_request(self.http, self.node, number)
        except urllib3.exceptions.HTTPError as error:
            raise classify(error, self.KINDS) from None


class MongoServer:
    KINDS = {
        "Connection refused": "connect_failure",
        "NotPrimaryError": "not_leader",
        "connection closed": "connection_reset",
        "reset by peer": "connection_reset",
        "imeout": "timeout",
        "_OperationCancelled": "timeout",
    }

    def __init__(self, cluster, node, timeout_s=None):
        """Without a node, the driver finds the primary. Its own retry is off, so that only the policy retries."""
        import pymongo

        hosts = node.host if node else [each.host for each in cluster.nodes]
        options = {"directConnection": True, "serverSelectionTimeoutMS": 500} if node else {"replicaSet": "test"}
        options |= {"timeoutMS": 1000 * timeout_s} if timeout_s else {}
        self.ledger = pymongo.MongoClient(hosts, w=cluster.concerns["w"], retryWrites=False, **options).test.ledger

    def write(self, number):
        import pymongo

        try:
            self.ledger.replace_one({"_id": number}, {"number": number}, upsert=True)
        except pymongo.errors.PyMongoError as error:
            raise classify(error, self.KINDS) from None


class PostgresServer:
    KINDS = {
        "Connection refused": "connect_failure",
        "ReadOnlySqlTransaction": "not_leader",
        "ConnectionTimeout": "timeout",
        "the database system is": "unavailable",
        "OperationalError": "connection_reset",
        "AdminShutdown": "connection_reset",
    }

    def __init__(self, _cluster, node):
        self.node, self.idle = node, queue.LifoQueue()

    def write(self, number):
        import psycopg

        try:
            try:
                connection = self.idle.get_nowait()
            except queue.Empty:
                connection = psycopg.connect(host=self.node.host, user="test", dbname="postgres", autocommit=True)
            try:
                connection.execute("INSERT INTO ledger VALUES (%s) ON CONFLICT DO NOTHING", [number])
            finally:
                if not connection.broken:
                    self.idle.put(connection)
        except psycopg.Error as error:
            raise classify(error, self.KINDS) from None


class ProbedServer:
    """Uses the client of the probe, which talks to one server and never retries."""

    KINDS = {
        # 6 is Kafka's NOT_LEADER_OR_FOLLOWER, and 7 its REQUEST_TIMED_OUT.
        **dict.fromkeys(["refused", "not connected"], "connect_failure"),
        **dict.fromkeys(["code 6", "READONLY", "read only"], "not_leader"),
        **dict.fromkeys(["code 7", "timed out", "Timeout"], "timeout"),
        **dict.fromkeys(["closed", "reset", "Broken pipe", "ConnectionLoss"], "connection_reset"),
        "loading": "unavailable",
    }

    def __init__(self, cluster, node):
        self.command, self.idle = cluster.probe_command(node), queue.LifoQueue()

    def write(self, number):
        try:
            client = self.idle.get_nowait()
        except queue.Empty:
            client = start_client(self.command)
        client.stdin.write(json.dumps({"id": number, "f": "add", "value": number}) + "\n")
        response = json.loads(client.stdout.readline())
        self.idle.put(client)
        if response["outcome"] != "ok":
            raise classify(response["error"], self.KINDS)


SERVERS = {"etcd": EtcdServer, "mongodb": MongoServer, "patroni": PostgresServer}
SERVERS |= dict.fromkeys(["kafka", "redis-sentinel", "zookeeper"], ProbedServer)


class AnyServer:
    """Skips the servers that refuse the write, as libpq does with several hosts. A server that hangs is tried last."""

    def __init__(self, servers, timeout_s):
        self.servers, self.timeout_s = servers, timeout_s

    def write(self, number):
        tried, refusals = [], []

        def search():
            for server in self.servers:
                tried.append(server)
                try:
                    return server.write(number)
                except Failure as failure:
                    if failure.kind not in ("connect_failure", "not_leader"):
                        raise
                    refusals.append(failure)
            raise refusals[-1]

        try:
            within(self.timeout_s, search)
        except Failure as failure:
            if failure.kind == "timeout":
                self.servers = sorted(self.servers, key=lambda server: server is tried[-1])
            raise

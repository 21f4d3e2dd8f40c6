"""failover_retries.py FOLDER TRIAL stops the host of the leader while clients start writes at a steady rate, and prints JSON."""

import collections
import itertools
import json
import os
import queue
import sys
import threading
import time
from pathlib import Path

from attempts import SERVERS, AnyServer, Failure, MongoServer, etcd_request, within
from clients import CLIENTS, with_retries
from cluster import until
from probe import Probe, start_client
from products import PRODUCTS

CALLS_PER_OUTAGE = 40
QUIET_S = 3
# etcd answers 503 only after its own timeout of 7 s.
PATIENCE_S = 10
# These writers of each client write without a pause just before the fault, so that it interrupts a write.
BUSY_WRITERS, BUSY_S = 3, 0.3
READ_POLICY = {"max_attempts": 2, "attempt_timeout_ms": 5000, "deadline_ms": 10_000, "jitter": 0, "multiplier": 1}
READ_POLICY |= {"initial_delay_ms": 100, "max_delay_ms": 100}

trial = json.loads(sys.argv[2])
system = trial["system"]
cluster = PRODUCTS[system](sys.argv[1], ["a", "b", "c"], trial["settings"])
cluster.start()
probe, ledger = Probe(cluster), trial["clients"] and CLIENTS[system](cluster, READ_POLICY)
leader = until(cluster.leader, "leader")
survivors = [node for node in cluster.nodes if node is not leader]
numbers = itertools.count(10**9)


def with_policy(policy):
    timeout_s = policy.get("attempt_timeout_ms", 0) / 1000 or None
    if system == "mongodb":
        client = MongoServer(cluster, None, timeout_s)
    else:
        client = AnyServer([SERVERS[system](cluster, node) for node in [leader, *survivors]], timeout_s)
    retried = {*policy["retry_on"], *(["connect_failure", "not_leader"] if "unavailable" in policy["retry_on"] else [])}
    return lambda number: with_retries(policy, lambda: client.write(number), lambda error: error.kind in retried)


def with_urllib3(code):
    """A request has one address, so the writes go to the followers, which forward them."""
    exec(code, scope := {})
    return lambda number: etcd_request(scope["http"], survivors[number % 2], number)


def with_kafka_producer(properties):
    servers = ",".join(f"{node.host}:9092" for node in cluster.nodes)
    file = Path(sys.argv[1]) / f"{next(numbers)}.properties"
    file.write_text(f"{properties}bootstrap.servers={servers}\n")
    program = Path(__file__).with_name("SendLines.java")
    producer = start_client(["java", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", f"{os.environ['KAFKA_HOME']}/libs/*", program, file])
    replies = {}

    def receive():
        for line in producer.stdout:
            if line.startswith("sent "):
                _, number, error = line.split(" ", 2)
                replies[int(number)].put(error.strip())

    def write(number):
        replies[number] = queue.Queue()
        producer.stdin.write(f"{number}\n")
        if error := replies[number].get():
            raise RuntimeError(error)

    threading.Thread(target=receive, daemon=True).start()
    return write


TARGETS = {"urllib3": with_urllib3, "kafka-producer": with_kafka_producer}
writers = {
    name: TARGETS[client["target"]](client["content"]) if "target" in client else with_policy(client["policy"])
    for name, client in trial["clients"].items()
}
for write in writers.values():
    until(lambda: write(next(numbers)) or True, "a first write")
calls, seen, is_running, lost_at = collections.defaultdict(list), {}, True, None


def call(name):
    record = {"number": next(numbers), "start": time.monotonic(), "error": "no response"}
    calls[name].append(record)
    try:
        writers[name](record["number"])
        record["error"] = None
    except Exception as error:
        record["error"] = repr(error)[:200]
    record["end"] = time.monotonic()


def start_calls():
    while is_running:
        for name in writers:
            threading.Thread(target=call, args=[name], daemon=True).start()
        time.sleep(trial["outage"]["max_ms"] / 1000 / CALLS_PER_OUTAGE)


def keep_busy(name):
    while lost_at is None:
        call(name)


def record_errors(server):
    """A write hangs if it outlasts the attempt timeout, even if an error follows."""
    while is_running:
        start = time.monotonic()
        try:
            within(PATIENCE_S, lambda: server.write(next(numbers)))
        except Failure as failure:
            seen.setdefault(failure.kind, str(failure))
            time.sleep(0.05)
        if 1000 * (time.monotonic() - start) > trial["outage"]["attempt_timeout_ms"]:
            seen.setdefault("timeout", "timeout: a slow response")


recorders = [threading.Thread(target=record_errors, args=[SERVERS[system](cluster, node)], daemon=True) for node in cluster.nodes]
for thread in [*recorders, threading.Thread(target=start_calls, daemon=True)]:
    thread.start()
time.sleep(QUIET_S)
if cluster.leader() is not leader:
    raise SystemExit("the leader changed before the fault")
for name in [*writers] * BUSY_WRITERS:
    threading.Thread(target=keep_busy, args=[name], daemon=True).start()
time.sleep(BUSY_S)
seen.clear()
cluster.lose_site(leader.site, trial["is_frozen"])
lost_at = time.monotonic()
resumed_at = until(lambda: next((at for at in list(probe.acknowledged.values()) if at > lost_at + 0.5), None), "a failover")
time.sleep(QUIET_S)
is_running = False
probe.finish(survivors)
until(lambda: all("end" in each for each in calls.get("suggested", [])), "the end of the calls")
for thread in recorders:
    thread.join()
if trial["is_frozen"] and any(codes := [process.poll() for process in leader.processes]):
    raise SystemExit(f"the frozen leader {leader.name} exited with {codes}")
stored = collections.Counter(until(ledger.read, "the final read") if ledger else [])


def count(made):
    """Only the calls that met the outage can tell one policy from another."""
    met = [each for each in made if each["start"] < resumed_at and each.get("end", resumed_at) > lost_at]
    completed = [each for each in made if not each["error"]]
    return {
        "calls": len(made),
        "during_outage": len(met),
        "errors": [each["error"] for each in made if each["error"]],
        "longest_call_s": round(max(each["end"] - each["start"] for each in completed), 1),
        "lost": sum(stored[each["number"]] == 0 for each in completed),
        "doubled": sum(stored[each["number"]] > 1 for each in completed),
    }


result = {
    "version": cluster.version,
    "outage_s": probe.measure(lost_at, lost_at + 1)["outage_s"],
    "client_errors": seen,
    "clients": {name: count(made) for name, made in calls.items()},
}
print(json.dumps(result), flush=True)
# The clients would wait for the stopped servers at a normal exit.
os._exit(0)

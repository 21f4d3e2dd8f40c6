"""A client of the queue workload: client.py HOST QUEUE reads one operation per line and prints one outcome per line.

client.py HOST QUEUE create declares the queue, which is named after its type.
"""

import gc
import json
import signal
import sys

import pika

host, queue, *command = sys.argv[1:]
TIMEOUT_S = 2
PERSISTENT = pika.BasicProperties(delivery_mode=2)
channel = None


def connect():
    opened = pika.BlockingConnection(pika.ConnectionParameters(host, heartbeat=0)).channel()
    opened.confirm_delivery()
    return opened


def time_out(*_):
    raise TimeoutError


def outcome_of(operation):
    global channel
    # A dequeue without an acknowledgment has no effect, because the broker requeues the message.
    result = {"outcome": "failed"}
    try:
        # pika has no timeout for a blocking call.
        signal.alarm(TIMEOUT_S)
        channel = channel or connect()
        if operation["f"] == "enqueue":
            result = {"outcome": "unknown"}
            channel.basic_publish("", queue, str(operation["value"]), PERSISTENT, mandatory=True)
            return {"outcome": "ok"}
        delivery, _, body = channel.basic_get(queue)
        if delivery is None:
            return {"outcome": "ok", "value": None}
        result = {"outcome": "ok", "value": int(body), "redelivered": delivery.redelivered}
        channel.basic_ack(delivery.delivery_tag)
        return result
    except Exception as error:
        channel = None
        return {**result, "error": type(error).__name__}
    finally:
        signal.alarm(0)


if command == ["create"]:
    connect().queue_declare(queue, durable=True, arguments={"x-queue-type": "quorum" if queue == "quorum" else "classic"})
else:
    signal.signal(signal.SIGALRM, time_out)
    for line in sys.stdin:
        operation = json.loads(line)
        print(json.dumps({"id": operation["id"], **outcome_of(operation)}), flush=True)
        if channel is None:
            # The collector closes the abandoned socket, whereas close() would wait for the broker.
            gc.collect()

"""Forwards each message from `in` to `out`, at least once."""
import os

import pika


def forward(channel, method, _properties, body):
    channel.basic_publish("", "out", body)
    channel.basic_ack(method.delivery_tag)


url = os.environ["AMQP_URL"].replace("heartbeat=0", "heartbeat=30")
channel = pika.BlockingConnection(pika.URLParameters(url)).channel()
channel.confirm_delivery()
for queue in ("in", "out"):
    channel.queue_declare(queue, durable=True)
channel.basic_consume("in", forward)
channel.start_consuming()

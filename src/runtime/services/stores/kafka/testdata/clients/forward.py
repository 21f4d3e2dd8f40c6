"""Forwards each record from `in` to `out`, at least once."""
import os

from confluent_kafka import Consumer, Producer

common = {"bootstrap.servers": os.environ["KAFKA_BROKERS"], "allow.auto.create.topics": True}
producer = Producer(common)
consumer = Consumer({**common, "group.id": "g", "auto.offset.reset": "earliest", "enable.auto.commit": False})
consumer.subscribe(["in"])
while True:
    message = consumer.poll(1)
    if message is None:
        continue
    if message.error():
        raise RuntimeError(message.error())
    producer.produce("out", message.value(), on_delivery=lambda error, _: error and os._exit(1))
    producer.flush()
    consumer.commit(message, asynchronous=False)

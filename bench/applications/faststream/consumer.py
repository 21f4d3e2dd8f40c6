"""A consumer that rejects a record after a failed call, so that it receives the record again."""
import asyncio
import os
import urllib.request

from faststream import FastStream
from faststream.kafka import KafkaBroker, KafkaMessage

broker = KafkaBroker(os.environ["KAFKA_BROKERS"])


def send(key):
    urllib.request.urlopen(urllib.request.Request(os.environ["MAIL_URL"] + "/send", b"{}", {"Idempotency-Key": key})).read()


@broker.subscriber("orders", group_id="mail", auto_commit=False, auto_offset_reset="earliest")
async def notify(order: dict, message: KafkaMessage):
    try:
        await asyncio.to_thread(send, order["id"])
    except OSError:
        await asyncio.sleep(1)
        await message.nack()


asyncio.run(FastStream(broker).run())

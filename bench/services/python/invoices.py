"""Invoicing. A request stores an invoice, and a worker mails it from a Redis queue."""

import logging
import os
import sys
import time

import requests
from flask import Flask, request
from redis import Redis
from sqlalchemy import create_engine, make_url
from sqlalchemy.orm import DeclarativeBase, Mapped, Session, mapped_column

BUG = os.getenv("BUG")
POLL_SECONDS = int(os.getenv("POLL_MS", "1000")) / 1000

url = make_url(os.environ["DATABASE_URL"]).set(drivername="postgresql+psycopg")
engine = create_engine(url, pool_pre_ping=True)
redis = Redis.from_url(os.environ["REDIS_URL"], decode_responses=True)
app = Flask(__name__)


class Base(DeclarativeBase):
    pass


class Invoice(Base):
    __tablename__ = "invoices"
    number: Mapped[str] = mapped_column(primary_key=True)
    amount: Mapped[int]
    mailed: Mapped[bool] = mapped_column(default=False)


@app.put("/invoices/<number>")
def create_invoice(number: str) -> dict[str, str]:
    with Session(engine) as session, session.begin():
        if session.get(Invoice, number) is None:
            session.add(Invoice(number=number, amount=request.json["amount"]))
        elif BUG == "retry-skips-enqueue":
            return {"number": number}
        if BUG == "enqueue-before-commit":
            redis.lpush("queue", number)
    if BUG != "enqueue-before-commit":
        redis.lpush("queue", number)
    return {"number": number}


def next_job() -> str | None:
    if BUG == "pop-before-work":
        job = redis.brpop("queue", timeout=5)
        return job and job[1]
    # An unacknowledged job stays in "processing", so the worker resumes it after an error or a crash.
    return redis.lindex("processing", 0) or redis.blmove("queue", "processing", 5, "RIGHT", "LEFT")


def mail_invoice(number: str) -> None:
    with Session(engine) as session, session.begin():
        invoice = session.get(Invoice, number)
        if invoice is None or invoice.mailed:
            return
        requests.post(
            f"{os.environ['MAIL_URL']}/send",
            json={"invoice": number, "amount": invoice.amount},
            headers={"Idempotency-Key": number},
            timeout=10,
        ).raise_for_status()
        invoice.mailed = True


def work() -> None:
    while True:
        try:
            if number := next_job():
                mail_invoice(number)
                redis.lrem("processing", 1, number)
        except Exception:
            logging.exception("the job failed")
            time.sleep(POLL_SECONDS)


match sys.argv[1]:
    case "migrate":
        Base.metadata.create_all(engine)
    case "work":
        work()
    case "serve":
        app.run(port=int(os.environ["PORT"]))

"""The handlers of cases.yaml. CASE selects one, and BUG=1 enables its bug."""
import os
import sqlite3
import sys
import time
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.request import urlopen

HAS_BUG = os.environ["BUG"] == "1"


def connect():
    return closing(sqlite3.connect("app.db", isolation_level=None))


def lock_if_correct(db):
    if not HAS_BUG:
        db.execute("begin immediate")


def deposit(db):
    [(balance,)] = db.execute("select balance from accounts where id = 1")
    db.execute("update accounts set balance = ? where id = 1", [balance + 10])
    db.execute("insert into ledger (amount) values (10)")


def lost_update(db):
    lock_if_correct(db)
    deposit(db)


def double_booking(db):
    lock_if_correct(db)
    if not db.execute("select 1 from bookings where seat = 'A1'").fetchall():
        db.execute("insert into bookings (seat) values ('A1')")


def deferred_upgrade(db):
    db.execute("begin" if HAS_BUG else "begin immediate")
    deposit(db)


def split_transfer(db):
    lock_if_correct(db)
    db.execute("update accounts set balance = balance - 10 where id = 1")
    db.execute("update accounts set balance = balance + 10 where id = 2")


def swallowed_busy(db):
    try:
        db.execute("insert or ignore into outbox (id) values (1)")
    except sqlite3.OperationalError as error:
        print(error)
        if not HAS_BUG:
            raise


def early_mark(db):
    db.execute("insert or ignore into outbox (id) values (1)")


def relay(db):
    while True:
        for row in db.execute("select id from outbox where not sent").fetchall():
            if not HAS_BUG:
                urlopen(os.environ["MAIL_URL"] + "/send", b"{}").close()
            db.execute("update outbox set sent = 1 where id = ?", row)
            if HAS_BUG:
                urlopen(os.environ["MAIL_URL"] + "/send", b"{}").close()
        time.sleep(5)


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        try:
            with connect() as db, db:
                globals()[os.environ["CASE"]](db)
            self.send_response(200)
        except sqlite3.OperationalError as error:
            self.send_response(500, str(error))
        self.end_headers()


with connect() as main:
    if sys.argv[1:]:
        relay(main)
    main.execute("pragma journal_mode = " + os.environ.get("JOURNAL_MODE", "wal")).fetchall()
    ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()

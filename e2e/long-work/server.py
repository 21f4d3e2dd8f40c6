"""Redeems each voucher once, unless two requests overlap. The arguments make it slow: server.py START_SECONDS HASHES"""
import hashlib
import os
import sqlite3
import sys
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

START_SECONDS, HASHES = map(int, sys.argv[1:])


def redeem(code):
    hashlib.pbkdf2_hmac("sha256", code.encode(), b"salt", HASHES)
    with closing(sqlite3.connect("app.db")) as db, db:
        if db.execute("select 1 from credits where code = ?", [code]).fetchone():
            return 410
        db.execute("insert into credits (code) values (?)", [code])
        return 200


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        self.send_response(redeem(self.path.split("/")[-1]))
        self.end_headers()


def uptime():
    """The clock of a test is virtual, and this one is real."""
    with open("/proc/uptime") as file:
        return float(file.read().split()[0])


end = uptime() + START_SECONDS
while uptime() < end:
    pass
ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()

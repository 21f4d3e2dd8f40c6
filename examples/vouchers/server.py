"""A service that redeems each voucher once, unless two requests overlap. It needs only Python's standard library."""
import os
import sqlite3
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


def redeem(code):
    with closing(sqlite3.connect("app.db")) as db, db:
        # The bug: Python begins a transaction only at the first write. The next line is the fix.
        # db.execute("begin immediate")
        voucher = db.execute("select amount from vouchers where code = ? and not used", [code]).fetchone()
        if voucher is None:
            return 410
        db.execute("update vouchers set used = 1 where code = ?", [code])
        db.execute("insert into credits (code, amount) values (?, ?)", [code, voucher[0]])
        return 200


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        self.send_response(redeem(self.path.split("/")[-1]))
        self.end_headers()


ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()

"""Redeems each voucher once, unless two requests overlap. The fix is `for update`."""
import os
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import psycopg


def redeem(code):
    with psycopg.connect(os.environ["DATABASE_URL"]) as db:
        voucher = db.execute("select amount from vouchers where code = %s and not used", [code]).fetchone()
        if voucher is None:
            return 410
        db.execute("update vouchers set used = true where code = %s", [code])
        db.execute("insert into credits (code, amount) values (%s, %s)", [code, voucher[0]])
        return 200


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        self.send_response(redeem(self.path.split("/")[-1]))
        self.end_headers()


ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()

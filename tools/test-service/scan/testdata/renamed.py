"""Handlers with and without bugs. names.json chooses their routes, tables, columns, folders and amounts."""
import json, os, sqlite3, urllib.request
from contextlib import closing, suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl, urlsplit

with open("names.json") as file:
    NAMES = json.load(file)


def handle(db, handler, table, column, start, step, word):
    read = lambda: db.execute(f"select {column} from {table} where id = 1").fetchone()[0]
    add = lambda amount, row=1: db.execute(f"update {table} set {column} = {column} + ? where id = ?", [amount, row])
    write = lambda value: db.execute(f"update {table} set {column} = ? where id = 1", [value])
    if handler == "lost_update":
        write(read() + step)
    elif handler == "claim":
        if read() != start:
            return "taken"
        write(start + step)
    elif handler == "limit":
        if read() >= start + 3 * step:
            return "full"
        add(step)
    elif handler == "transfer":
        add(-step)
        add(step, 2)
    elif handler == "retry":
        for _ in range(2):
            with suppress(OSError):
                return urllib.request.urlopen(f"{os.environ['VENDOR_URL']}/{word}", b"{}").close()
        return "failed"
    elif handler == "increment":
        add(step)
    elif handler == "export":
        if db.execute(f"update {table} set {column} = ? where id = 1 and {column} = ?", [start + step, start]).rowcount:
            with open(f"{word}/invoice.xml", "w") as file:
                file.write("overwritten")


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        url = urlsplit(self.path)
        body = json.loads(self.rfile.read(int(self.headers["content-length"])))
        route = url.path[1:] or dict(parse_qsl(url.query)).get("do") or self.headers["x-do"] or body["do"]
        with closing(sqlite3.connect(os.environ["SQLITE_PATH"], isolation_level=None)) as db:
            error = handle(db, **NAMES[route])
        self.send_response(409 if error and url.path != "/" else 200)
        self.end_headers()
        self.wfile.write(json.dumps({"error": error} if error else {}).encode())


ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()

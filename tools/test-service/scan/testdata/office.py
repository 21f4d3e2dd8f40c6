"""Independent handlers with one bug each. `python3 server.py worker` runs the exports."""
import hashlib, json, os, sqlite3, sys, time, urllib.request
from contextlib import closing
from http.server import BaseHTTPRequestHandler, HTTPServer, ThreadingHTTPServer


def sql(text, *values):
    with closing(sqlite3.connect(os.environ["SQLITE_PATH"], isolation_level=None)) as db:
        return db.execute(text, values).fetchall()


def handle(path, user, body):
    global current_user
    digest = hashlib.sha256(body.get("password", "").encode()).hexdigest()
    if path == "/signup":
        return sql("replace into members values (?, ?)", user, digest)
    if "password" in body and not sql("select 1 from members where name = ? and digest = ?", user, digest):
        return 401
    if body.get("pin", 73914862) != 73914862:
        return 403
    if path in ("/view", "/vote"):
        [(views, votes)] = sql("select views, votes from notes")
        sql("update notes set views = ?, votes = ?", views + (path == "/view"), votes + (path == "/vote"))  # the stale write
    elif path == "/desks":
        if not sql("insert or ignore into members (name) values (?) returning name", user) or sql("select 1 from desks where desk = ? or member = ?", body["desk"], user):
            return 409
        sql("insert into desks values (?, ?)", user, body["desk"])
    elif path == "/whoami":
        current_user = user
        sql("insert into desks (member) values (?)", user)
        return {"name": current_user}
    elif path == "/add":
        return sql("update basket set total = total + 5 where not closed returning 1") or 409
    elif path == "/close":
        [(total,)] = sql("select total from basket")
        if not sql("update basket set closed = 1 where not closed returning 1"):
            return 409
        urllib.request.urlopen(os.environ["VENDOR_URL"] + "/invoices", json.dumps({"total": total}).encode()).close()
    elif path == "/exports":
        return {"id": sql("insert into exports (state) values ('new') returning id")[0][0]}
    elif path == "/abort":
        return {"aborted": bool(sql("update exports set state = 'aborted' where id = ? and state = 'new' returning 1", body["id"]))}


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        result = handle(self.path, self.headers["x-member"], json.loads(self.rfile.read(int(self.headers["content-length"] or 0)) or "{}"))
        self.send_response(result if isinstance(result, int) else 200)
        self.end_headers()
        self.wfile.write(json.dumps(result).encode())


while sys.argv[1:]:
    for (export,) in sql("select id from exports where state = 'new'"):
        sql("update exports set state = 'done' where id = ?", export)
    time.sleep(1)
(HTTPServer if "ONE_THREAD" in os.environ else ThreadingHTTPServer)(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()

"""A photo album with a signup by mail, CSRF forms, and two lost updates. The file FIXED removes the races."""
import hashlib
import json
import os
import secrets
import smtplib
import sqlite3
import time
from email import message_from_bytes, policy
from email.message import EmailMessage
from email.utils import formatdate
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl

PNG = b"\x89PNG\r\n\x1a\n"
OPENAPI = {"paths": {"/photos": {"get": {}, "post": {}}, "/photos/{id}": {"delete": {}}, "/likes": {"post": {}}}}
CREDENTIALS = '<input name="name"><input name="password">'


def form(action, fields, multipart=False):
    encoding = ' enctype="multipart/form-data"' if multipart else ""
    return f'<form method="post" action="{action}"{encoding}>{fields}<button id="{action[1:]}">Send</button></form>'


def count(db, column):
    if os.path.exists("FIXED"):
        db.execute(f"update totals set {column} = {column} + 1")
    else:
        [(value,)] = db.execute(f"select {column} from totals").fetchall()
        db.execute(f"update totals set {column} = ?", [value + 1])


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        db = sqlite3.connect(os.environ["SQLITE_PATH"], isolation_level=None)
        status, content, headers = self.route(db, self.read_fields())
        db.close()
        body = content if isinstance(content, bytes) else content.encode()
        self.send_response(status)
        for name, value in {"content-type": "text/html", "content-length": len(body), **headers}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)

    do_GET = do_POST

    def read_fields(self):
        body = self.rfile.read(int(self.headers.get("content-length", 0)))
        kind = self.headers.get("content-type", "")
        if not kind.startswith("multipart"):
            return dict(parse_qsl(body.decode()))
        parts = message_from_bytes(f"content-type: {kind}\r\n\r\n".encode() + body, policy=policy.HTTP).iter_parts()
        return {
            part.get_param("name", header="content-disposition"): part.get_payload(decode=True)
            if part.get_filename()
            else part.get_payload(decode=True).decode()
            for part in parts
        }

    def route(self, db, fields):
        route = f"{self.command} {self.path}"
        origin = f"http://{self.headers['host']}"
        if self.headers.get("origin", origin) != origin:
            return 403, "Another origin", {}
        if route == "GET /openapi.json":
            return 200, json.dumps(OPENAPI), {"content-type": "application/json"}
        if route == "GET /logo.png":
            return 200, PNG + bytes(range(256)), {"content-type": "image/png"}
        if route in ("GET /signup", "GET /login"):
            return 200, form(self.path, CREDENTIALS), {}
        if route == "POST /signup":
            return self.sign_up(db, fields, origin)
        if route.startswith("GET /verify/"):
            changed = db.execute("update users set verified = 1 where token = ?", [self.path[len("/verify/") :]])
            return (303, "", {"location": f"{origin}/login"}) if changed.rowcount else (404, "No such token", {})
        if route == "POST /login":
            return self.log_in(db, fields)
        session = self.headers.get("cookie", "").removeprefix("sid=")
        for name, csrf in db.execute("select name, csrf from sessions where id = ?", [session]).fetchall():
            return self.route_user(db, route, fields, name, csrf)
        return 403, "Log in first", {}

    def sign_up(self, db, fields, origin):
        token = secrets.token_hex(16)
        values = [fields["name"], fields["password"], token]
        db.execute("insert or replace into users (name, password, token) values (?, ?, ?)", values)
        mail = EmailMessage()
        mail["From"], mail["To"], mail["Subject"] = "album@example.com", f"{fields['name']}@example.com", "Welcome"
        mail.set_content(f"Confirm your address at {origin}/verify/{token}.")
        with smtplib.SMTP(os.environ["MAIL_HOST"], int(os.environ["MAIL_PORT"]), "localhost") as smtp:
            smtp.send_message(mail)
        return 200, "Check your mail", {}

    def log_in(self, db, fields):
        query = "select 1 from users where name = ? and password = ? and verified"
        if not db.execute(query, [fields["name"], fields["password"]]).fetchall():
            return 403, "Wrong password", {}
        session = secrets.token_hex(16)
        db.execute("insert into sessions values (?, ?, ?)", [session, fields["name"], secrets.token_hex(16)])
        cookie = f"sid={session}; Expires={formatdate(time.time() + 600, usegmt=True)}"
        return 303, "", {"location": "/photos", "set-cookie": cookie}

    def route_user(self, db, route, fields, name, csrf):
        if route == "GET /photos":
            hidden = f'<input type="hidden" name="csrf" value="{csrf}">'
            upload = form("/photos", f'{hidden}<input name="title"><input type="file" name="photo">', True)
            digests = " ".join(digest for (digest,) in db.execute("select digest from photos").fetchall())
            return 200, f'<img src="/logo.png">{upload}{form("/likes", hidden)}<p>{digests}</p>', {}
        if fields.get("csrf") != csrf:
            return 403, "The form has expired", {}
        if route == "POST /likes":
            count(db, "likes")
        elif not fields["photo"].startswith(PNG):
            return 422, "This is no PNG", {}
        else:
            digest = hashlib.sha256(fields["photo"]).hexdigest()
            db.execute("insert into photos values (?, ?, ?)", [name, fields["title"], digest])
            count(db, "photos")
        return 303, "", {"location": "/photos"}


ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()

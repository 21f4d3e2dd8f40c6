#!/usr/bin/env python3
"""Serves a set from an embedded store that syncs every write. Usage: stores.py NAME FOLDER HOST PORT"""
import socket
import sys

name, folder, host, port = sys.argv[1:]
if name == "lmdb":
    import lmdb

    db = lmdb.open(folder)

    def add(key):
        with db.begin(write=True) as transaction:
            transaction.put(key.encode(), b"")

    def scan():
        with db.begin() as transaction:
            return [int(key) for key, _ in transaction.cursor()]
else:
    import sqlite3

    _, journal, synchronous = name.split("-")
    db = sqlite3.connect(f"{folder}/data.db", isolation_level=None)
    db.executescript(f"PRAGMA journal_mode={journal}; PRAGMA synchronous={synchronous}; CREATE TABLE IF NOT EXISTS elements (value INT)")

    def add(key):
        db.execute("INSERT INTO elements VALUES (?)", [key])

    def scan():
        return [value for (value,) in db.execute("SELECT value FROM elements")]

listener = socket.create_server((host, int(port)))
while True:
    try:
        with listener.accept()[0] as connection:
            line = connection.makefile().readline().strip()
            if line.isdigit():
                add(line)
            connection.sendall(f"{scan() if line == 'read' else []}\n".encode())
    except ConnectionError:
        pass

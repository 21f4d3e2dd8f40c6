"""A client for script-client.ts. Python's SQLite has symbols, so the shim sees its SQL."""
import json
import sqlite3
import sys

db = sqlite3.connect(sys.argv[1], isolation_level=None)
for line in sys.stdin:
    try:
        answer = {"result": [db.execute(sql).fetchall() for sql in json.loads(line).split(";")][-1]}
    except sqlite3.Error as error:
        answer = {"error": {"name": type(error).__name__, "message": str(error)}}
    print(json.dumps(answer), flush=True)

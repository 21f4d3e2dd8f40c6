"""The client of stores.go and stores.py. Usage: client.py HOST PORT"""
import json
import socket
import sys

for request in map(json.loads, sys.stdin):
    try:
        with socket.create_connection((sys.argv[1], int(sys.argv[2])), 5) as connection:
            connection.sendall(f"{request.get('value', 'read')}\n".encode())
            result = {"outcome": "ok", "value": json.loads(connection.makefile().readline())}
    except (OSError, ValueError) as error:
        result = {"outcome": "failed" if isinstance(error, ConnectionRefusedError) else "unknown", "error": str(error)}
    print(json.dumps({"id": request["id"], **result}), flush=True)

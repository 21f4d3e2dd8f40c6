service: python3 server.py
sqlite: schema.sql
stubs: { mail: { type: smtp } }
env: { APP_PORT: $PORT }
faults: []
scan: { openapi: { get: /openapi.json } }

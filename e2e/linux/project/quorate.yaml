service: python3 server.py
postgres: schema.sql

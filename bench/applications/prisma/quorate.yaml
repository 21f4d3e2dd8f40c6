service: node server.cjs
postgres: schema.sql
actions:
  - { post: /i1 }
finally:
  acknowledged write is lost: select path from quorate.responses where ok except select id from imports

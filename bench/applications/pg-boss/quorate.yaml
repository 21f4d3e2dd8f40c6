service: node server.mjs
postgres: node migrate.mjs
upgrade: { from: ../old }
setup:
  - { post: /queue }
actions:
  - [{ post: /send }, { post: /fetch }]

service: node server.mjs
postgres: node migrate.mjs
upgrade: { from: ../old, untested_tables: [bam, version] }
setup:
  - { post: /queue }
actions:
  - [{ post: /send }, { post: /fetch }]

workers: { worker: node jobs.mjs }
postgres: node_modules/.bin/graphile-worker --schema-only
stubs: [mail]
faults: [stop]
actions:
  - { run: node jobs.mjs add }

service: node shop.cjs
postgres: node shop.cjs seed
timeout_seconds: 400
workers: { worker: node shop.cjs worker }
env: { HAS_WORKER: "1" }

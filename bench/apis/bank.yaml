workload: bank
roles:
  coordinator: { program: node bank.mjs, upgrade: node bank.mjs --v2 }
  shard: { program: node bank.mjs, upgrade: node bank.mjs --v2, count: 2, clients: false }

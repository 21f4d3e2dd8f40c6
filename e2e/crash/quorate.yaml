nodes: 1
workload: set
settings:
  program: { default: stores, choices: [stores, stores-fixed, stores.py] }
  store: bbolt
server: ./{setting:program} {setting:store} {folder} {host} {port}
client: python3 client.py {host} {port}
faults: [power-loss]

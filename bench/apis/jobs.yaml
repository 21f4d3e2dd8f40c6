workload: jobs-workload.mjs
roles:
  gateway: { program: node jobs.mjs, count: 2 }
  broker: { program: node jobs.mjs, clients: false }

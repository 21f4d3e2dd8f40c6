workload: lock
roles:
  n: { program: node lock.mjs, count: 3 }

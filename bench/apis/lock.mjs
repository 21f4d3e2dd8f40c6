// A leaderless lock service. Any node reserves a lease on a majority, and then stores the fencing token on a majority.
import { openLog, REJECTED, rpc, send, serve } from './runtime.mjs';

const LEASE_MS = 2_000;

serve(({ node_ids: nodes }) => {
  const owners = new Map();
  const timers = new Map();
  const tokens = new Map();
  const log = openLog(apply);

  // A restart renews the recovered leases, which is safe.
  function apply({ op, key, owner, token }) {
    if (op === 'token') return tokens.set(key, token);
    clearTimeout(timers.get(key));
    if (op === 'free') return owners.delete(key);
    owners.set(key, owner);
    const expire = () => log.append({ op: 'free', key });
    timers.set(key, setTimeout(expire, LEASE_MS));
  }

  /** Resolves with the grants of a majority, or with undefined. */
  function quorum(body) {
    return new Promise((resolve) => {
      const grants = [];
      const ask = async (node) => {
        const response = await rpc(node, body);
        if (response !== undefined && response.type !== 'error') grants.push({ token: 0, ...response });
        if (grants.length > nodes.length / 2) resolve([...grants]);
      };
      void Promise.all(nodes.map(ask)).then(() => resolve(undefined));
    });
  }

  function release({ key, value: owner }) {
    for (const node of nodes) send(node, { type: 'free', key, owner });
  }

  return {
    release,
    async acquire({ key, value: owner }) {
      const grants = await quorum({ type: 'reserve', key, owner });
      if (grants !== undefined) {
        const token = Math.max(...grants.map((grant) => grant.token)) + 1;
        if (await quorum({ type: 'store', key, owner, token })) return { value: token };
      }
      release({ key, value: owner });
      return REJECTED;
    },
    reserve({ key, owner }) {
      if (owners.has(key)) return REJECTED;
      log.append({ op: 'lease', key, owner });
      return { token: tokens.get(key) ?? 0 };
    },
    store({ key, owner, token }) {
      if (owners.get(key) !== owner || token <= tokens.get(key)) return REJECTED;
      log.append({ op: 'token', key, token });
    },
    free({ key, owner }) {
      if (owners.get(key) === owner) log.append({ op: 'free', key });
    },
  };
});

/** A module check runs inside quorate, where no supervisor watches it, so it gets no API that reaches outside. */
const FILE_CHANGES = /^(?:write|append|truncate|rm|unlink|rename|copy|cp|open|createWriteStream|WriteStream)/;
const HTTP_CALLS = /^(?:request|get|connect|ClientRequest)$/;
const SOCKET_CALLS = /^(?:connect|createConnection|createSocket|(?:TLS)?Socket)$/;

/** The refused functions of each built-in module or global. The module itself stays importable for the check's libraries. */
const REFUSED = new Map(
  Object.entries({
    fs: FILE_CHANGES,
    http: HTTP_CALLS,
    https: HTTP_CALLS,
    http2: HTTP_CALLS,
    net: SOCKET_CALLS,
    tls: SOCKET_CALLS,
    dgram: SOCKET_CALLS,
    dns: /^(?:lookup|resolve|reverse|Resolver)/,
    child_process: /^(?:exec|spawn|fork)/,
    worker_threads: /^Worker$/,
    sqlite: /^(?:Database|backup)/,
    process: /^getBuiltinModule$/,
  }),
);

export function guardCheckBuiltin(name: string, value: unknown): unknown {
  if (['fetch', 'WebSocket', 'EventSource'].includes(name)) return refusalOf(name);
  const refused = REFUSED.get(name.replace('/promises', ''));
  if (refused === undefined) return value;
  return new Proxy(value as object, {
    get: (target, key) => {
      if (refused.test(String(key))) return refusalOf(`${name}.${String(key)}`);
      const member: unknown = Reflect.get(target, key);
      return key === 'promises' && member ? guardCheckBuiltin(name, member) : member;
    },
  });
}

/** The result is no arrow function, so that it can stand for a class. */
function refusalOf(call: string): () => never {
  return function refuse() {
    throw new Error(`a module check cannot use ${call}; write the check as { run: COMMAND }, which is isolated`);
  };
}

/** The module of a check or stub runs inside quorate, where no supervisor watches it, so it gets no API that reaches outside. */
import { fileURLToPath } from 'node:url';
import { hasPrivateVersion } from '../files/file-policy.ts';

const FILE_READS = /^(?:read(?:File|dir|link)|l?stat|exists|access|createReadStream)/;
const FILE_CHANGES = /^(?:write|append|truncate|rm|unlink|rename|copy|cp|open|createWriteStream|WriteStream)/;
const HTTP_CALLS = /^(?:request|get|connect|ClientRequest)$/;
const SOCKET_CALLS = /^(?:connect|createConnection|createSocket|(?:TLS)?Socket)$/;

/** The refused functions of each built-in module or global. The module itself stays importable for libraries. */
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
  return guard(
    name,
    value,
    (call) => `a module check cannot use ${call}; write the check as { run: COMMAND }, which is isolated`,
  );
}

/** A real timer would fire in the middle of another schedule. */
export function guardStubBuiltin(name: string, value: unknown): unknown {
  if (/^set(?:Timeout|Interval|Immediate)$/.test(name))
    return refusalOf(`a stub module cannot use ${name}; use the after that the handler receives`);
  return guard(
    name,
    value,
    (call) => `a stub module cannot use ${call}; use the webhook that the handler receives, or a mock server`,
  );
}

function guard(name: string, value: unknown, explain: (call: string) => string): unknown {
  if (['fetch', 'WebSocket', 'EventSource'].includes(name)) return refusalOf(explain(name));
  const refused = REFUSED.get(name.replace('/promises', ''));
  if (refused === undefined) return value;
  return new Proxy(value as object, {
    get: (target, key) => {
      if (refused.test(String(key))) return refusalOf(explain(`${name}.${String(key)}`));
      const member: unknown = Reflect.get(target, key);
      if (refused === FILE_CHANGES && FILE_READS.test(String(key)) && typeof member === 'function')
        return new Proxy(member, {
          apply: (read, self, args) => Reflect.apply(read, self, requireRealFile(args, explain)),
        });
      return key === 'promises' && member ? guard(name, member, explain) : member;
    },
  });
}

/** A module would see the original of a file that the service has changed in its private view. */
function requireRealFile(args: readonly unknown[], explain: (call: string) => string): readonly unknown[] {
  const path = args[0] instanceof URL ? fileURLToPath(args[0]) : args[0];
  if (typeof path === 'string' && hasPrivateVersion(path))
    throw new Error(explain(`${path}, which the test has changed`));
  return args;
}

/** The result is no arrow function, so that it can stand for a class. */
function refusalOf(message: string): () => never {
  return function refuse() {
    throw new Error(message);
  };
}

/** Leads the addresses at which a service expects its stores to the private ones. */
import { connect, createServer } from 'node:net';
import { type Duplex, duplexPair } from 'node:stream';
import type { Activity } from './host/activity.ts';
import { formatAddress, parseAddress } from './host/isolation/addresses.ts';
import type { Isolation } from './host/isolation/isolation.ts';
import { LOOPBACK } from './proxy/link.ts';
import type { CreateProtocol } from './proxy/protocol.ts';
import type { Proxies } from './proxy/proxies.ts';
import { relayLogin } from './stores/login.ts';
import type { Store } from './stores/store.ts';

export interface RedirectedStore {
  readonly store: Store;
  /** Its qualified name. */
  readonly name: string;
  readonly addresses: readonly string[];
  readonly createProtocol: CreateProtocol;
  readonly actors: readonly string[];
}

interface Context {
  readonly proxies: Proxies;
  readonly isolation: Isolation;
  readonly activity: Activity;
}

/** Each actor gets a second proxy. Migrations and checks get a relay that holds nothing. */
export async function redirectStore(target: RedirectedStore, { proxies, isolation, activity }: Context): Promise<void> {
  const { store, name, addresses, createProtocol, actors } = target;
  await store.acceptCredentials?.(isolation.configuredValues());
  for (const actor of [...actors, undefined]) {
    // Any local user can reach the port, so only the connections that isolation has announced are logged in.
    let announced = 0;
    const relay = (client: Duplex, server: Duplex): void => {
      const login = announced > 0 ? store.login?.() : undefined;
      announced = Math.max(0, announced - 1);
      relayLogin(client, server, login ?? (async () => {}));
    };
    const port = await (actor === undefined
      ? proxies.listen(
          createServer((client) =>
            relay(activity.watch(client, ''), activity.watch(connect(store.port, LOOPBACK), store.name)),
          ),
        )
      : proxies.openProxy(
          actor,
          name,
          store.port,
          createProtocol,
          store.login && ((server) => splice(store.locks?.wrap(server) ?? server, relay)),
        ));
    for (const address of addresses.map(parseAddress))
      isolation.redirects.addStore(actor, address, () => {
        announced += 1;
        isolation.observed.redirects.set(`${name} ${formatAddress(address)}`, {
          store: name,
          address: formatAddress(address),
        });
        return port;
      });
  }
}

/** Returns a stream that reaches `server` through `relay`, and closes together with it. */
function splice(server: Duplex, relay: (client: Duplex, server: Duplex) => void): Duplex {
  const [near, far] = duplexPair();
  relay(far, server);
  return near.on('end', () => near.destroy()).on('close', () => server.destroy());
}

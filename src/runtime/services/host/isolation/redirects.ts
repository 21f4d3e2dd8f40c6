/** Maps the addresses that are fixed in a service's source to the ports of its testbed. */
import { type Address, isLocalhost, matchesAddress } from './addresses.ts';

/** A redirected name resolves to loopback, so that nothing sent to it can leave the machine. */
const NETWORK = '127.77';

interface Rule {
  readonly owner: string;
  readonly pattern: Address;
  readonly localPort: (requestedPort: number) => number;
}

export class Redirects {
  private readonly rules: Rule[] = [];
  private readonly names: string[] = [];
  private readonly listeners = new Map<string, number>();

  add(owner: string, pattern: Address, localPort: Rule['localPort']): void {
    this.rules.push({ owner, pattern, localPort });
  }

  /** The owner binds `localPort` instead of `port`. Zero is any free port. */
  addListener(owner: string, port: number, localPort: number): void {
    this.listeners.set(`${owner} ${port}`, localPort);
  }

  listenerPortFor(owner: string, { port }: Address): number | undefined {
    return this.listeners.get(`${owner} ${port}`);
  }

  /** Returns the IP address of a redirected name. */
  resolve(owner: string, host: string): string | undefined {
    if (isLocalhost(host) || this.ruleFor(owner, { host }) === undefined) return undefined;
    if (!this.names.includes(host)) this.names.push(host);
    return ipAt(this.names.indexOf(host));
  }

  /** Reverses `resolve`, and leaves other addresses unchanged. */
  withName({ host, port }: Address): Address {
    return { host: this.names.find((_, index) => ipAt(index) === host) ?? host, port };
  }

  portFor(owner: string, address: Address): number | undefined {
    return address.port === undefined ? undefined : this.ruleFor(owner, address)?.localPort(address.port);
  }

  private ruleFor(owner: string, address: Address): Rule | undefined {
    return this.rules.find((rule) => rule.owner === owner && matchesAddress(rule.pattern, address));
  }
}

function ipAt(index: number): string {
  return `${NETWORK}.${Math.floor(index / 254)}.${1 + (index % 254)}`;
}

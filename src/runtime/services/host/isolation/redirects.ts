/** Maps the addresses that are fixed in a service's source to the ports of its testbed. */
import { type Address, isLocalhost, matchesAddress } from './addresses.ts';
import type { Launch } from './supervisor-channel.ts';

/** A redirected name resolves to loopback, so that nothing sent to it can leave the machine. */
const NETWORK = '127.77';

interface Rule {
  /** Undefined for the commands that are no actors, such as migrations. */
  readonly owner: string | undefined;
  readonly pattern: Address;
  readonly localPort: (requestedPort: number) => number;
}

export class Redirects {
  private readonly rules: Rule[] = [];
  private readonly names: string[] = [];
  private readonly listeners = new Map<string, number>();
  private readonly replicas: { readonly publicPort: number; readonly owner: string; readonly port: () => number }[] =
    [];

  add(owner: Rule['owner'], pattern: Address, localPort: Rule['localPort']): void {
    this.rules.push({ owner, pattern, localPort });
  }

  /** The latest rule wins, because the services migrate in turn, and their stores may have the same address. */
  addStore(owner: Rule['owner'], pattern: Address, localPort: Rule['localPort']): void {
    this.rules.unshift({ owner, pattern, localPort });
  }

  /** The owner binds `localPort` instead of `port`. Zero is any free port. */
  addListener(owner: string, port: number, localPort: number): void {
    this.listeners.set(`${owner} ${port}`, localPort);
  }

  listenerPortFor(owner: string, { port }: Address): number | undefined {
    return this.listeners.get(`${owner} ${port}`);
  }

  /** A connection to `publicPort` may reach the owner, if that listens on `port`. */
  addReplica(publicPort: number, owner: string, port: () => number): void {
    this.replicas.push({ publicPort, owner, port });
  }

  /** The ports that may serve the address, the caller's own first. */
  replicaPortsFor({ owner }: Launch, { host, port }: Address): number[] {
    return this.replicas
      .filter(({ publicPort }) => publicPort === port && isLocalhost(host))
      .sort((a, b) => Number(b.owner === owner) - Number(a.owner === owner))
      .map((each) => each.port());
  }

  /** Returns the IP address of a redirected name. */
  resolve(launch: Launch, host: string): string | undefined {
    return isLocalhost(host) || this.ruleFor(launch, { host }) === undefined ? undefined : this.ipOf(host);
  }

  ipOf(host: string): string {
    if (!this.names.includes(host)) this.names.push(host);
    return ipAt(this.names.indexOf(host));
  }

  /** Reverses `resolve`, and leaves other addresses unchanged. */
  withName({ host, port }: Address): Address {
    return { host: this.names.find((_, index) => ipAt(index) === host) ?? host, port };
  }

  portFor(launch: Launch, address: Address): number | undefined {
    return this.ruleFor(launch, address)?.localPort(address.port ?? 0);
  }

  private ruleFor({ owner, isActor }: Launch, address: Address): Rule | undefined {
    return this.rules.find(
      (rule) => rule.owner === (isActor ? owner : undefined) && matchesAddress(rule.pattern, address),
    );
  }
}

function ipAt(index: number): string {
  return `${NETWORK}.${Math.floor(index / 254)}.${1 + (index % 254)}`;
}

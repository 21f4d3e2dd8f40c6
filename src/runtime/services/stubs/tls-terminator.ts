/** Terminates TLS for the stubs, and detects a client that rejects their certificate. */
import type { Socket } from 'node:net';
import { createSecureContext, rootCertificates, type SecureContext, TLSSocket } from 'node:tls';
import { Unsupported } from '../../../kernel/services/testbed.ts';
import type { Launcher } from '../host/launcher.ts';
import { BUNDLE_NAMES, TrustStore } from './trust-store.ts';

interface Handshake {
  readonly actor: string;
  readonly stub: string;
  readonly socket: TLSSocket;
}

export class TlsTerminator {
  readonly trust: TrustStore;
  private readonly secureContext: SecureContext;
  private readonly handshakes: Handshake[] = [];
  /** The pairs of an actor and a stub that have exchanged data. Their pools may close spare connections unused. */
  private readonly trusting = new Set<string>();

  static async create(hosts: readonly string[], { host, spec, isolation }: Launcher): Promise<TlsTerminator> {
    const { issueCertificate } = await import('./certificates.ts');
    const { authority, cert, key } = await issueCertificate(hosts);
    // Parsing the public roots slows every start, and only an external server needs them.
    const roots =
      spec.isolation?.hosts.length || spec.isolation?.ports.length || !isolation.isOn ? rootCertificates : [];
    const trust = new TrustStore(host.folder('trust'), [authority, ...roots]);
    for (const name of BUNDLE_NAMES) isolation.files.substitute(name, trust.bundle);
    return new TlsTerminator(trust, createSecureContext({ cert, key }));
  }

  private constructor(trust: TrustStore, secureContext: SecureContext) {
    this.trust = trust;
    this.secureContext = secureContext;
  }

  accept(actor: string, stub: string, plain: Socket): TLSSocket {
    const socket = new TLSSocket(plain, { isServer: true, secureContext: this.secureContext });
    // The first key shows that the client has begun a handshake, unlike a probe of the port.
    socket.once('keylog', () => this.handshakes.push({ actor, stub, socket }));
    return socket.on('error', () => socket.destroy()).on('end', () => socket.destroy());
  }

  /** Call it when the testbed is idle. A client that pins a certificate may close without an alert, but sends no data. */
  takeRejection(): Unsupported | undefined {
    const handshakes = this.handshakes.splice(0);
    for (const { actor, stub, socket } of handshakes) if (socket.bytesRead > 0) this.trusting.add(`${actor} ${stub}`);
    const rejected = handshakes.find(
      ({ actor, stub, socket }) => socket.destroyed && !this.trusting.has(`${actor} ${stub}`),
    );
    if (rejected === undefined) return undefined;
    return new Unsupported(
      `${rejected.actor} closed its TLS connection to the stub ${rejected.stub} without a request, as a client does that pins its certificate or requires HTTP/2`,
      "make it trust the file in SSL_CERT_FILE and accept HTTP/1.1, or give it the stub's URL with env",
      'service/tls',
    );
  }
}

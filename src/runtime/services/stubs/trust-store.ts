/** Writes the files through which only the processes of a test trust its certificate authority. */
import { createHash, X509Certificate } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Stripe's SDKs for Python, Ruby and PHP, and certifi, ship a bundle of their own and ignore the variables. */
export const BUNDLE_NAMES = ['ca-certificates.crt', 'cacert.pem', 'ca-bundle.crt'];
const BUNDLE_VARIABLES = ['NODE_EXTRA_CA_CERTS', 'SSL_CERT_FILE', 'REQUESTS_CA_BUNDLE', 'CURL_CA_BUNDLE', 'DENO_CERT'];
const JKS = { magic: 0xfeedfeed, version: 2, trustedCertificate: 2, password: 'changeit', salt: 'Mighty Aphrodite' };

export class TrustStore {
  readonly bundle: string;
  private readonly keyStore: string;

  constructor(folder: string, certificates: readonly string[]) {
    this.bundle = join(folder, 'authorities.pem');
    this.keyStore = join(folder, 'authorities.jks');
    writeFileSync(this.bundle, `${certificates.join('\n')}\n`);
    writeFileSync(this.keyStore, encodeKeyStore(certificates));
  }

  environment(env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
    const options = `-Djavax.net.ssl.trustStore="${this.keyStore}" -Djavax.net.ssl.trustStorePassword=${JKS.password}`;
    return {
      ...env,
      ...Object.fromEntries(BUNDLE_VARIABLES.map((name) => [name, this.bundle])),
      JAVA_TOOL_OPTIONS: `${env.JAVA_TOOL_OPTIONS ?? ''} ${options}`.trim(),
    };
  }
}

/** Java reads no PEM bundle. The format is that of OpenJDK's sun.security.provider.JavaKeyStore. */
function encodeKeyStore(certificates: readonly string[]): Buffer {
  const integer = (value: number, bytes = 4): Buffer => Buffer.from(value.toString(16).padStart(2 * bytes, '0'), 'hex');
  const text = (value: string): Buffer => Buffer.concat([integer(value.length, 2), Buffer.from(value)]);
  const entries = certificates.flatMap((pem, alias) => {
    const { raw } = new X509Certificate(pem);
    return [
      integer(JKS.trustedCertificate),
      text(String(alias)),
      integer(0, 8),
      text('X.509'),
      integer(raw.length),
      raw,
    ];
  });
  const content = Buffer.concat([integer(JKS.magic), integer(JKS.version), integer(certificates.length), ...entries]);
  const password = Buffer.from(JKS.password, 'utf16le').swap16();
  return Buffer.concat([content, createHash('sha1').update(password).update(JKS.salt).update(content).digest()]);
}

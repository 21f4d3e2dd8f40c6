/** Installs the Node.js, Python and Java clients in a broker's testdata/clients, once per version of their files. */
import { execSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { cpSync, existsSync, readdirSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const INSTALL = 'npm install --no-audit && pip install --target . -r requirements.txt && mvn -q dependency:copy-dependencies -DoutputDirectory=jars';

export const LANGUAGES = ['node', 'python', 'java'] as const;

export function installClients(broker: string): Record<(typeof LANGUAGES)[number], string[]> {
  const source = fileURLToPath(new URL(`../${broker}/testdata/clients`, import.meta.url));
  const digest = createHash('sha256').update(readdirSync(source).map((name) => readFileSync(join(source, name))).join()).digest('hex');
  const cwd = join(tmpdir(), `broker-clients-${digest.slice(0, 12)}`);
  if (!existsSync(join(cwd, 'Forward.class'))) {
    cpSync(source, cwd, { recursive: true });
    execSync(`${INSTALL} && javac -cp 'jars/*' Forward.java`, { cwd });
  }
  return {
    node: ['node', `${cwd}/forward.cjs`],
    python: ['python3', `${cwd}/forward.py`],
    java: ['java', '-XX:TieredStopAtLevel=1', '-cp', `${cwd}:${cwd}/jars/*`, 'Forward'],
  };
}

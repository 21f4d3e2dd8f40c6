/** Builds the service of a row in the table of guards. */
import { execFileSync } from 'node:child_process';
import { cpSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { onTestFinished } from 'vitest';
import { parse } from 'yaml';
import type { StoreName } from '../../../../src/runtime/services/stores/catalog.ts';
import { NO_OBSERVATIONS, StoreProject } from '../../../../src/runtime/services/stores/testdata/store-project.ts';

export interface Guard {
  readonly name: string;
  readonly store: StoreName;
  /** The text that replaces GUARD in the schema, the routes and the files: first with the guard, and then without it. */
  readonly guard: readonly [string, string];
  readonly schema?: string;
  readonly files?: Readonly<Record<string, string>>;
  /** The body of each route. `start` runs at startup, and `job` in a worker. */
  readonly routes: Readonly<Record<string, string>>;
  readonly requests: readonly object[];
  /** Further keys of the test file. */
  readonly test?: { readonly stubs?: readonly string[] };
  /** The routes of force.cjs, and an expression that is true after the harm. */
  readonly force: { readonly first: string; readonly second: string; readonly crash?: true; readonly harm: string };
  /** A second recording, which never reaches the refusal of the guard. `edit` replaces a text of the schema and the routes. */
  readonly unreached: Partial<Pick<Guard, 'requests' | 'routes' | 'test'>> & { readonly edit?: readonly [string, string] };
  /** The start of the id that the second recording reports. Without one, any recording shows the harm. */
  readonly lost?: string;
  /** A part of the report. */
  readonly difference: string;
}

const here = (path: string): string => fileURLToPath(new URL(path, import.meta.url));

export const GUARDS: Guard[] = readdirSync(here('tables')).flatMap((name) => {
  const store = name.replace('.yaml', '');
  const { rows } = parse(readFileSync(here(`tables/${name}`), 'utf8'), { merge: true });
  return rows.map((row: Guard) => ({ ...row, store, name: `${store}: ${row.name}` }));
});

/** Untested code would withhold `holds` by itself. */
export function withSecondRecording(row: Guard): Guard {
  const { edit, ...overrides } = row.unreached;
  const edited = edit ? JSON.parse(JSON.stringify(row).replaceAll(...edit)) : row;
  return { ...edited, ...overrides, test: { ...row.test, ...overrides.test, scan: { untested: 'report' } } };
}

/** The read and the write of an unrelated lost update. They precede the first route. */
const OLD_BUG: Partial<Record<StoreName | 'sql', readonly [string, string]>> = {
  sql: ["(await session((sql) => sql('select n from visits')))[0].n", "session((sql) => sql('update visits set n = ' + (seen + 1)))"],
  redis: ["Number(await redis().get('visits'))", "redis().set('visits', seen + 1)"],
  mongodb: ["(await mongo().collection('visits').findOne())?.n ?? 0", "mongo().collection('visits').updateOne({ _id: 1 }, { $set: { n: seen + 1 } }, { upsert: true })"],
};

export class GuardProject extends StoreProject {
  private readonly row: Guard;
  private readonly hasOldBug: boolean;

  constructor(row: Guard, hasOldBug = false) {
    super();
    [this.row, this.hasOldBug] = [row, hasOldBug];
    onTestFinished(() => this.close());
    cpSync(here('service'), this.directory, { recursive: true });
    symlinkSync(here('../../../../node_modules'), join(this.directory, 'node_modules'));
    this.write('.gitignore', 'node_modules\nquorate-findings\n');
    this.write('store.txt', row.store);
    this.write('requests.yaml', JSON.stringify(row.requests));
    this.setGuard(true);
    this.accept([]);
  }

  setGuard(isOn: boolean): void {
    const { guard, schema, files } = this.row;
    const visits = 'create table visits (n int); insert into visits values (0);\n';
    const texts = { ...files, 'routes.cjs': this.routes(), ...(schema && { 'schema.sql': visits + schema }) };
    for (const [name, text] of Object.entries(texts))
      writeFileSync(join(this.directory, name), text.replaceAll('GUARD', () => guard[isOn ? 0 : 1]));
  }

  /** Writes the test file, and commits the project. */
  accept(accepted: readonly string[]): void {
    const { store, schema, test } = this.row;
    const stores = store === 'sqlite' ? { sqlite: { schema: 'schema.sql' }, replicas: 'separate' } : { [store]: schema ? 'schema.sql' : true };
    this.write('quorate.yaml', JSON.stringify({ service: 'node server.cjs', ...stores, faults: [], scan: { accepted }, ...test }));
    const commit = 'git init -q && git add -A && git -c user.name=test -c user.email=test@example.com commit -qm base --allow-empty';
    execFileSync('sh', ['-c', commit], { cwd: this.directory });
  }

  /** The testbed only provides the server, to which the script connects directly. */
  async force(isGuarded: boolean): Promise<string> {
    const { store, schema, force, test } = this.row;
    this.setGuard(isGuarded);
    const testbed = await (await this.startRun(store, schema ? { file: 'schema.sql' } : undefined)).open();
    await testbed.recreate();
    const options = JSON.stringify({ ...force, harm: undefined, isGuarded, stubs: test?.stubs ?? [] });
    return (await testbed.runCheck(['node', 'force.cjs', options], NO_OBSERVATIONS)).output;
  }

  private routes(): string {
    const { routes, force, store } = this.row;
    const [read, write] = OLD_BUG[store] ?? OLD_BUG.sql ?? [];
    const withOldBug = (body: string): string => `const seen = ${read};\nawait ${write};\n${body}`;
    return [
      "const { session, redis, mongo, post } = require('./clients.cjs');",
      ...Object.entries(routes).map(
        ([name, body]) => `exports.${name} = async ({ sql, window, respond } = {}) => {\n${this.hasOldBug && name === force.first ? withOldBug(body) : body}\n};`,
      ),
      `exports.harm = async ({ sql, a, b, both, effects, followsResponse }) => ${force.harm};\n`,
    ].join('\n');
  }
}

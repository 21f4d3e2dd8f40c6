/** Guesses the stores of a project, and maps its variables to those that a service test sets. */
import type { Guess, Project, StoreKind } from '../../../kernel/services/project.ts';

/** Client libraries whose names do not match the address pattern of their store. */
const CLIENTS: Partial<Record<string, RegExp>> = {
  postgres: /\b(?:pgx?|psycopg2?|asyncpg|lib\/pq)\b/,
  redis: /\b(?:bull(?:mq)?|sidekiq|asynq)\b/,
};
const SETTINGS_FILE =
  /(?:config|settings|env|database|db|knexfile|application)[\w./-]*\.(?:[cm]?[jt]s|py|go|rb|ya?ml|properties)$/;
const ENTRY_FILE = /^(?:server|app|main)\.(?:[cm]?js|py|go)$/;
const SQL_STEM = /(?:^|_)(?:DB|DATABASE|SQL|DATASOURCE|PG)(?:_|$)/;
/** The suffixes of an application's variables, by the suffix of the store's variable. */
const SUFFIXES = {
  URL: /_(?:UR[LI]|DSN|CONNECTION_STRING|BROKERS?|BOOTSTRAP_SERVERS?)$/,
  HOST: /_(?:HOST(?:NAME)?|SERVER)$/,
  PORT: /_PORT$/,
  USER: /_USER(?:NAME)?$/,
  PASSWORD: /_PASS(?:WORD)?$/,
  DATABASE: /_(?:NAME|DB|DATABASE)$/,
};
const DIALECT = /^(?:DB|DATABASE)_(?:CLIENT|DIALECT|ENGINE|TYPE|CONNECTION)$/;
const DATABASE_FILE = /["'](?:sqlite[\w+]*:\/{3}|file:)?((?:[\w.-]+\/)*[\w-]+\.(?:db|sqlite3?))["']/;
const FILE_VARIABLE = /(?:^|_)(?:DB|DATABASE|SQLITE)_(?:UR[LI]|PATH|FILE(?:NAME)?)$/;
const SMTP_HOST = /^(?:SMTP|E?MAIL)_(?:HOST|SERVER)$/;
/** The stub, the application's variable and its value. The first match wins. */
const STUB_VARIABLES = [
  ['mail', SMTP_HOST, '$MAIL_HOST'],
  ['mail', /^(?:SMTP|E?MAIL)_PORT$/, '$MAIL_PORT'],
  ['stripe', /STRIPE.*_(?:WEBHOOK|WH|ENDPOINT|SIGNING).*_(?:SECRET|KEY)/, '$STRIPE_WEBHOOK_SECRET'],
  ['stripe', /PUBLI.*STRIPE.*_KEY|STRIPE.*_PUBLI.*_KEY/, '$STRIPE_PUBLISHABLE_KEY'],
  ['stripe', /STRIPE.*_(?:SECRET|KEY)$/, '$STRIPE_SECRET_KEY'],
] as const;
const LISTEN_PORT = /^(?:APP|API|HTTP|SERVER)_PORT$/;
const SECRET = /(?:SECRET|_KEY|TOKEN|SALT)$/;
/** Many libraries require a secret of at least 32 characters, and AES-256 needs exactly that. */
export const PLACEHOLDER_SECRET = 'placeholder-secret-only-for-test';
/** The names that a test file reserves, and those that stand for the service itself. */
export const RESERVED_STUBS =
  /(?:^|_)(?:database|db|service|client|request|response|app|asset|base|site|public|frontend|web|server|callback|redirect|root|jobs|beat|mail)$|^api$/;

/** Returns the file that suggested each store. Of several SQL databases, the one with the best evidence wins. */
export function guessStores(project: Project): Map<StoreKind, string> {
  const schemes = [...project.variables].map(([name, { value, source }]) => ({
    value: DIALECT.test(name) ? value : schemeOf(value),
    source,
  }));
  const file = guessDatabaseFile(project);
  const embedded = file === undefined ? [] : [{ ...file, value: 'sqlite' }];
  const stores = new Map<StoreKind, string>();
  // Celery's transport library installs its AMQP client for every broker.
  const manifests = project.manifests.map(({ value, source }) => ({
    value: /^kombu\b/m.test(value) ? value.replace(/^amqp\b.*/m, '') : value,
    source,
  }));
  for (const { value, source } of [...project.images, ...schemes, ...ormDialects(project), ...manifests, ...embedded]) {
    for (const store of project.storeKinds.filter((each) => mentions(value, each))) {
      const hasRival = store.isSql && [...stores.keys()].some((other) => other.isSql);
      if (!hasRival && !stores.has(store)) stores.set(store, source);
    }
  }
  return stores;
}

const ORM_CONFIG = /(?:^|\/)(?:drizzle\.config|knexfile|ormconfig|data-source)\.(?:[cm]?[jt]s|json)$/;

/** A runtime such as Bun has its own SQL client, so no driver package shows the store. */
function ormDialects(project: Project): Guess[] {
  return project.files
    .filter((path) => ORM_CONFIG.test(path))
    .flatMap((source) => {
      const code = project.read(source).replaceAll(/^\s*\/\/.*/gm, '');
      const dialects = new Set(
        code.matchAll(/\b(?:dialect|client|type)["']?: *["'](\w+)["']/g).map(([, name]) => name),
      );
      // A file with one dialect for each environment does not say which is deployed.
      return dialects.size === 1 ? [{ value: [...dialects].join(), source }] : [];
    });
}

/** Returns the type of each stub, by its name. */
export function guessStubs(project: Project): Map<string, Guess> {
  const stubs = new Map<string, Guess>();
  const stripe = project.dependsOn(/\bstripe\b/);
  if (stripe !== undefined) stubs.set('stripe', { value: 'stripe', source: stripe });
  if (Object.keys(project.localVariables()).some((name) => SMTP_HOST.test(name)))
    stubs.set('mail', { value: 'smtp', source: '.env' });
  for (const [name, { value, source }] of project.variables) {
    if (SMTP_HOST.test(name)) stubs.set('mail', { value: 'smtp', source });
    const stub = /^([A-Z][A-Z\d_]{0,39})_URL$/.exec(name)?.[1]?.toLowerCase();
    if (stub === undefined || value !== '' || stubs.has(stub) || RESERVED_STUBS.test(stub)) continue;
    if (!SQL_STEM.test(name) && !/BROKER|CACHE/.test(name) && !project.storeKinds.some((each) => mentions(stub, each)))
      stubs.set(stub, { value: 'http', source });
  }
  return stubs;
}

/** The addresses at which a developer would have the store: on this machine, and in the compose file. */
export function guessAddresses(project: Project, store: StoreKind): string[] {
  const containers = project.images.filter(({ value }) => mentions(value, store));
  const addresses = ['localhost', ...containers.flatMap((each) => each.addresses)];
  return [...new Set(addresses)].filter((address) => address !== `localhost:${store.address.port}`);
}

/** The path of a SQLite file that the settings name. */
export function guessDatabaseFile(project: Project): Guess | undefined {
  if (project.has('artisan')) return { value: 'database/database.sqlite', source: 'artisan' };
  const source = project.find(SETTINGS_FILE, DATABASE_FILE) ?? project.find(ENTRY_FILE, DATABASE_FILE);
  const value = DATABASE_FILE.exec(project.read(source ?? ''))?.[1];
  return source && value ? { value, source } : undefined;
}

/** The values of `.env` may be real secrets, so the draft copies only those of the examples. */
export function guessVariables(project: Project, stores: readonly StoreKind[]): Map<string, Guess> {
  const local = project.localVariables();
  const candidates = new Map<string, Guess>([
    ...settingNames(project),
    ...Object.entries(local).map(([name, value = '']) => [name, { value, source: '.env' }] as const),
    ...project.variables,
  ]);
  const stubs = guessStubs(project);
  const stubVariables = STUB_VARIABLES.filter(([stub]) => stubs.has(stub));
  const variables = new Map<string, Guess>();
  for (const [name, { value: example, source }] of candidates) {
    const isCopied = project.variables.has(name) && !(name in local);
    const copy = example.replaceAll('$', '$$$$') || (SECRET.test(name) ? PLACEHOLDER_SECRET : undefined);
    const fromStub = stubVariables.find(([, pattern]) => pattern.test(name))?.[2];
    const value = fromStub ?? referenceFor(name, example, stores, project.storeKinds) ?? (isCopied ? copy : undefined);
    if (value !== undefined && value !== `$${name}`) variables.set(name, { value, source });
  }
  const profiles = guessProfiles(project, stores);
  if (profiles !== undefined) variables.set('SPRING_PROFILES_ACTIVE', profiles);
  return variables;
}

/** The variables for which the example has no value, and the test has none either. */
export function unsetVariables(project: Project, stores: readonly StoreKind[]): string[] {
  const [local, set, stubs] = [project.localVariables(), guessVariables(project, stores), guessStubs(project)];
  const isProvided = (name: string): boolean =>
    stubs.has(name.replace(/_[A-Z]+(?:_KEY|_SECRET)?$/, '').toLowerCase()) ||
    referenceFor(name, '', stores, project.storeKinds) !== undefined;
  return [...project.variables.keys()].filter(
    (name) => project.variables.get(name)?.value === '' && !(name in local) && !set.has(name) && !isProvided(name),
  );
}

/** Replaces the active Spring profile of another database by that of the test's. */
function guessProfiles(project: Project, stores: readonly StoreKind[]): Guess | undefined {
  const urlOf = (path: string): string => /jdbc:\w+/.exec(project.read(path))?.[0] ?? '';
  const profiles = project.files
    .map((path) => ({ path, name: /(?:^|\/)application-(\w+)\.(?:properties|ya?ml)$/.exec(path)?.[1] }))
    .filter(({ path, name }) => name !== undefined && urlOf(path) !== '');
  const main = project.read(project.find(/(?:^|\/)application\.(?:properties|ya?ml)$/) ?? '');
  const active = /^[^#\n]*\bactive *[=:] *([\w, -]+)$/m.exec(main)?.[1]?.split(/ *, */) ?? [];
  const isOurs = (url: string): boolean => stores.some((store) => store.isSql && mentions(url, store));
  const ours = profiles.filter(({ path }) => isOurs(urlOf(path)));
  if (
    ours[0] === undefined ||
    isOurs(/jdbc:\w+/.exec(main)?.[0] ?? '') ||
    ours.some(({ name = '' }) => active.includes(name))
  )
    return undefined;
  const kept = active.filter((name) => !profiles.some((each) => each.name === name));
  return { value: [ours[0].name, ...kept].join(), source: ours[0].path };
}

/** The names in the settings files that may be those of variables. */
export function settingNames(project: Project): (readonly [string, Guess])[] {
  const spring = project.dependsOn(/spring-boot/);
  const implied = ['DATASOURCE_URL', 'DATASOURCE_USERNAME', 'DATASOURCE_PASSWORD', 'DATA_REDIS_URL'].flatMap((name) =>
    spring === undefined ? [] : [[`SPRING_${name}`, { value: '', source: spring }] as const],
  );
  const found = project.files
    .filter((path) => SETTINGS_FILE.test(path))
    .flatMap((source) => {
      const text = project.read(source);
      // Pydantic reads each field from the variable of the same name, in any case.
      const names = (text.includes('BaseSettings') ? text.toUpperCase() : text).match(/\b[A-Z]+(?:_[A-Z]+)+\b/g) ?? [];
      return names.map((name) => [name, { value: '', source }] as const);
    });
  return [...found, ...implied];
}

function referenceFor(
  name: string,
  example: string,
  stores: readonly StoreKind[],
  kinds: readonly StoreKind[],
): string | undefined {
  if (name === 'PORT' || LISTEN_PORT.test(name)) return '$PORT';
  const scheme = schemeOf(example);
  const embedded = stores.find((store) => store.isEmbedded);
  if (embedded !== undefined && FILE_VARIABLE.test(name) && example !== '')
    return `${/^(?:sqlite[\w+]*:\/{3}|file:)/.exec(example)?.[0] ?? ''}$${embedded.urlVariable}`;
  const byScheme = stores.find((store) => store !== embedded && mentions(scheme, store));
  if (byScheme !== undefined) return urlReference(byScheme, scheme);
  const [part, suffix] = Object.entries(SUFFIXES).find(([, pattern]) => pattern.test(name)) ?? [];
  if (suffix === undefined || scheme.startsWith('http')) return /^PG[A-Z]+$/.test(name) ? `$${name}` : undefined;
  const stem = name.replace(suffix, '');
  const store = kinds.find((each) => mentions(stem, each)) ?? stores.find((each) => each.isSql && SQL_STEM.test(stem));
  if (store === undefined || !stores.includes(store) || store === embedded) return undefined;
  const { isSql, address } = store;
  if (part === 'URL') return urlReference(store, stem.endsWith('DATASOURCE') ? 'jdbc:' : '');
  const hasCredentials = store.name === 'rabbitmq' && part !== 'DATABASE';
  if (isSql || hasCredentials || part === 'HOST' || part === 'PORT') return `$${address.prefix}${part}`;
  // The other stores need no credentials.
  return part === 'PASSWORD' && example !== '' ? '' : undefined;
}

/** SQLAlchemy selects its driver by the scheme, as in `postgresql+asyncpg`. */
function urlReference(store: StoreKind, scheme: string): string {
  const { urlVariable, isSql, address } = store;
  if (scheme.startsWith('jdbc:')) return `$JDBC_${urlVariable}`;
  if (!isSql || !scheme.includes('+')) return `$${urlVariable}`;
  return `${scheme}://${'USER:PASSWORD@HOST:PORT/DATABASE'.replaceAll(/\w+/g, (part) => `$${address.prefix}${part}`)}`;
}

function mentions(text: string, store: StoreKind): boolean {
  return store.address.pattern.test(text) || CLIENTS[store.name]?.test(text) === true;
}

function schemeOf(url: string): string {
  return /^([\w+:]+):\/\//.exec(url)?.[1] ?? '';
}

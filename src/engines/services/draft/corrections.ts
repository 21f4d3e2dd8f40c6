/** Derives changes of a test file from a trial: from what the processes did, and then from the draft's other guesses. */
import type { Json } from '../../../kernel/canonical-json.ts';
import type { Guess, Project, StoreKind } from '../../../kernel/services/project.ts';
import { MIGRATION_OWNER } from '../../../kernel/services/service-names.ts';
import type { Escape } from '../../../kernel/services/testbed.ts';
import { guessMigrationFolders, guessMigrations, guessServices } from './commands.ts';
import { guessStores, guessVariables, RESERVED_STUBS, settingNames } from './environment.ts';
import { missingSettings } from './missing-settings.ts';
import { STAGES, type Trial } from './trial.ts';

const SMTP_PORTS = [25, 465, 587, 1025, 2465, 2525];
const HTTP_PORTS = [80, 443];
const MIGRATION_SWITCH = /(?:RUN|AUTO)_?MIGRAT(?:E|IONS?)$/;
const ALTERNATIVES_MAX = 3;

type Fields = Readonly<Record<string, Json | undefined>>;

interface Subject {
  readonly file: Fields;
  readonly trial: Trial;
  readonly project: Project;
}

export interface Correction {
  /** A clause that says what was observed. */
  readonly reason: string;
  /** An undefined value removes its key. */
  readonly edits: readonly (readonly [path: readonly string[], value: Json | undefined])[];
  /** Present if the correction is a guess, which the next trial must confirm. */
  readonly isConfirmedBy?: (next: Trial) => boolean;
  /** It replaces a command by another guess of the draft. */
  readonly isAlternative?: true;
}

/** `file` is the document as it was written. The corrections are in the order in which they should be tried. */
export function correctionsOf(file: Fields, trial: Trial, project: Project): Correction[] {
  if (trial.stage === 'ready' && trial.databaseFiles.length === 0) return [];
  // The processes of several services cannot be told apart by what they did.
  if (file.services !== undefined) return [];
  const subject = { file, trial, project };
  return [
    ...trial.refusals.flatMap((refusal) =>
      refusal.kind === 'connection' ? forRefusal(refusal, file, trial, project) : [],
    ),
    ...forDatabaseFile(file, trial, project),
    ...forLazyStores(subject),
    ...forPorts(file, trial),
    ...forMissingSettings(subject),
    ...(trial.stage === 'request' ? forSetting(/ALLOWED_HOSTS$/, '127.0.0.1', 'it rejected the request', subject) : []),
    ...(trial.tables === 0 && trial.stores.length > 0
      ? forSetting(MIGRATION_SWITCH, 'true', `it found no table ${trial.missingTables?.[0] ?? ''}`.trim(), subject)
      : []),
    ...otherMigrations(file, trial, project),
    ...otherServices(file, trial, project),
  ];
}

function forRefusal({ target, store, process }: Escape, file: Fields, trial: Trial, project: Project): Correction[] {
  const reason = `it connected to ${target}`;
  const [, host = '', port] = /^(.*):(\d+)$/.exec(target) ?? [];
  const kind = project.storeKinds.find(({ name }) => name === store);
  if (kind !== undefined && !SMTP_PORTS.includes(Number(port))) {
    const rival = kind.isSql && !file[kind.name] ? databaseOf(file, project) : undefined;
    if (rival !== undefined && isInUse(rival, trial)) return [];
    const addresses = [...[fieldsOf(file.redirect)[kind.name] ?? []].flat(), target];
    const added = file[kind.name] ? [] : storeEdits(kind, rival, file, project);
    return [{ reason, edits: [...added, [['redirect', kind.name], addresses]] }];
  }
  // A process that works without a local socket was only reporting to a monitor. A migration may check for updates.
  const isSocket = target.startsWith('/');
  if (process.startsWith(MIGRATION_OWNER))
    return trial.stage !== 'migration' && (isSocket || HTTP_PORTS.includes(Number(port)))
      ? [expectRefusal(host || target, 'the migration succeeded', file)]
      : [];
  if (isSocket) return trial.stage === 'stores' ? [expectRefusal(target, 'it served the request', file)] : [];
  const isMail = SMTP_PORTS.includes(Number(port));
  if (!isMail && !HTTP_PORTS.includes(Number(port))) return [];
  const stubs = stubsOf(file);
  const label = (host.split('.').at(-2) ?? host).replace(/^[^a-z]+/, '').slice(0, 30);
  const isTaken = label === '' || RESERVED_STUBS.test(label) || project.storeKinds.some(({ name }) => name === label);
  const name = isMail ? 'mail' : isTaken ? 'outside' : label;
  const hosts = [...[fieldsOf(stubs[name]).host ?? []].flat(), target];
  const stub = { ...fieldsOf(stubs[name]), ...(isMail && { type: 'smtp' }), host: hosts };
  const edits: Correction['edits'] = Array.isArray(file.stubs)
    ? [[['stubs'], { ...stubs, [name]: stub } as Json]]
    : [[['stubs', name], stub]];
  // A stub must not hide a failed download, whose refusal is the better message.
  const hasFailed = !isMail && trial.stage !== 'stores';
  const isConfirmedBy = (next: Trial): boolean => isFurther(next, trial) || next.refusals.length > 0;
  return [{ reason, edits, ...(hasFailed && { isConfirmedBy }) }];
}

function expectRefusal(target: string, success: string, file: Fields): Correction {
  const refusals = [...[file.expected_refusals ?? []].flat(), target];
  return { reason: `${success} without ${target}`, edits: [[['expected_refusals'], refusals]] };
}

function forDatabaseFile(file: Fields, trial: Trial, project: Project): Correction[] {
  const [path] = trial.databaseFiles;
  const [kind, current] = [project.storeKinds.find(({ isEmbedded }) => isEmbedded), databaseOf(file, project)];
  if (path === undefined || kind === undefined) return [];
  if (
    current !== undefined &&
    (current === kind ? trial.stores.includes(kind.name) && trial.tables > 0 : isInUse(current, trial))
  )
    return [];
  const instead = current && current !== kind ? `, and did not use ${current.name}` : '';
  return [{ reason: `it opened ${path}${instead}`, edits: storeEdits(kind, current, file, project, path) }];
}

/** A service may connect only for the first request that needs data, which a trial does not send. */
function forLazyStores({ file, trial, project }: Subject): Correction[] {
  if (trial.stage !== 'stores' || project.storeKinds.some(({ name }) => file[name])) return [];
  const stores = guessStores(project);
  const kinds = [...stores.keys()];
  const variables = [...guessVariables(project, kinds)].filter(([name]) => !(name in fieldsOf(file.env)));
  const edits = [
    ...kinds.flatMap((kind) => storeEdits(kind, undefined, file, project)),
    ...variables.map(([name, { value }]) => [['env', name], value] as const),
  ];
  const [source] = stores.values();
  return source === undefined ? [] : [{ reason: `it used no store yet, but ${source} names one`, edits }];
}

/** Adds a store. A SQL store takes the place and the migration of `replaced`. */
function storeEdits(
  kind: StoreKind,
  replaced: StoreKind | undefined,
  file: Fields,
  project: Project,
  path?: string,
): Correction['edits'] {
  const schema = kind.isSql ? (replaced ? migrationOf(file, replaced) : guessMigrations(project)[0]?.value) : undefined;
  const added = [[kind.name], path === undefined ? (schema ?? true) : { path, ...(schema && { schema }) }] as const;
  if (replaced === undefined || replaced === kind) return [added];
  const reference = new RegExp(`\\$\\{?(?:(?:JDBC_)?${replaced.urlVariable}|${replaced.address.prefix}[A-Z]+)\\b`);
  const guesses = kind.isEmbedded ? undefined : guessVariables(project, [kind]);
  const stale = Object.entries(fieldsOf(file.env)).filter(
    ([, value]) => typeof value === 'string' && reference.test(value),
  );
  return [
    added,
    [[replaced.name], undefined],
    [['redirect', replaced.name], undefined],
    ...stale.map(([name]) => [['env', name], guesses?.get(name)?.value] as const),
  ];
}

function forPorts(file: Fields, { stage, ports }: Trial): Correction[] {
  const [first] = ports;
  if (stage !== 'startup' || first === undefined) return [];
  const port = ports.length === 1 ? first : [...ports];
  return JSON.stringify(port) === JSON.stringify(file.port)
    ? []
    : [{ reason: `it listened on port ${first}`, edits: [[['port'], port]] }];
}

function forMissingSettings({ file, trial, project }: Subject): Correction[] {
  const namedBy = ({ problem }: Trial): Map<string, string> => missingSettings(problem?.output ?? '', project);
  const settings = [...namedBy(trial)].filter(([name]) => !(name in fieldsOf(file.env)));
  if (settings.length === 0) return [];
  return [
    {
      reason: `its error named ${settings.map(([name]) => name).join(', ')}`,
      edits: settings.map(([name, value]) => [['env', name], value]),
      isConfirmedBy: (next) => settings.some(([name]) => !namedBy(next).has(name)),
    },
  ];
}

/** Sets the variables of the project's settings that match `pattern`. */
function forSetting(pattern: RegExp, value: string, reason: string, { file, trial, project }: Subject): Correction[] {
  const names = [...new Set(settingNames(project).map(([name]) => name))].filter((name) => pattern.test(name));
  const edits = names
    .filter((name) => fieldsOf(file.env)[name] !== value)
    .map((name) => [['env', name], value] as const);
  const isConfirmedBy = (next: Trial): boolean => isFurther(next, trial) || next.tables > trial.tables;
  return edits.length === 0 ? [] : [{ reason, edits, isConfirmedBy }];
}

/** Some services create their tables themselves, so no migration is tried before a folder of SQL files. */
function otherMigrations(file: Fields, trial: Trial, project: Project): Correction[] {
  const kind = databaseOf(file, project);
  const isMigrated = ({ tables, missingTables = [] }: Trial): boolean => tables > 0 && missingTables.length === 0;
  if (kind === undefined || isMigrated(trial)) return [];
  if (trial.stage === 'startup' && !trial.stores.includes(kind.name)) return [];
  const current = migrationOf(file, kind);
  if (current !== undefined && trial.tables > 0) return [];
  const guesses = guessMigrations(project);
  if (current !== undefined && !guesses.some(({ value }) => value === current)) return [];
  const commands = current === undefined ? [] : [...alternativesTo(current, guesses), undefined];
  const outcome = trial.stage === 'migration' ? 'failed' : 'created no table';
  const hasPath = fieldsOf(file[kind.name]).path !== undefined;
  return [...commands, ...guessMigrationFolders(project).slice(0, ALTERNATIVES_MAX)].map((value) => ({
    reason: current === undefined ? 'it found no table' : `${JSON.stringify(current)} ${outcome}`,
    edits: [hasPath ? [[kind.name, 'schema'], value] : [[kind.name], value ?? true]],
    isAlternative: true,
    isConfirmedBy: isMigrated,
  }));
}

/** Another script may only serve the assets, so it must be ready or use a store. */
function otherServices(file: Fields, trial: Trial, project: Project): Correction[] {
  if (trial.stage !== 'startup' || trial.problem?.field !== 'field service') return [];
  return alternativesTo(file.service, guessServices(project)).map((value) => ({
    reason: `${JSON.stringify(file.service)} did not start`,
    edits: [[['service'], value]],
    isAlternative: true,
    isConfirmedBy: (next) => isFurther(next, trial) && (next.stage === 'ready' || next.stores.length > 0),
  }));
}

/** A command that the user has written has no alternatives. */
function alternativesTo(current: Json | undefined, guesses: readonly Guess[]): string[] {
  const values = guesses.map(({ value }) => value);
  const index = typeof current === 'string' ? values.indexOf(current) : -1;
  return index < 0 ? [] : values.slice(index + 1, index + 1 + ALTERNATIVES_MAX);
}

function isFurther(next: Trial, previous: Trial): boolean {
  return STAGES.indexOf(next.stage) > STAGES.indexOf(previous.stage);
}

function isInUse({ name }: StoreKind, { stores, tables }: Trial): boolean {
  return stores.includes(name) || tables > 0;
}

function databaseOf(file: Fields, { storeKinds }: Project): StoreKind | undefined {
  return storeKinds.find(({ name, isSql }) => isSql && file[name]);
}

function migrationOf(file: Fields, { name, isEmbedded }: StoreKind): Json | undefined {
  const value = file[name];
  if (typeof value === 'string') return isEmbedded && /^\S+\.(?:db3?|sqlite3?)$/i.test(value) ? undefined : value;
  return Array.isArray(value) ? value : fieldsOf(value).schema;
}

function stubsOf({ stubs }: Fields): Fields {
  return Array.isArray(stubs) ? Object.fromEntries(stubs.map((name) => [name, null])) : fieldsOf(stubs);
}

function fieldsOf(value: Json | undefined): Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Fields) : {};
}

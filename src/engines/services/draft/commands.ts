/** Guesses the commands of a project from the conventions of its framework. */
import { shellQuote } from '../../../kernel/shell-words.ts';
import type { Guess, Project } from './project.ts';

const START_SCRIPTS = ['start', 'start:prod', 'serve', 'dev'];
/** A test restarts the service often, and must be able to kill it. */
const SLOW_START = /\bpm2|nest start|(?:build|tsc) *&&/;
const MIGRATION_SCRIPT = /^(?:(?:db|prisma|typeorm)[:-])?migrat(?:e|ions?)(?:[:-](?:deploy|run|up|latest))?$/;
const PYTHON_APPLICATION = /^(\w+)(?:: *\w+)? *= *(?:FastAPI|Flask|Starlette|\w+_app(?:lication)?)\(/m;

type Rule = readonly [source: string | false | undefined, command: string];

/** A package.json comes last, because it often only builds the assets of another framework. */
export function guessService(project: Project): Guess | undefined {
  const python = pythonOf(project);
  const manage = project.find(/(?:^|\/)manage\.py$/, /django/);
  const module = project.find(/\.py$/, PYTHON_APPLICATION) ?? '';
  const variable = PYTHON_APPLICATION.exec(project.read(module))?.[1];
  const application = shellQuote(`${module.replace(/(?:\/__init__)?\.py$/, '').replaceAll('/', '.')}:${variable}`);
  const main = project.find(/\.go$/, /^func main\(/m);
  const entry = project.find(/^(?:src\/)?(?:server|app|index)\.[cm]?js$/);
  const spring = project.dependsOn(/spring-boot/);
  const scripts = START_SCRIPTS.filter((name) => name in project.scripts);
  const script = scripts.find((name) => !SLOW_START.test(project.scripts[name] ?? '')) ?? scripts[0];
  return firstOf([
    [manage, `${python} ${shellQuote(manage ?? '')} runserver --noreload 127.0.0.1:$PORT`],
    [project.dependsOn(/\b(?:fastapi|starlette)\b/i) && module, `${python} -m uvicorn ${application} --port $PORT`],
    [project.dependsOn(/\bflask\b/i) && module, `${python} -m flask --app ${application} run --no-reload --port $PORT`],
    [project.find(/^bin\/rails$/), 'bin/rails server --port $PORT --pid $TMPDIR/$PORT.pid'],
    [spring, `java -jar ${spring?.endsWith('pom.xml') ? 'target' : 'build/libs'}/*.jar --server.port=$PORT`],
    [project.has('go.mod') && main, `go run ${shellQuote(`./${main}`.replace(/\/[^/]*$/, ''))}`],
    [script && 'package.json', scriptCommand(project, script)],
    procfileRule(project, 'web'),
    [entry, `node ${entry}`],
  ]);
}

export function guessMigration(project: Project): Guess | undefined {
  const python = pythonOf(project);
  const manage = project.find(/(?:^|\/)manage\.py$/, /django/);
  const script = Object.keys(project.scripts).find((name) => MIGRATION_SCRIPT.test(name));
  const prisma = project.find(/migration_lock\.toml$/) ? 'migrate deploy' : 'db push';
  const schema = project.find(/^(?:\S*\/)?(?:schema|structure|init)\.sql$/);
  return firstOf([
    [manage, `${python} ${shellQuote(manage ?? '')} migrate`],
    [project.dependsOn(/flask.migrate/i), `${python} -m flask db upgrade`],
    [project.find(/^alembic\.ini$/), `${python} -m alembic upgrade head`],
    [project.find(/^bin\/rails$/), 'bin/rails db:schema:load'],
    [project.find(/\.prisma$/), `npx prisma ${prisma}`],
    [script && 'package.json', scriptCommand(project, script)],
    [project.find(/^drizzle\.config\./), 'npx drizzle-kit push --force'],
    [project.find(/^knexfile\./), 'npx knex migrate:latest'],
    procfileRule(project, 'release'),
    // Spring Boot loads its schema file at startup.
    [!project.dependsOn(/spring-boot/) && schema, schema ?? ''],
  ]);
}

export function guessWorker(project: Project): Guess | undefined {
  const script = ['worker', 'start:worker'].find((name) => name in project.scripts);
  return firstOf([[script && 'package.json', scriptCommand(project, script)], procfileRule(project, 'worker')]);
}

function firstOf(rules: readonly Rule[]): Guess | undefined {
  return rules.flatMap(([source, value]) => (source ? { source, value } : []))[0];
}

function pythonOf(project: Project): string {
  return ['.venv', 'venv', 'env'].map((name) => `${name}/bin/python`).find((path) => project.has(path)) ?? 'python3';
}

/** A plain script runs without npm and its file watcher. */
function scriptCommand({ scripts }: Project, name = ''): string {
  const [, file] = /^node(?:mon)? ([\w./-]+\.[cm]?js)$/.exec(scripts[name] ?? '') ?? [];
  return file === undefined || `pre${name}` in scripts ? `npm run ${name}` : `node ${file}`;
}

function procfileRule(project: Project, type: string): Rule {
  const [, command = ''] = new RegExp(`^${type}: *(.+)`, 'm').exec(project.read('Procfile')) ?? [];
  return [command && 'Procfile', command];
}

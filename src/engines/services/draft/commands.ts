/** Guesses the commands of a project from the conventions of its framework. Each list has the likeliest guess first. */
import type { Guess, Project } from '../../../kernel/services/project.ts';
import { shellQuote } from '../../../kernel/shell-words.ts';

const START_SCRIPTS = ['start', 'start:prod', 'serve', 'dev', 'start:dev'];
/** A test restarts the service often, and must be able to kill it. */
const SLOW_START = /\bpm2|nest start|(?:build|tsc) *&&/;
const MIGRATION_SCRIPT = /^(?:(?:db|prisma|typeorm)[:-])?migrat(?:e|ions?)(?:[:-](?:deploy|run|up|latest))?$/;
const PYTHON_APPLICATION = /^(\w+)(?:: *\w+)? *= *(?:FastAPI|Flask|Starlette|\w+_app(?:lication)?)\(/m;
const CELERY_APPLICATION = /^\w+(?:: *\w+)? *= *Celery\(/m;
const ENTRY_NAME = /(?:^|\/)(?:[wa]sgi|main|app|api|server|web)(?:\.py|\/main\.go)$|^main\.go$/;
const VIRTUAL_ENVIRONMENTS = ['.venv', 'venv', 'env', '../.venv'];

type Rule = readonly [source: string | false | undefined, command: string];

/** A package.json comes late, because it often only builds the assets of another framework. */
export function guessServices(project: Project): Guess[] {
  const entry = project.find(/^(?:src\/)?(?:server|app|index)\.[cm]?js$/);
  const script = project.find(/^(?:server|app|main|run)\.py$/);
  const spring = project.dependsOn(/spring-boot/);
  const mains = project.has('go.mod') ? sourcesWith(project, /\.go$/, /^func main\(/m) : [];
  const isSlow = (name: string): number => Number(SLOW_START.test(project.scripts[name] ?? ''));
  const scripts = START_SCRIPTS.filter((name) => name in project.scripts).sort((a, b) => isSlow(a) - isSlow(b));
  const php = phpRule(project);
  return guessesOf([
    ...pythonRules(project),
    [project.find(/^bin\/rails$/), 'bin/rails server --port $PORT --pid $TMPDIR/$PORT.pid'],
    [spring, `java -jar ${spring?.endsWith('pom.xml') ? 'target' : 'build/libs'}/*.jar --server.port=$PORT`],
    ...mains.map((main): Rule => [main, `go run ${shellQuote(`./${main}`.replace(/\/[^/]*$/, ''))}`]),
    php,
    [project.has('src/main.rs') && 'Cargo.toml', 'cargo run --offline'],
    ...scripts.map((name): Rule => ['package.json', scriptCommand(project, name)]),
    ...Object.values(project.scripts).map(watchedRule),
    procfileRule(project, 'web'),
    [entry, `node ${entry}`],
    [script, `${pythonOf(project)} ${script}`],
  ]);
}

export function guessMigrations(project: Project): Guess[] {
  const python = pythonOf(project);
  const manage = managePyOf(project);
  const scripts = Object.keys(project.scripts).filter((name) => MIGRATION_SCRIPT.test(name));
  const prisma = project.find(/migration_lock\.toml$/) ? 'migrate deploy' : 'db push';
  const schema = project.find(/^(?:\S*\/)?(?:schema|structure|init)\.sql$/);
  const hasRailsSchema = project.has('db/schema.rb') || project.has('db/structure.sql');
  return guessesOf([
    [manage, `${python} ${shellQuote(manage ?? '')} migrate`],
    [project.dependsOn(/flask.migrate/i), `${python} -m flask db upgrade`],
    [project.find(/^alembic\.ini$/), `${python} -m alembic upgrade head`],
    [project.find(/^bin\/rails$/), `bin/rails db:${hasRailsSchema ? 'schema:load' : 'migrate'}`],
    [project.find(/^artisan$/), 'php artisan migrate --force'],
    [project.find(/\.prisma$/), `npx prisma ${prisma}`],
    ...scripts.map((name): Rule => ['package.json', scriptCommand(project, name)]),
    [project.find(/^drizzle\.config\./), 'npx drizzle-kit push --force'],
    [project.find(/^knexfile\./), 'npx knex migrate:latest'],
    procfileRule(project, 'release'),
    // Spring Boot loads its schema file at startup.
    [!project.dependsOn(/spring-boot/) && schema, schema ?? ''],
  ]);
}

/** The folders with numbered SQL files. A draft names none, because many services apply them at startup. */
export function guessMigrationFolders({ files }: Project): string[] {
  return [...new Set(files.flatMap((path) => /^(\S+\/)V?\d[^/]*\.sql$/.exec(path)?.[1] ?? []))];
}

/** Returns the workers by name. A worker that the project declares replaces those of its libraries. */
export function guessWorkers(project: Project): Map<string, Guess> {
  const script = ['worker', 'start:worker'].find((name) => name in project.scripts);
  const module = project.dependsOn(/\bcelery\b/i) && sourcesWith(project, /\.py$/, CELERY_APPLICATION)[0];
  const celery = `${pythonOf(project)} -m celery -A ${shellQuote(moduleOf(module || ''))}`;
  const queue = project.localVariables().QUEUE_CONNECTION ?? project.variables.get('QUEUE_CONNECTION')?.value;
  const rules: Record<string, Rule[]> = {
    jobs: [
      [script && 'package.json', scriptCommand(project, script)],
      [module, `${celery} worker --pool solo --without-gossip --without-mingle`],
      procfileRule(project, 'worker'),
      [project.dependsOn(/\bsidekiq\b/), 'bundle exec sidekiq'],
      [(queue ?? 'sync') !== 'sync' && project.find(/^artisan$/), 'php artisan queue:work'],
    ],
    beat: [[module && project.find(/\.py$/, /beat_schedule|add_periodic_task/i), `${celery} beat`]],
  };
  return new Map(
    Object.entries(rules).flatMap(([name, each]) =>
      guessesOf(each)
        .slice(0, 1)
        .map((guess) => [name, guess]),
    ),
  );
}

function pythonRules(project: Project): Rule[] {
  const python = pythonOf(project);
  const manage = managePyOf(project);
  const [asgi, flask] = [project.dependsOn(/\b(?:fastapi|starlette)\b/i), project.dependsOn(/\bflask\b/i)];
  const rules = sourcesWith(project, /\.py$/, PYTHON_APPLICATION).flatMap((path): Rule[] => {
    const application = shellQuote(`${moduleOf(path)}:${PYTHON_APPLICATION.exec(project.read(path))?.[1]}`);
    return [
      [asgi && path, `${python} -m uvicorn ${application} --port $PORT`],
      [flask && path, `${python} -m flask --app ${application} run --no-reload --port $PORT`],
    ];
  });
  const factory = flask && project.find(/\.py$/, /^def create_app\(/m);
  return [
    [manage, `${python} ${shellQuote(manage ?? '')} runserver --noreload 127.0.0.1:$PORT`],
    ...rules.slice(0, 2),
    // Flask finds wsgi.py, app.py and FLASK_APP by itself, and versions before 2.2 have no --app.
    [flask, `${python} -m flask run --no-reload --port $PORT`],
    [factory, `${python} -m flask --app ${shellQuote(moduleOf(factory || ''))} run --no-reload --port $PORT`],
    ...rules.slice(2),
  ];
}

/** `artisan serve` would drop the environment of the test. */
function phpRule(project: Project): Rule {
  const index =
    project.find(/^(?:public|web|www|public_html)\/index\.php$/) ?? project.find(/^(?:[^/]+\/)?index\.php$/);
  const root = index?.replace(/\/?index\.php$/, '');
  return [index, `php -S 127.0.0.1:$PORT${root ? ` -t ${shellQuote(root)}` : ''}`];
}

function guessesOf(rules: readonly Rule[]): Guess[] {
  const guesses = rules.flatMap(([source, value]) => (source ? { source, value } : []));
  return guesses.filter(({ value }, index) => guesses.findIndex((each) => each.value === value) === index);
}

/** The conventional entry points come before scripts, which often create the application too. */
function sourcesWith(project: Project, name: RegExp, content: RegExp): string[] {
  return project.files
    .filter((path) => name.test(path) && content.test(project.read(path)))
    .sort((a, b) => Number(ENTRY_NAME.test(b)) - Number(ENTRY_NAME.test(a)));
}

function moduleOf(path: string): string {
  return path.replace(/(?:\/__init__)?\.py$/, '').replaceAll('/', '.');
}

function managePyOf(project: Project): string | undefined {
  return project.find(/(?:^|\/)manage\.py$/, /django/);
}

function pythonOf(project: Project): string {
  return VIRTUAL_ENVIRONMENTS.map((name) => `${name}/bin/python`).find((path) => project.has(path)) ?? 'python3';
}

/** A plain script runs without npm and its file watcher. */
function scriptCommand({ scripts }: Project, name = ''): string {
  const [, file] = /^node(?:mon)? ([\w./-]+\.[cm]?js)$/.exec(scripts[name] ?? '') ?? [];
  return file === undefined || `pre${name}` in scripts ? `npm run ${name}` : `node ${file}`;
}

/** The command that a file watcher restarts is usually the development server, whatever its script is called. */
function watchedRule(script: string): Rule {
  const [, , command] = /^nodemon .*(?:--exec|-x) (["']?)([\w ./-]+)\1$/.exec(script) ?? [];
  return [command && 'package.json', `npx --no -- ${command}`];
}

function procfileRule(project: Project, type: string): Rule {
  const [, command = ''] = new RegExp(`^${type}: *(.+)`, 'm').exec(project.read('Procfile')) ?? [];
  // A platform activates the virtual environment before it runs the command.
  const folder = VIRTUAL_ENVIRONMENTS.find((name) => project.has(`${name}/bin/${command.split(' ')[0]}`));
  return [command && 'Procfile', folder === undefined ? command : `${folder}/bin/${command}`];
}

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Command } from 'commander';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { serviceFileSchema } from '../../../../tools/test-service/file/service-file-schema.ts';
import { draftTestFile } from '../../../engines/services/draft/draft.ts';
import { ProjectFolder } from '../../../runtime/services/project-folder.ts';
import { addInitCommand } from '../commands/init.ts';
import type { CommandContext } from '../context.ts';

type Files = Readonly<Record<string, string | Buffer>>;

const NODE = { 'package.json': '{"scripts":{"start":"nodemon app.js"},"dependencies":{"pg":"8"}}' };

function projectWith(files: Files): string {
  const root = mkdtempSync(join(tmpdir(), 'quorate-init-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  return root;
}

const draftOf = (files: Files) => serviceFileSchema.parse(parse(draftTestFile(new ProjectFolder(projectWith(files)))));

test.each<[string, Files, object]>([
  ['Express', { ...NODE, 'db/schema.sql': '' }, { service: 'node app.js', postgres: 'db/schema.sql', depth: 'quick' }],
  [
    'Bun with Drizzle',
    { 'drizzle.config.ts': "export default { dialect: 'postgresql' };" },
    { postgres: expect.stringContaining('drizzle') },
  ],
  ['Deno', { 'deno.json': '{"imports":{"redis":"npm:redis@5"}}' }, { redis: true }],
  ['tests', { ...NODE, 'test/a.js': '' }, { scan: { untested: 'report', unrelated: ['test'] } }],
  [
    'a watched command',
    { 'package.json': '{"scripts":{"watch":"nodemon -e ts --exec ts-node src/api.ts"}}' },
    { service: 'npx --no -- ts-node src/api.ts' },
  ],
  [
    'FastAPI',
    {
      'pyproject.toml': 'dependencies = ["fastapi", "stripe"] # not redis',
      '.venv/bin/python': '',
      'alembic.ini': '',
      'shop/main.py': 'api = FastAPI()',
      '.env.example': 'DATABASE_URL=postgresql+asyncpg://a:b@db/shop\r\n',
    },
    {
      service: '.venv/bin/python -m uvicorn shop.main:api --port $PORT',
      postgres: '.venv/bin/python -m alembic upgrade head',
      redis: false,
      stubs: { stripe: { type: 'stripe' } },
      env: { DATABASE_URL: 'postgresql+asyncpg://$PGUSER:$PGPASSWORD@$PGHOST:$PGPORT/$PGDATABASE' },
    },
  ],
  [
    'Django on SQLite',
    { 'manage.py': 'import django', 'site/settings.py': "'django.db.backends.sqlite3', BASE_DIR / 'db.sqlite3'" },
    { sqlite: { path: 'db.sqlite3', schema: 'python3 manage.py migrate' } },
  ],
  [
    'Laravel',
    {
      artisan: '',
      'public/index.php': '',
      'package.json': '{"scripts":{"dev":"vite"}}',
      '.env.example': 'APP_KEY=\nDB_CONNECTION=sqlite\nQUEUE_CONNECTION=database',
    },
    {
      service: 'php -S 127.0.0.1:$PORT -t public',
      replicas: 'separate',
      workers: { jobs: 'php artisan queue:work' },
      sqlite: { path: 'database/database.sqlite', schema: 'php artisan migrate --force' },
      env: { APP_KEY: expect.stringMatching(/^.{32}$/) },
    },
  ],
  [
    'Celery on Redis, with an empty URL',
    {
      'requirements.txt': 'amqp==5\ncelery==5\nkombu==5\nredis==5',
      'app.py': 'app = Celery()\napp.conf.beat_schedule = {}',
      '.env.example': 'REDIS_URL=\nPAGER_URL=',
    },
    {
      workers: { jobs: expect.stringContaining('celery -A app worker'), beat: 'python3 -m celery -A app beat' },
      rabbitmq: false,
      stubs: { pager: { type: 'http' } },
    },
  ],
  [
    'the addresses of a container',
    { ...NODE, 'compose.yaml': 'services: { db: { image: postgres, ports: ["127.0.0.1:5433:5432"] } }' },
    { redirect: { postgres: ['localhost', 'db', 'localhost:5433'] } },
  ],
  [
    'the Spring profile of its database',
    {
      'pom.xml': 'spring-boot mysql',
      'application.properties': 'spring.profiles.active=h2,jpa',
      'application-h2.properties': 'url=jdbc:h2:mem:',
      'application-mysql.properties': 'url=jdbc:mysql://localhost/shop',
    },
    { env: { SPRING_PROFILES_ACTIVE: 'mysql,jpa' } },
  ],
  ['requirements in UTF-16', { 'requirements.txt': Buffer.from('\uFEFFredis==5', 'utf16le') }, { redis: true }],
  [
    'Spring',
    { 'pom.xml': 'spring-boot postgresql' },
    { postgres: true, env: { SPRING_DATASOURCE_URL: '$JDBC_DATABASE_URL' } },
  ],
  [
    'Go, whose compose file outranks its manifest',
    {
      'go.mod': 'require github.com/lib/pq v1',
      'cmd/api/main.go': 'func main() {}',
      'compose.yaml': 'services: { db: { image: mariadb }, api: { build: ., environment: [DB_HOST=db, APP_PORT=80] } }',
    },
    { service: 'go run ./cmd/api', mysql: true, postgres: false, env: { DB_HOST: '$MYSQL_HOST', APP_PORT: '$PORT' } },
  ],
])('drafts %s', (_, files, expected) => {
  expect(draftOf(files)).toMatchObject(expected);
});

test('the addresses in .env are replaced, and none of its values is copied', () => {
  const env = 'DIRECT_URL=postgres://ann:private@db/shop\nAPI_KEY=private\n';
  expect(draftOf({ ...NODE, '.env': env, '.env.example': 'API_KEY=example' }).env).toEqual({
    DIRECT_URL: '$DATABASE_URL',
  });
});

test("the stubs' values replace those of the example", () => {
  const example = 'STRIPE_WEBHOOK_SECRET=a\nSTRIPE_SECRET_KEY=\nSTRIPE_SIGNING_SECRET=b\nSTRIPE_API_KEY=c\nSMTP_HOST=d';
  expect(draftOf({ ...NODE, 'requirements.txt': 'stripe', '.env.example': example }).env).toEqual({
    STRIPE_SIGNING_SECRET: '$STRIPE_WEBHOOK_SECRET',
    STRIPE_API_KEY: '$STRIPE_SECRET_KEY',
    SMTP_HOST: '$MAIL_HOST',
  });
});

test('the value of an example stays text', () => {
  const { env } = draftOf({ ...NODE, '.env.example': 'A="x\nredis: true"\nB=\'$HOME: #1\'\nC=007\n' });
  expect(env).toEqual({ A: 'x\nredis: true', B: '$$HOME: #1', C: '007' });
});

test.each(['.env', '.env.example'])('blank lines and indented comments in %s hide no variable', (name) => {
  const text = '# stores\n  \nMAIN_URL=postgres://db/shop\n  # direct\nDIRECT_URL=postgres://db/shop\n';
  expect(draftOf({ ...NODE, [name]: text }).env).toEqual({ MAIN_URL: '$DATABASE_URL', DIRECT_URL: '$DATABASE_URL' });
});

test('a malformed file is named', () => {
  expect(draftTestFile(new ProjectFolder(projectWith({ ...NODE, 'compose.yaml': 'services: [' })))).toContain(
    '"compose.yaml" could not',
  );
  expect(() => draftOf({ 'package.json': '{' })).toThrow('package.json could not be parsed');
});

test('the command writes the file once, and never overwrites it', async () => {
  const root = projectWith(NODE);
  const program = new Command();
  addInitCommand(program, { terminal: { out: { write: () => {} } } } as unknown as CommandContext);
  await program.parseAsync(['init', root], { from: 'user' });
  writeFileSync(join(root, 'package.json'), '{"scripts":{"start":"node other.js"}}');
  await expect(program.parseAsync(['init', root], { from: 'user' })).rejects.toThrow('already exists');
  expect(readFileSync(join(root, 'quorate.yaml'), 'utf8')).toContain('node app.js # guessed from package.json');
});

test('the words after -- are the command, and the one before it is the folder', async () => {
  const root = projectWith({});
  const printed: string[] = [];
  const init = (...args: string[]) => {
    const program = new Command();
    addInitCommand(program, { terminal: { out: { write: (text: string) => printed.push(text) } } } as never);
    return program.parseAsync(['init', ...args], { from: 'user' });
  };
  await init(root, '--print', '--', './server', '--try');
  expect(printed.join()).toContain('service: ./server --try\ndepth: quick\n');
  await expect(init('./server', 'web')).rejects.toThrow('init takes one folder');
});

test('the recipes in the manual are valid test files', () => {
  const page = readFileSync(new URL('../../../../docs/services/setup.md', import.meta.url), 'utf8');
  const recipes = [...page.matchAll(/```yaml\n(.*?)```/gs)].map(([, text = '']) => parse(text));
  expect(recipes.map((recipe) => serviceFileSchema.safeParse(recipe).error)).toEqual(new Array(9).fill(undefined));
});

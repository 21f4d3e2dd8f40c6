import { createServer } from 'node:http';
import { betterAuth } from 'better-auth';
import { getMigrations } from 'better-auth/db/migration';
import { toNodeHandler } from 'better-auth/node';
import { magicLink } from 'better-auth/plugins/magic-link';
import { SqliteDialect } from 'kysely';
import Database from 'libsql';

const database = new Database(process.env.SQLITE_PATH);
database.exec('pragma journal_mode = wal; pragma busy_timeout = 5000');
const sendMagicLink = ({ email, token }) =>
  fetch(`${process.env.MAIL_URL}/send`, { method: 'POST', body: JSON.stringify({ email, token }) });
const options = {
  database: { dialect: new SqliteDialect({ database }), type: 'sqlite' },
  baseURL: process.env.SERVICE_URL,
  secret: 'only-for-this-test-0123456789-abcdefghij',
  trustedOrigins: ['http://app.test'],
  telemetry: { enabled: false },
  emailAndPassword: { enabled: true, autoSignIn: false },
  plugins: [magicLink({ sendMagicLink })],
};
if (process.argv[2] === 'migrate') await (await getMigrations(options)).runMigrations();
else createServer(toNodeHandler(betterAuth(options))).listen(process.env.PORT, '127.0.0.1');

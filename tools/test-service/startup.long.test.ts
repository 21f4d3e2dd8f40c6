import { expect, test } from 'vitest';
import { callerIn, projectWith } from './testdata/project.ts';

function startAfter(loop: string) {
  const service = `import http from 'http'; import pg from 'pg';
    const db = new pg.Pool({ connectionString: process.env.DATABASE_URL });
    ${loop}
    http.createServer((_, out) => db.query('update counters set n = n + 1').then(() => out.end())).listen(process.env.PORT);`;
  const file = { service: 'node server.mjs', postgres: 'schema.sql', actions: [{ post: '/', times: 2 }] };
  return callerIn(projectWith(file, { 'server.mjs': service }));
}

test('a startup may repeat a statement without sleeping', async () => {
  const { resultOf } = startAfter("for (let count = 0; count < 400; count++) await db.query('table counters');");
  expect((await resultOf({ file: 'quorate.yaml' })).verdict).toBe('holds');
});

test('a startup that polls forever fails', async () => {
  const { failureOf } = startAfter(
    "for (;;) await db.query('table counters').then(() => new Promise((wake) => setTimeout(wake, 1000)));",
  );
  expect((await failureOf({ file: 'quorate.yaml' })).message).toContain('never listened');
});

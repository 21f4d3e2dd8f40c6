/** Reads lines with a URL and a folder, and answers each with an empty line or an error. */
import { createInterface } from 'node:readline';

for await (const line of createInterface({ input: process.stdin })) {
  const [url, migrationsFolder] = line.split('\t');
  const driver = url.startsWith('file:') ? 'better-sqlite3' : 'node-postgres';
  const { drizzle } = await import(`drizzle-orm/${driver}`);
  const { migrate } = await import(`drizzle-orm/${driver}/migrator`);
  const database = drizzle(url.replace(/^file:/, ''));
  let answer = '';
  try {
    await migrate(database, { migrationsFolder });
  } catch (error) {
    answer = JSON.stringify(String(error.cause ?? error));
  }
  await (database.$client.end?.() ?? database.$client.close());
  process.stdout.write(`${answer}\n`);
}

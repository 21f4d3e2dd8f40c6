/** A seeded property: if a migration loses a value or fails on a plain server with 10,000 rows, quorate does not hold silently. */
import type pg from 'pg';
import { createPrng } from '../../src/kernel/prng.ts';
import type { Check } from '../topic.ts';
import { scanMigration } from './compare-rules.ts';
import { type ComposedMigration, composeMigration } from './compose-migration.ts';
import { withServer } from './plain-server.ts';
import type { Answer, UpgradeBench } from './scan-upgrade.ts';

const CASES = 40;

type Outcome = 'keeps' | 'loses' | 'fails';

export async function confirmRows(bench: UpgradeBench): Promise<Check[]> {
  const results: { readonly outcome: Outcome; readonly answer: string }[] = [];
  await withServer(async (connect) => {
    const client = await connect('postgres');
    for (let seed = 1; seed <= CASES; seed += 1) {
      const composed = composeMigration(createPrng(seed));
      const { schema, data, migration } = composed;
      await client.query(
        `drop schema public cascade; create schema public; ${schema}${data} create table saved as table items`,
      );
      const answer = await answerOf(await scanMigration(bench, migration, schema, []), client);
      const outcome = await outcomeOf(composed, client);
      results.push({ outcome, answer });
      bench.record(`seed ${seed}`, `${outcome}, ${answer}: ${migration}`);
    }
    await client.end();
  });
  const check = (claim: string, outcome: Outcome, right: readonly string[]): Check => {
    const own = results.filter((each) => each.outcome === outcome);
    const { length } = own.filter(({ answer }) => right.includes(answer));
    return { claim, measured: `${length} of ${own.length}`, holds: length > 0 && length === own.length };
  };
  return [
    check('a lost value is reported as a loss or as untested', 'loses', ['loss', 'untested']),
    check('a migration that fails does not hold, or has a query that finds rows', 'fails', [
      'loss',
      'untested',
      'violated',
      'query',
    ]),
    check('any other migration has no reported loss or violation', 'keeps', ['holds', 'query', 'untested', 'unknown']),
  ];
}

/** A query counts only if it returns a row of the data, or fails to cast one (the error class 22). */
async function answerOf({ verdict, upgrade }: Answer, client: pg.Client): Promise<string> {
  const {
    deleted = [],
    overwritten = [],
    untested = [],
    tightened = [],
    failing_values: failing = [],
  } = upgrade?.migration ?? {};
  if (verdict === 'unknown' && deleted.length + overwritten.length > 0) return 'loss';
  const hasFailed = [...tightened, ...failing].some(({ id }) => id !== undefined);
  if (untested.length > 0 || (verdict !== 'holds' && !hasFailed)) return untested.length > 0 ? 'untested' : verdict;
  for (const { query } of [...tightened, ...failing]) {
    const findsRows = await client.query(query).then(
      ({ rows }) => rows.length > 0,
      ({ code }: pg.DatabaseError) => code?.startsWith('22'),
    );
    if (findsRows) return 'query';
  }
  return verdict;
}

async function outcomeOf({ migration, columns }: ComposedMigration, client: pg.Client): Promise<Outcome> {
  try {
    await client.query(migration);
  } catch {
    await client.query('rollback');
    return 'fails';
  }
  const lost = [...columns].map(
    ([name, type]) => `s.${name} is not null and s.${name}::${type} is distinct from i.${name}::${type}`,
  );
  const { rowCount } = await client.query(
    `select from saved s left join items i on i.id = s.id where ${lost.join(' or ')} limit 1`,
  );
  return rowCount === 0 ? 'keeps' : 'loses';
}

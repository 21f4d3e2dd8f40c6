// A migration tool that applies each new step of steps.json once. A step is a list of statements, and may throw on a row.
const isPostgres = process.env.DATABASE_URL.startsWith('postgres');
const pool = isPostgres ? new (require('pg').Pool)({ max: 1 }) : require('mysql2/promise').createPool(process.env.DATABASE_URL);
const query = async (sql) => {
  const result = await pool.query(sql);
  return isPostgres ? result.rows : result[0];
};

async function migrate() {
  await query('create table if not exists applied (step int primary key)');
  for (const [index, statements] of require('./steps.json').entries()) {
    if ((await query(`select step from applied where step = ${index}`)).length > 0) continue;
    for (const sql of statements) if ((await query(sql)).length > 0 && sql.endsWith('throw')) throw new Error('unexpected row');
    await query(`insert into applied values (${index})`);
  }
  await pool.end();
}
void migrate();

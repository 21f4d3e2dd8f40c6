/** A client for script-client.ts. libsql is linked statically and stripped. */
const { createInterface } = require('node:readline');
const Database = require('libsql');

const db = new Database(process.argv[2]);
createInterface({ input: process.stdin }).on('line', (line) => {
  const sql = JSON.parse(line);
  try {
    console.log(JSON.stringify({ result: sql.startsWith('select') ? db.prepare(sql).all() : void db.exec(sql) }));
  } catch (error) {
    console.log(JSON.stringify({ error: { name: error.name, code: error.code, message: error.message } }));
  }
});

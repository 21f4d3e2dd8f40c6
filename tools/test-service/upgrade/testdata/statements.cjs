// A service, worker and migration whose SQL is in version.json.
const { existsSync, writeFileSync } = require('node:fs');
const { setTimeout } = require('node:timers/promises');
const version = require('./version.json');
const pool = new (require('pg').Pool)({ max: 1 });
const upload = `${process.env.UPLOADS ?? '.'}/upload.txt`;

const roles = {
  async migrate() {
    for (const sql of version.migrate) await pool.query(sql);
    await pool.end();
  },
  async work() {
    for (; ; await setTimeout(5_000)) await pool.query(version.work);
  },
  serve() {
    const server = require('node:http').createServer((request, response) => {
      if (!version[request.method]) return response.writeHead(404).end();
      if (version.hasUploads && request.method === 'POST') writeFileSync(upload, 'text');
      pool.query(version[request.method]).then(
        ({ rows }) => response.end(JSON.stringify({ rows, hasUpload: existsSync(upload) })),
        (error) => response.writeHead(500).end(error.message),
      );
    });
    server.listen(process.env.PORT);
  },
};
void roles[process.argv[2] ?? 'serve']();

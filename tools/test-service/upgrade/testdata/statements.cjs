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
  /** A prefork server, whose main process listens and replaces a child that has exited. */
  prefork() {
    const socket = require('node:net').createServer({ pauseOnConnect: true }).listen(process.env.PORT);
    const waiting = [];
    let ready;
    const start = () =>
      require('node:child_process')
        .fork(__filename, ['child'])
        .on('exit', () => void setTimeout(100).then(start))
        .on('message', function () {
          ready = this;
          for (const each of waiting.splice(0)) ready.send('', each);
        });
    socket.on('connection', (each) => (ready ? ready.send('', each) : waiting.push(each)));
    start();
  },
  async child() {
    if ((await pool.query(version.startup)).rowCount > 0) process.exit(1);
    const server = roles.serve(false);
    process.on('message', (_, socket) => server.emit('connection', socket) && socket.resume()).send('ready');
  },
  serve(listens = true) {
    const server = require('node:http').createServer((request, response) => {
      if (!version[request.method]) return response.writeHead(404).end();
      if (version.hasUploads && request.method === 'POST') writeFileSync(upload, 'text');
      pool.query(version[request.method]).then(
        ({ rows }) => response.end(JSON.stringify({ rows, hasUpload: existsSync(upload) })),
        (error) => response.writeHead(500).end(error.message),
      );
    });
    return listens ? server.listen(process.env.PORT) : server;
  },
};
void roles[process.argv[2] ?? 'serve']();

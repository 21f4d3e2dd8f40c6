// A service whose version is in version.json. It stores a note in Redis under the field that its version names.
const { connect } = require('node:net');
const { writes, reads, status = 200 } = require(process.env.VERSION ?? './version.json');
const url = new URL(process.env.REDIS_URL);
const socket = connect(url.port, url.hostname);

function redis(...words) {
  socket.write(`*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`);
  return new Promise((resolve) => socket.once('data', (data) => resolve(String(data).split('\r\n')[1])));
}

const note = () => JSON.stringify(Object.fromEntries(writes.map((name) => [name, 'hello'])));
const textOf = (json) => reads.map((name) => JSON.parse(json || '{}')[name]).find(Boolean);
let cached;

async function handle(request, response) {
  // The first note never changes, so a process may keep it.
  if (request.url === '/first') return response.end((cached ??= textOf(await redis('GET', 'note'))));
  if (request.url === '/fields') return response.end(note());
  if (request.url === '/relay') return response.end(textOf(await (await fetch(`${process.env.BACK_URL}/fields`)).text()));
  if (request.method === 'POST') await redis('SET', 'note', note());
  const text = textOf(await redis('GET', 'note'));
  response.writeHead(status).end(JSON.stringify({ text, trace: Math.random() }));
}

const server = require('node:http').createServer((request, response) => void handle(request, response));
void redis(...(url.password ? ['AUTH', url.password] : ['PING'])).then(() => server.listen(process.env.PORT));

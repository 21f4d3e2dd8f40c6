/** Serves the routes of a guard. With the argument `worker`, it polls for their jobs instead. */
const { createServer } = require('node:http');
const { handle } = require('./clients.cjs');
const routes = require('./routes.cjs');

async function serve(request, response) {
  const respond = (status, body) => response.headersSent || response.writeHead(status).end(JSON.stringify(body));
  respond(await handle(routes[request.url.split('/')[1]], { respond, window: () => {} }));
}

async function poll() {
  await handle(routes.job, { window: () => {} });
  setTimeout(() => void poll(), 5_000);
}

const server = createServer((request, response) => void serve(request, response));
if (process.argv[2] === 'worker') void poll();
else void Promise.resolve(routes.start?.()).then(() => server.listen(process.env.PORT));

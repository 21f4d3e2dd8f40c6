/**
 * Forces the harmful order without a proxy or a scheduler, and prints whether the harm occurred. The route `first` stops
 * at its window, where `second` runs. With `crash`, it fails there instead, and `second` follows.
 */
const events = require('node:events');
const { createServer } = require('node:http');
const { setTimeout: sleep } = require('node:timers/promises');
const { handle } = require('./clients.cjs');
const routes = require('./routes.cjs');

/** A guard may block the second route. It prevents the harm whenever the first one continues. */
const BLOCKED_MS = 300;
const { first, second, crash, isGuarded, stubs } = JSON.parse(process.argv[2]);

async function openStub(name) {
  const keys = new Set();
  const server = createServer(({ headers }, response) => response.end(void keys.add(headers['idempotency-key'] ?? {})));
  await events.once(server.listen(0, '127.0.0.1'), 'listening');
  process.env[`${name.toUpperCase()}_URL`] = `http://127.0.0.1:${server.address().port}`;
  return [name, keys];
}

async function force() {
  const effects = Object.fromEntries(await Promise.all(stubs.map(openStub)));
  const seen = { hasResponded: false };
  let rival;
  const runSecond = () => {
    seen.followsResponse ??= seen.hasResponded;
    rival ??= handle(routes[second], { window: () => {}, respond: () => {} });
    return rival;
  };
  const window = () => {
    if (crash) throw new Error('crash');
    return isGuarded ? Promise.race([runSecond(), sleep(BLOCKED_MS)]) : runSecond();
  };
  await routes.start?.();
  const a = await handle(routes[first], { window, respond: () => Object.assign(seen, { hasResponded: true }) });
  const b = await runSecond();
  const harm = await handle(routes.harm, { a, b, both: a === 200 && b === 200, effects, ...seen });
  process.stdout.write(JSON.stringify(harm), () => process.exit());
}

void force();

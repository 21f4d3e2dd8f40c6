// The bank as an HTTP server. quorate.yaml describes how to test it.
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { handle } from './ledger.mjs';

createServer(async (request, response) => {
  const result = await handle({ ...(await json(request)), type: request.url.slice(1) });
  response.writeHead(result.error ? 409 : 200).end(JSON.stringify(result));
}).listen(Number(process.argv[2]), '127.0.0.1');

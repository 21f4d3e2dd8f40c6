// Reads one request per line, sends it to the server, and prints its outcome with the fields of the response.
import { createInterface } from 'node:readline';

createInterface({ input: process.stdin }).on('line', async (line) => {
  const { id, f, ...fields } = JSON.parse(line);
  const print = (outcome, result) => console.log(JSON.stringify({ ...result, id, outcome }));
  try {
    const response = await fetch(`http://${process.argv[2]}/${f}`, { method: 'POST', body: JSON.stringify(fields) });
    print(response.ok ? 'ok' : response.status === 409 ? 'failed' : 'unknown', await response.json());
  } catch (error) {
    print('unknown', { error: error.message });
  }
});

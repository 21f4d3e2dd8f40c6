/**
 * Serves MCP while quorate is being built, because a host that gets no response continues without the tools.
 *
 * The handshake and list responses are static and come from `first-answers.json`. Other messages are queued until the
 * build ends, and are then replayed to the real server, which runs as a child process.
 */
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';

const METHOD_NOT_FOUND = -32_601;
const INTERNAL_ERROR = -32_603;

/** `built` settles when the build ends. `command` is the path of the server followed by its arguments. */
export async function serveWhileBuilding(built, command) {
  const responses = readResponses();
  const queued = [];
  const lines = createInterface({ input: process.stdin });
  lines.on('line', (line) => {
    const message = parseMessage(line);
    const response = staticResponse(responses, message);
    if (response !== undefined) send({ id: message.id, ...response });
    if (response === undefined || message.method === 'initialize') queued.push(message);
  });
  // The build continues after the host exits, so that the next session can use it.
  lines.once('close', () => process.exit(0));
  try {
    await built;
  } catch (error) {
    process.stderr.write(`${error.message}\n`);
    const pending = queued.filter(({ id, method }) => id !== undefined && method !== 'initialize');
    for (const { id } of pending) send({ id, error: { code: INTERNAL_ERROR, message: error.message } });
    process.exitCode = 1;
    lines.removeAllListeners('close').close();
    return;
  }
  handOver(lines, queued, command);
}

function readResponses() {
  const text = readFileSync(new URL('first-answers.json', import.meta.url), 'utf8');
  const { toolsWithSources, ...responses } = JSON.parse(text);
  // Some hosts leave the placeholder in place when a setting is unset.
  if (!/^(?!\$\{).*\S/.test(process.env.QUORATE_SOURCES ?? '')) return responses;
  const list = responses['tools/list'];
  list.tools = list.tools.map((tool) => toolsWithSources.find(({ name }) => name === tool.name) ?? tool);
  return responses;
}

function staticResponse({ protocolVersions, ...responses }, { id, method, params }) {
  if (id === undefined) return undefined;
  // This error makes hosts that speak a newer protocol fall back to `initialize`.
  if (method === 'server/discover') return { error: { code: METHOD_NOT_FOUND, message: 'Method not found' } };
  if (method === 'ping') return { result: {} };
  if (!Object.hasOwn(responses, method)) return undefined;
  const result = responses[method];
  // The recorded result has the latest version, which is the reply to an unsupported one.
  const isSupported = method === 'initialize' && protocolVersions.includes(params?.protocolVersion);
  return { result: isSupported ? { ...result, protocolVersion: params.protocolVersion } : result };
}

function handOver(lines, queued, command) {
  const program = spawn(process.execPath, command, { stdio: ['pipe', 'pipe', 'inherit'] });
  program.once('exit', (code) => process.exit(code ?? 1));
  for (const message of queued) program.stdin.write(`${JSON.stringify(message)}\n`);
  lines.removeAllListeners('line').removeAllListeners('close');
  lines.on('line', (line) => program.stdin.write(`${line}\n`));
  lines.once('close', () => program.stdin.end());

  // The host already has a response to `initialize`, so drop the server's.
  let initializeId = queued.find(({ method }) => method === 'initialize')?.id;
  createInterface({ input: program.stdout }).on('line', (line) => {
    const isInitializeResponse = initializeId !== undefined && parseMessage(line).id === initializeId;
    if (isInitializeResponse) initializeId = undefined;
    else process.stdout.write(`${line}\n`);
  });
}

function parseMessage(line) {
  try {
    return JSON.parse(line) ?? {};
  } catch {
    return {};
  }
}

function send(message) {
  process.stdout.write(`${JSON.stringify({ jsonrpc: '2.0', ...message })}\n`);
}

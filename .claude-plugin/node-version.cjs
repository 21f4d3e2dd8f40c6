/**
 * Refuses a Node.js that is older than `engines` in package.json. Every entry point calls this before it loads other
 * code. The plugin's launcher loads it without a build, so it has only syntax that Node 12 can parse.
 */
const { engines } = require('../package.json');

const EXIT_BAD_INPUT = 2;
const JSON_RPC_INTERNAL_ERROR = -32603;

/**
 * For programs. On an unsupported version, it reports the error, sets the exit code and returns false. Only the Desktop
 * bundle passes another `range`.
 */
exports.checkNodeVersion = (range = engines.node) => {
  const message = versionError(range);
  if (message === undefined) return true;
  process.stderr.write(`${message}\n`);
  process.exitCode = EXIT_BAD_INPUT;
  if (isStdioServer(process.argv.slice(2))) rejectHandshake(message);
  return false;
};

/** For the library, which must not print or exit. */
exports.assertNodeVersion = () => {
  const message = versionError(engines.node);
  if (message !== undefined) throw new Error(message);
};

function versionError(range) {
  const required = Number.parseInt(range.replace('>=', ''), 10);
  if (Number.parseInt(process.versions.node, 10) >= required) return undefined;
  return (
    `host/unfit_program: quorate needs Node ${required} or newer, but ${process.execPath} is Node ${process.versions.node}\n` +
    'Next: Install a current version from https://nodejs.org, and put it first on the PATH. Then restart the shell or application that starts quorate.'
  );
}

function isStdioServer([command, ...flags]) {
  return command === 'serve' && !process.stdin.isTTY && !flags.some((flag) => /^(?:--http|--help$|-h$)/.test(flag));
}

/**
 * If a server only exits, an MCP client reports a closed connection, and the cause stays in a log. An error response
 * gives the client the cause. A client may probe with `server/discover` before it sends `initialize`.
 */
function rejectHandshake(message) {
  let pending = '';
  process.stdin.setEncoding('utf8').on('data', (chunk) => {
    const lines = (pending + String(chunk)).split('\n');
    pending = lines.pop();
    for (const { id, method } of lines.map(parseRequest)) {
      if (id === undefined) continue;
      const error = { code: JSON_RPC_INTERNAL_ERROR, message };
      process.stdout.write(`${JSON.stringify({ jsonrpc: '2.0', id, error })}\n`);
      if (method === 'initialize') process.stdin.destroy();
    }
  });
}

function parseRequest(line) {
  try {
    return JSON.parse(line) || {};
  } catch {
    return {};
  }
}

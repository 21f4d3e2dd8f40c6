/** The server log: JSON lines on standard error, since standard output carries JSON-RPC. */
import { type Logger, pino } from 'pino';
import { createLogFile } from './log-file.ts';

const LEVELS = ['trace', 'debug', 'info', 'warn', 'error', 'fatal', 'silent'];
const LEVEL_DEFAULT = 'warn';
const STANDARD_ERROR = 2;

/**
 * Creates a logger at the level in `QUORATE_LOG`, `warn` by default. Hosts display server logs, so calls are logged
 * only at `info`.
 */
export function createLogger(environment: Readonly<Record<string, string | undefined>>): Logger {
  const requested = environment.QUORATE_LOG ?? LEVEL_DEFAULT;
  const level = LEVELS.includes(requested) ? requested : LEVEL_DEFAULT;
  const logger = pino({ level, timestamp: pino.stdTimeFunctions.isoTime }, createLogFile(STANDARD_ERROR));
  if (level !== requested) logger.warn({ QUORATE_LOG: requested.slice(0, 40), levels: LEVELS }, 'unknown log level');
  return logger;
}

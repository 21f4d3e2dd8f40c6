/** The debug log of a call, as JSON lines on standard error. The lines have the format of the server's log. */
import type { Programs } from '../../kernel/programs.ts';

const DEBUG_LEVEL = 20;

export function openDebugLog(): Programs['debug'] {
  if (!['debug', 'trace'].includes(process.env.QUORATE_LOG ?? '')) return undefined;
  return (fields, msg) => {
    process.stderr.write(`${JSON.stringify({ level: DEBUG_LEVEL, time: new Date(), ...fields, msg })}\n`);
  };
}

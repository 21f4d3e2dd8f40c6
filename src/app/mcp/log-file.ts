/**
 * Where the log goes: standard error, which nobody may read. A pipe that is full would stop the server in the middle of a
 * line, so lines that it does not take are dropped, and counted in the log once it takes lines again.
 */
import { fstatSync, writeSync } from 'node:fs';
import { Socket } from 'node:net';

export interface LogFile {
  readonly write: (line: string) => void;
}

/** Synchronous, so that the last lines before the process ends are not lost. */
export function createLogFile(descriptor: number): LogFile {
  withoutWaiting(descriptor);
  let dropped = 0;
  let rest: Uint8Array = new Uint8Array();

  /** Whether all of it was taken; a long line may be taken in part. */
  const put = (bytes: Uint8Array): boolean => {
    try {
      rest = bytes.subarray(writeSync(descriptor, bytes));
      return rest.length === 0;
    } catch {
      // Full, or its reader is gone: the server goes on either way.
      return false;
    }
  };

  const write = (line: string): void => {
    if (rest.length > 0 && !put(rest)) {
      dropped += 1;
      return;
    }
    const lost = dropped === 0 ? '' : `${JSON.stringify({ level: 40, dropped, msg: 'log lines dropped' })}\n`;
    if (put(Buffer.from(lost + line)) || rest.length > 0) dropped = 0;
    else dropped += 1;
  };
  return { write };
}

/** Makes a pipe or a socket refuse what it cannot take, as Node does with those that it opens. */
function withoutWaiting(descriptor: number): void {
  const stats = fstatSync(descriptor);
  if (stats.isFIFO() || stats.isSocket()) new Socket({ fd: descriptor, readable: false, writable: true }).unref();
}

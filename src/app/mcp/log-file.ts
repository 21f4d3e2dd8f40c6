/**
 * The log destination: standard error, which the host may never read. A full pipe would block the server mid-line, so
 * lines that do not fit are dropped, and their count is logged once the pipe accepts data again.
 */
import { fstatSync, writeSync } from 'node:fs';
import { Socket } from 'node:net';

export interface LogFile {
  readonly write: (line: string) => void;
}

/** Synchronous, so that the last lines before the process ends are not lost. */
export function createLogFile(descriptor: number): LogFile {
  setNonBlocking(descriptor);
  let dropped = 0;
  let rest: Uint8Array = new Uint8Array();

  /** Returns whether all bytes were written; a long line may be written partially. */
  const put = (bytes: Uint8Array): boolean => {
    try {
      rest = bytes.subarray(writeSync(descriptor, bytes));
      return rest.length === 0;
    } catch {
      // The pipe is full or its reader has exited; the server continues either way.
      return false;
    }
  };

  const write = (line: string): void => {
    if (rest.length > 0 && !put(rest)) {
      dropped += 1;
      return;
    }
    const droppedNotice = dropped === 0 ? '' : `${JSON.stringify({ level: 40, dropped, msg: 'log lines dropped' })}\n`;
    if (put(Buffer.from(droppedNotice + line)) || rest.length > 0) dropped = 0;
    else dropped += 1;
  };
  return { write };
}

/** Makes a pipe or socket non-blocking, as Node does for the descriptors that it opens. */
function setNonBlocking(descriptor: number): void {
  const stats = fstatSync(descriptor);
  if (stats.isFIFO() || stats.isSocket()) new Socket({ fd: descriptor, readable: false, writable: true }).unref();
}

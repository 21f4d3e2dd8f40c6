import { closeSync, openSync, readSync } from 'node:fs';

/** The first line after `#!`, including a carriage return, as the kernel reads it. */
export function readShebang(path: string): string | undefined {
  const head = Buffer.alloc(256);
  const descriptor = openSync(path, 'r');
  try {
    return /^#!([^\n]*)/.exec(head.toString('utf8', 0, readSync(descriptor, head)))?.[1];
  } finally {
    closeSync(descriptor);
  }
}

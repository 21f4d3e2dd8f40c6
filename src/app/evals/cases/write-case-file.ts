import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { withWriteErrors } from '../../../runtime/files/write-failure.ts';

/** Writes a file that a question refers to. Files that start with `#!` are made executable. */
export function writeCaseFile(path: string, text: string): void {
  withWriteErrors(path, () => {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text, text.startsWith('#!') ? { mode: 0o755 } : {});
  });
}

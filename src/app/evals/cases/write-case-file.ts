import { writeFileSync } from 'node:fs';
import { withWriteErrors } from '../../../runtime/files/write-failure.ts';

/** Writes a file that a question refers to. Files that start with `#!` are made executable. */
export function writeCaseFile(path: string, text: string): void {
  withWriteErrors(path, () => writeFileSync(path, text, text.startsWith('#!') ? { mode: 0o755 } : {}));
}

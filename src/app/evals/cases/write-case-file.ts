import { writeFileSync } from 'node:fs';
import { writing } from '../../../runtime/runs/write-failure.ts';

/** A file that a question refers to. Programs, which begin with `#!`, can be started. */
export function writeCaseFile(path: string, text: string): void {
  writing(path, () => writeFileSync(path, text, text.startsWith('#!') ? { mode: 0o755 } : {}));
}

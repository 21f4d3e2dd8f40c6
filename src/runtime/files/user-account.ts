/** The current user. A container may run under a user id without an entry in /etc/passwd. */
import { homedir, userInfo } from 'node:os';
import { trySyscall } from './file-failures.ts';

export function hasPasswdEntry(): boolean {
  return !('code' in trySyscall(() => userInfo()));
}

/** Without HOME and without an entry, the home is the root directory, as in Docker. */
export function homeDirectory(): string {
  const home = trySyscall(homedir);
  return typeof home === 'string' ? home : '/';
}

/** golang-migrate 4, which sends a file as one query. Only its driver for SQLite adds a transaction. */
import { readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { byVersion, compareNumerically, readIfPresent, type Source, type Tool, versioned, whole } from './tool.ts';

const UP = /^(\d+)_[^/]*\.up\.[^/]*$/;
const COMMIT = /\bcommit(?:\s+transaction)?\s*;/i;

export const GOLANG_MIGRATE: Tool = {
  title: 'golang-migrate',
  naming: 'a name such as 000002_add_plan.up.sql',
  recognizer: () => (name) => UP.test(name),
  list: ({ names }) => versioned(names, UP).sort(byVersion),
  parse: (source) => whole(source.text, source.store === 'sqlite' && !isUnwrapped(source) ? 'file' : 'query'),
  byteOrderMark: 'sqlite',
};

/** An earlier file with its own transaction shows that the project sets x-no-tx-wrap. */
function isUnwrapped({ path, text }: Source): boolean {
  const isEarlier = (name: string): boolean => UP.test(name) && compareNumerically(name, basename(path)) < 0;
  const folder = dirname(path);
  return (
    COMMIT.test(text) &&
    readdirSync(folder).some((name) => isEarlier(name) && COMMIT.test(readIfPresent(join(folder, name))))
  );
}

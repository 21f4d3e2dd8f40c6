/** sqlx 0.8. Its files have no distinctive name, so the nearest Cargo.toml identifies it. */
import { join } from 'node:path';
import { ancestorsOf, byVersion, NUMBERED, readIfPresent, type Tool, versioned, whole } from './tool.ts';

export const SQLX: Tool = {
  title: 'sqlx',
  naming: 'a name such as 0002_add_plan.sql',
  recognizer: ({ home }) => {
    const manifest = ancestorsOf(home)
      .map((folder) => readIfPresent(join(folder, 'Cargo.toml')))
      .find(Boolean);
    const isUsed = /^\s*(?:sqlx\s*[=.]|\[.*dependencies\.sqlx\])/m.test(manifest ?? '');
    return (name) => isUsed && NUMBERED.test(name);
  },
  list: ({ names }) => versioned(names, /^(\d+)_[^/]*(?<!\.down)\.sql$/).sort(byVersion),
  // The driver for SQLite ignores the marker.
  parse: ({ text, store }) =>
    whole(text, store === 'postgres' && text.startsWith('-- no-transaction') ? 'query' : 'file'),
  invalid: /^[^/]*_[^/]*\.sql$/,
  allowsOutOfOrder: true,
  byteOrderMark: 'sqlite',
  enforcesForeignKeys: true,
};

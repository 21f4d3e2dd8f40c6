/** Classifies files by convention, because a system call does not say whether it writes data or a build cache. */
import { closeSync, openSync, readFileSync, readSync, statSync } from 'node:fs';
import { relative } from 'node:path';

/**
 * - `disposable`: a cache, build output or a file in a log folder, which the test may change freely.
 * - `log`: may change too, but is state if a process reads it back.
 * - `build-data`: data in a build folder, which a clean build may delete.
 * - `code`: a build at startup may overwrite it. With a private copy, an incremental build would leave it stale.
 */
export type FileKind = 'disposable' | 'log' | 'build-data' | 'code' | 'data';

const CACHE = new RegExp(
  `/(?:${[
    String.raw`__pycache__|\.[\w-]*cache|[\w-]*compile-cache[\w-]*|(?:tmp|var|bootstrap)/cache|framework/views|node_modules/\.[\w-]+`,
    String.raw`\.(?:next|nuxt|output|svelte-kit|turbo|vite|nx|swc|npm|yarn|bun|m2|gradle|cargo|venv|dotnet|nuget|nyc_output)`,
    String.raw`go-build\d*|pkg/mod|go/telemetry|stripe/telemetry_id|hsperfdata_[^/]*|tsx-\w+|jiti`,
  ].join('|')})(?:/|$)|\\.(?:pid|pyc|class|o|tsbuildinfo)$`,
);
const LOG_FOLDER = /\/logs?\//;
const LOG = /[./_-]log(?:[.-][\d_-]+)*(?:\.gz)?$/;
const BUILD_FOLDER = /\/(?:dist|_?build|target|out|obj|bin\/(?:Debug|Release)|generated|node_modules)(?:\/|$)/;
const DATABASE = /\.(?:db|sqlite3?|duckdb|mdb|rdb)$/;
const CODE = /\.(?:[cm]?js|map|d\.[cm]?ts|jar)$/;
const DATA = /\.(?:jsonl?|ndjson|[ct]sv|txt|dat|pkl|pickle|parquet|xlsx)$/;

export function classifyFile(path: string, project: string): FileKind {
  // Only the part outside the project's own path counts, since the project may be in a folder such as /build.
  const name = `/${relative(project, path)}`;
  const head = readHead(path);
  // Package managers keep SQLite indexes in their caches outside the project.
  if (DATABASE.test(name) || head.startsWith('SQLite format 3'))
    return name.startsWith('/../') && CACHE.test(name) ? 'disposable' : 'data';
  if (CACHE.test(name) || LOG_FOLDER.test(name) || head.startsWith('\x7fELF')) return 'disposable';
  if (LOG.test(name)) return 'log';
  if (!BUILD_FOLDER.test(name)) return CODE.test(name) ? 'code' : 'data';
  return DATA.test(name) ? 'build-data' : 'disposable';
}

/** In `text`, `*` matches any characters. A folder also matches what it contains. */
export function wildcardPattern(text: string): RegExp {
  return new RegExp(`^${text.replaceAll(/[^\w*]/g, '\\$&').replaceAll(/\*+/g, '.*')}(?:/|$)`);
}

/** Anything but a readable regular file reads as empty. */
export function readText(path: string): string {
  try {
    return statSync(path).isFile() ? readFileSync(path, 'utf8') : '';
  } catch {
    return '';
  }
}

function readHead(path: string): string {
  const head = Buffer.alloc(16);
  try {
    if (!statSync(path).isFile()) return '';
    const file = openSync(path, 'r');
    readSync(file, head);
    closeSync(file);
  } catch {
    // A new or unreadable file is classified by its name.
  }
  return head.toString('latin1');
}

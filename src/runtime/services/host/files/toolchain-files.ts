/** The files that a language toolchain keeps for itself. No rule here permits a change to an existing file. */
import { join } from 'node:path';
import { homeDirectory } from '../../../files/user-account.ts';
import { canonicalPath, isWithin } from './entries.ts';

/** PEP 3147. Python writes to a name with a numeric suffix first. */
const BYTECODE = /\/__pycache__(?:\/[^/]+\.[a-z]+-?\d+[^/]*\.pyc(?:\.\d+)?)?$/;
const GO_CACHE_ENTRY = /^(?:\/[\da-f]{2}(?:\/[\da-f]{64}-[ad](?:\/[^/]+)?)?)?$/;
const JVM_COUNTERS = /^\/tmp\/hsperfdata_[^/]+(?:\/\d+)?$/;

export class ToolchainFiles {
  private readonly goCache: string;
  private readonly locations: readonly string[];

  constructor(env: NodeJS.ProcessEnv, project: string) {
    const home = env.HOME || homeDirectory();
    const cache = env.XDG_CACHE_HOME || join(home, '.cache');
    const config = env.XDG_CONFIG_HOME || join(home, '.config');
    const temporary = env.TMPDIR || '/tmp';
    this.goCache = canonicalPath(env.GOCACHE || join(cache, 'go-build'));
    this.locations = [
      this.goCache,
      env.GOMODCACHE || join(env.GOPATH || join(home, 'go'), 'pkg/mod'),
      env.npm_config_cache || join(home, '.npm'),
      env.NODE_COMPILE_CACHE || join(temporary, 'node-compile-cache'),
      ...(env.PYTHONPYCACHEPREFIX ? [env.PYTHONPYCACHEPREFIX] : []),
      env.UV_CACHE_DIR || join(cache, 'uv'),
      env.CARGO_HOME || join(home, '.cargo'),
      env.GRADLE_USER_HOME || join(home, '.gradle'),
      join(home, '.m2'),
      join(home, '.bun'),
      join(temporary, `tsx-${process.getuid?.()}`),
      join(temporary, `v8-compile-cache-${process.getuid?.()}`),
      join(temporary, 'jiti'),
      join(config, 'go/telemetry'),
      join(config, 'stripe/telemetry_id'),
    ]
      .map(canonicalPath)
      .filter((location) => !isWithin(location, project));
  }

  /** The compiler validates such an entry against its source, so a new one can outlive the test. */
  isCompilerCache(path: string): boolean {
    return (
      BYTECODE.test(path) || (isWithin(this.goCache, path) && GO_CACHE_ENTRY.test(path.slice(this.goCache.length)))
    );
  }

  has(path: string): boolean {
    return (
      BYTECODE.test(path) || JVM_COUNTERS.test(path) || this.locations.some((location) => isWithin(location, path))
    );
  }
}

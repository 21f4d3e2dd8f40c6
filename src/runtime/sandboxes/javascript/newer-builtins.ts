/**
 * The Desktop bundle may run on an older Node than the user's code does. An error that only shows a missing built-in
 * is then no bug of that code.
 */
import packageJson from '../../../../package.json' with { type: 'json' };

const CURRENT_MAJOR = Number(packageJson.engines.node.replace('>=', ''));

/** V8's messages for the globals and methods that Node 26 has and Node 24 lacks. */
const MISSING_BUILTIN =
  /\b(Temporal|QuotaExceededError|ErrorEvent|Iterator\.concat|getOrInsert(?:Computed)?|(?:to|from|setFrom)(?:Base64|Hex)|toTemporalInstant) is not (?:defined|a function)/;

/** The version of this Node, if it is older than the one that the command line requires. */
export function olderNode(): string | undefined {
  return Number.parseInt(process.versions.node, 10) < CURRENT_MAJOR ? process.versions.node : undefined;
}

/** Returns a clause that names the built-in, if `error` shows that this Node lacks it. */
export function missingBuiltin(error: unknown): string | undefined {
  const version = olderNode();
  const name = version && error instanceof Error && MISSING_BUILTIN.exec(error.message)?.[1];
  return name ? `it uses ${name}, which needs Node ${CURRENT_MAJOR}, and quorate runs on Node ${version}` : undefined;
}

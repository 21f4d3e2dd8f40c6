/**
 * Normalizes common ways of writing versions to the form in the `resolve_conflict` schema: bare clocks, clocks keyed by
 * id, `vector_clock` for `clock`, `data` for `value`. Unrecognized values are left for the schema to reject.
 */

import { synonymsOf } from '../../src/engines/conflicts/resolve-name.ts';
import { isObject } from '../../src/kernel/defined.ts';

const FIELD_ALIASES: ReadonlyMap<string, string> = synonymsOf({
  clock: 'vector_clock vectorClock version_vector vclock vv hlc lamport',
  value: 'data payload content',
  id: 'name version',
  deleted: '_deleted tombstone',
  node: 'replica writer',
  timestamp: 'timestamp_ms time ts',
});
const CANONICAL_FIELDS = new Set(['id', 'value', 'clock', 'timestamp', 'node']);
const COUNT = /^\d{1,15}$/;

export function normalizeVersions(versions: unknown): unknown {
  if (Array.isArray(versions)) return versions.map((version, index) => normalizeVersion(version, `v${index + 1}`));
  if (!isObject(versions)) return versions;
  return Object.entries(versions).map(([id, version]) => normalizeVersion(version, id));
}

function normalizeVersion(version: unknown, id: string): unknown {
  if (typeof version === 'string' || typeof version === 'number') return { id, value: version };
  if (isClock(version)) return { id, value: id, clock: countsOf(version) };
  if (!isObject(version)) return version;
  const { deleted, ...named } = Object.fromEntries(
    Object.entries(version).map(([name, value]) => {
      const canonical = FIELD_ALIASES.get(name);
      return [canonical === undefined || canonical in version ? name : canonical, value];
    }),
  );
  const { clock } = named;
  return {
    id,
    // Values are optional for a caller that wants only the order.
    ...('value' in named || clock === undefined ? {} : { value: named.id ?? id }),
    ...named,
    ...(deleted === true ? { value: null } : {}),
    // The schema rejects a flag that is not a boolean.
    ...(deleted === undefined || typeof deleted === 'boolean' ? {} : { deleted }),
    ...(typeof named.id === 'number' ? { id: String(named.id) } : {}),
    ...(isClock(clock) ? { clock: countsOf(clock) } : {}),
  };
}

type Clock = Readonly<Record<string, unknown>> | readonly unknown[];

/** {"A": 2, "B": 1}, [2, 1], or the same with the numbers in quotes. */
function isClock(value: unknown): value is Clock {
  if (!isObject(value) && !Array.isArray(value)) return false;
  const entries = Object.entries(value);
  const isVersion = !Array.isArray(value) && entries.some(([name]) => CANONICAL_FIELDS.has(name));
  return entries.length > 0 && !isVersion && entries.every(([, count]) => COUNT.test(String(count)));
}

function countsOf(clock: Clock): Clock {
  if (Array.isArray(clock)) return clock.map(Number);
  return Object.fromEntries(Object.entries(clock).map(([name, count]) => [name, Number(count)]));
}

/** Also accepts a single string with one step per line. */
export function normalizeSteps(steps: unknown): unknown {
  return typeof steps === 'string' ? steps.split('\n').filter((line) => line.trim() !== '') : steps;
}

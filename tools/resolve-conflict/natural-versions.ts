/**
 * Versions as people write them down, brought into the one form that the schema of `resolve_conflict` describes: clocks
 * alone, clocks by name, `vector_clock` for `clock`, `data` for `value`. Unrecognised values stay as they are, so that
 * the schema refuses them.
 */
import { synonymsOf } from '../../src/engines/conflicts/named-choice.ts';

const OTHER_NAMES: ReadonlyMap<string, string> = synonymsOf({
  clock: 'vector_clock vectorClock version_vector vclock vv hlc lamport',
  value: 'data payload content',
  id: 'name version',
  node: 'replica writer',
  timestamp: 'timestamp_ms time ts',
});
const OWN_NAMES = new Set(['id', 'value', 'clock', 'timestamp', 'node']);
const COUNT = /^\d{1,15}$/;

export function naturalVersions(versions: unknown): unknown {
  if (Array.isArray(versions)) return versions.map((version, index) => naturalVersion(version, `v${index + 1}`));
  if (!isRecord(versions)) return versions;
  return Object.entries(versions).map(([id, version]) => naturalVersion(version, id));
}

function naturalVersion(version: unknown, id: string): unknown {
  if (typeof version === 'string' || typeof version === 'number') return { id, value: version };
  if (isClock(version)) return { id, value: id, clock: countsOf(version) };
  if (!isRecord(version)) return version;
  const named = Object.fromEntries(
    Object.entries(version).map(([name, value]) => {
      const own = OTHER_NAMES.get(name);
      return [own === undefined || own in version ? name : own, value];
    }),
  );
  const { clock } = named;
  return {
    id,
    // A caller that wants only the order sends no values.
    ...('value' in named || clock === undefined ? {} : { value: named.id ?? id }),
    ...named,
    ...(typeof named.id === 'number' ? { id: String(named.id) } : {}),
    ...(isClock(clock) ? { clock: countsOf(clock) } : {}),
  };
}

type Clock = Readonly<Record<string, unknown>> | readonly unknown[];

/** {"A": 2, "B": 1}, [2, 1], or the same with the numbers in quotes. */
function isClock(value: unknown): value is Clock {
  if (!isRecord(value) && !Array.isArray(value)) return false;
  const entries = Object.entries(value);
  const isOther = !Array.isArray(value) && entries.some(([name]) => OWN_NAMES.has(name));
  return entries.length > 0 && !isOther && entries.every(([, count]) => COUNT.test(String(count)));
}

function countsOf(clock: Clock): Clock {
  if (Array.isArray(clock)) return clock.map(Number);
  return Object.fromEntries(Object.entries(clock).map(([name, count]) => [name, Number(count)]));
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Also a text with one step a line. */
export function naturalSteps(steps: unknown): unknown {
  return typeof steps === 'string' ? steps.split('\n').filter((line) => line.trim() !== '') : steps;
}

/**
 * Finds lost updates: two committed transactions read the same version of a key and both write that key. In either
 * order, the later one overwrites a value it did not read. Linear time.
 */
import { logKeyAnomaly, show } from './anomaly.ts';
import { INITIAL, type Observations } from './observations.ts';
import { writtenValue } from './transaction-table.ts';

export function findLostUpdates(observations: Observations): void {
  const { table, committed, readBy, readKey, readVersion } = observations;
  const writerOf = new Int32Array(table.keys.length).fill(-1);
  const updaterOf = new Int32Array(table.versionKey.length).fill(-1);
  const updaterOfInitial = new Int32Array(table.keys.length).fill(-1);
  let read = 0;
  for (let t = 0; t < table.size; t++) {
    if (!committed[t]) continue;
    for (let at = table.starts[t] as number; at < (table.starts[t + 1] as number); at++) {
      if ((table.versionAt[at] as number) >= 0) writerOf[table.keyAt[at] as number] = t;
    }
    for (; read < readBy.length && (readBy[read] as number) <= t; read++) {
      const key = readKey[read] as number;
      if (readBy[read] !== t || writerOf[key] !== t) continue;
      const version = readVersion[read] as number;
      const updaters = version === INITIAL ? updaterOfInitial : updaterOf;
      const slot = version === INITIAL ? key : version;
      const other = updaters[slot] as number;
      if (other < 0) updaters[slot] = t;
      else if (other !== t) logLostUpdate(observations, other, t, key, version);
    }
  }
}

function logLostUpdate(observations: Observations, first: number, other: number, key: number, version: number): void {
  logKeyAnomaly(observations, 'lost-update', [first, other], key, (name) => {
    const state =
      version === INITIAL ? 'in its initial state' : `as of ${show(writtenValue(observations.table, version))}`;
    return `T1 and T2 both read key ${name} ${state} and both wrote it, so one update is lost`;
  });
}

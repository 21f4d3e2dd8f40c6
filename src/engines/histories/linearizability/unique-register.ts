/**
 * Fast path for a register whose writes and compare-and-sets all write unique values. See `zones.ts` and
 * `value-chains.ts`.
 */
import type { Value } from '../history.ts';
import { pairOf } from '../models/actions.ts';
import type { ActionEntry } from '../models/model.ts';
import { identityOf } from '../values.ts';
import type { FastPathVerdict } from './fast-path-verdict.ts';
import { WitnessSweep } from './mismatch-witnesses.ts';
import { chainValues, type Replacement, type ValueZone, zoneOfChain } from './value-chains.ts';
import { addRead, findConflict, zoneOfInitialValue, zoneOfWrite } from './zones.ts';

type Zones = ReadonlyMap<unknown, ValueZone>;

export function checkUniqueRegister(actions: readonly ActionEntry[], initial: Value): FastPathVerdict | undefined {
  const zones = new Map<unknown, ValueZone>([[identityOf(initial), zoneOfInitialValue()]]);
  const casOperations: ActionEntry[] = [];
  for (const entry of actions) {
    const { f, argument } = entry.action;
    if (f === 'read' || f === 'cas_failed') continue;
    const name = identityOf(f === 'cas' ? pairOf(argument)[1] : argument);
    if ((f !== 'write' && f !== 'cas') || zones.has(name)) return undefined;
    zones.set(name, zoneOfWrite(entry, entry.operation.invoked, entry.operation.completed));
    if (f === 'cas') casOperations.push(entry);
  }
  const replacements = casOperations.map((cas): Replacement => {
    const [expected, value] = pairOf(cas.action.argument);
    return { cas, from: zones.get(identityOf(expected)), to: zones.get(identityOf(value)) as ValueZone };
  });
  const conflict = findInvalidRead(actions, zones) ?? findZoneConflict(zones, replacements);
  const isDecided = conflict !== undefined || explainsMismatches(actions, zones, replacements);
  return isDecided ? { algorithm: 'zones', conflict } : undefined;
}

/** Whether the history stays linearizable when each failed compare-and-set reads the value that the sweep guesses. */
function explainsMismatches(
  actions: readonly ActionEntry[],
  zones: Zones,
  replacements: readonly Replacement[],
): boolean {
  const failures = actions
    .filter(({ action }) => action.f === 'cas_failed')
    .sort((a, b) => a.operation.completed - b.operation.completed);
  if (failures.length === 0) return true;
  const sweep = new WitnessSweep(chainValues(zones.values(), replacements).chains, replacements);
  for (const entry of failures) {
    const { operation, action } = entry;
    const expected = zones.get(identityOf(action.argument));
    const witness = sweep.witnessOf({ operation, expected });
    if (witness === undefined || witness === expected || operation.completed < (witness.write?.operation.invoked ?? 0))
      return false;
    addRead(witness, entry, operation.invoked, operation.completed);
  }
  return findZoneConflict(zones, replacements) === undefined;
}

/** Finds a read of a value that was never written, or written only after the read. Adds valid reads to their zones. */
function findInvalidRead(actions: readonly ActionEntry[], zones: Zones): readonly ActionEntry[] | undefined {
  for (const entry of actions) {
    const { action, operation } = entry;
    if (action.f !== 'read') continue;
    const zone = zones.get(identityOf(action.result ?? null));
    if (zone === undefined) return [entry];
    const { write } = zone;
    if (write !== undefined && operation.completed < write.operation.invoked) return [entry, write];
    addRead(zone, entry, operation.invoked, operation.completed);
  }
  return undefined;
}

function findZoneConflict(zones: Zones, replacements: readonly Replacement[]): readonly ActionEntry[] | undefined {
  if (replacements.length === 0) return boundaryOperations(findConflict([...zones.values()]));
  const { chains, conflict } = chainValues(zones.values(), replacements);
  if (conflict !== undefined) return boundaryOperations(conflict);
  const chainByZone = new Map(chains.map((chain) => [zoneOfChain(chain), chain]));
  return boundaryOperations(findConflict([...chainByZone.keys()])?.flatMap((merged) => chainByZone.get(merged) ?? []));
}

/** The operations that define the zones: the write and at most two boundary operations of each. */
function boundaryOperations(zones: readonly ValueZone[] | undefined): readonly ActionEntry[] | undefined {
  const boundaries = zones?.flatMap(({ write, firstBy, lastBy }) => [write, firstBy, lastBy]);
  return (
    boundaries &&
    [...new Set(boundaries)]
      .filter((entry) => entry !== undefined)
      .sort((a, b) => a.operation.invoked - b.operation.invoked)
  );
}

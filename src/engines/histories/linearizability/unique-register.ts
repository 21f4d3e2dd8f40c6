/**
 * Fast path for a register whose writes and compare-and-sets all write unique values. See `zones.ts` and
 * `value-chains.ts`.
 */
import type { Value } from '../history.ts';
import { pairOf } from '../models/actions.ts';
import type { ActionEntry } from '../models/model.ts';
import { identityOf } from '../values.ts';
import type { FastPathVerdict } from './fast-path-verdict.ts';
import { chainValues, type Replacement, zoneOfChain } from './value-chains.ts';
import { addRead, findConflict, type Zone, zoneOfInitialValue, zoneOfWrite } from './zones.ts';

type ValueZone = Zone<ActionEntry>;
type Zones = ReadonlyMap<unknown, ValueZone>;

export function checkUniqueRegister(actions: readonly ActionEntry[], initial: Value): FastPathVerdict | undefined {
  const zones = new Map<unknown, ValueZone>([[identityOf(initial), zoneOfInitialValue()]]);
  const casOperations: ActionEntry[] = [];
  for (const entry of actions) {
    const { f, argument } = entry.action;
    if (f === 'read') continue;
    const name = identityOf(f === 'cas' ? pairOf(argument)[1] : argument);
    if ((f !== 'write' && f !== 'cas') || zones.has(name)) return undefined;
    zones.set(name, zoneOfWrite(entry, entry.operation.invoked, entry.operation.completed));
    if (f === 'cas') casOperations.push(entry);
  }
  return { algorithm: 'zones', conflict: findInvalidRead(actions, zones) ?? findZoneConflict(zones, casOperations) };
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

function findZoneConflict(zones: Zones, casOperations: readonly ActionEntry[]): readonly ActionEntry[] | undefined {
  if (casOperations.length === 0) return boundaryOperations(findConflict([...zones.values()]));
  const replacements = casOperations.map((cas): Replacement => {
    const [expected, value] = pairOf(cas.action.argument);
    return { cas, from: zones.get(identityOf(expected)), to: zones.get(identityOf(value)) as ValueZone };
  });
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

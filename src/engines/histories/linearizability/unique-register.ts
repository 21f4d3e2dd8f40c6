/**
 * A register of which every value is written once, by a write or by a compare-and-set: judged by zones, see `zones.ts`
 * and `value-chains.ts`.
 */
import type { Value } from '../history.ts';
import { pairOf } from '../models/fit.ts';
import type { PlacedAction } from '../models/model.ts';
import { identityOf } from '../values.ts';
import type { ShortcutVerdict } from './shortcut-verdict.ts';
import { chainValues, type Replacement, zoneOfChain } from './value-chains.ts';
import { addRead, findConflict, type Zone, zoneOfInitialValue, zoneOfWrite } from './zones.ts';

type ValueZone = Zone<PlacedAction>;
type Zones = ReadonlyMap<unknown, ValueZone>;

export function judgeUniqueRegister(actions: readonly PlacedAction[], initial: Value): ShortcutVerdict | undefined {
  const zones = new Map<unknown, ValueZone>([[identityOf(initial), zoneOfInitialValue()]]);
  const replacing: PlacedAction[] = [];
  for (const placed of actions) {
    const { f, argument } = placed.action;
    if (f === 'read') continue;
    const name = identityOf(f === 'cas' ? pairOf(argument)[1] : argument);
    if ((f !== 'write' && f !== 'cas') || zones.has(name)) return undefined;
    zones.set(name, zoneOfWrite(placed, placed.operation.invoked, placed.operation.completed));
    if (f === 'cas') replacing.push(placed);
  }
  return { algorithm: 'zones', conflict: findUnfitRead(actions, zones) ?? findUnfitZones(zones, replacing) };
}

/** Of a value that nobody wrote, or that was written after the read. The other reads are added to the zones. */
function findUnfitRead(actions: readonly PlacedAction[], zones: Zones): readonly PlacedAction[] | undefined {
  for (const placed of actions) {
    const { action, operation } = placed;
    if (action.f !== 'read') continue;
    const zone = zones.get(identityOf(action.result ?? null));
    if (zone === undefined) return [placed];
    const { write } = zone;
    if (write !== undefined && operation.completed < write.operation.invoked) return [placed, write];
    addRead(zone, placed, operation.invoked, operation.completed);
  }
  return undefined;
}

function findUnfitZones(zones: Zones, replacing: readonly PlacedAction[]): readonly PlacedAction[] | undefined {
  if (replacing.length === 0) return endsOf(findConflict([...zones.values()]));
  const replacements = replacing.map((cas): Replacement => {
    const [expected, value] = pairOf(cas.action.argument);
    return { cas, from: zones.get(identityOf(expected)), to: zones.get(identityOf(value)) as ValueZone };
  });
  const { chains, conflict } = chainValues(zones.values(), replacements);
  if (conflict !== undefined) return endsOf(conflict);
  const wholes = new Map(chains.map((chain) => [zoneOfChain(chain), chain]));
  return endsOf(findConflict([...wholes.keys()])?.flatMap((whole) => wholes.get(whole) ?? []));
}

/** The operations that make the zones what they are: at most two for each, and the writes. */
function endsOf(zones: readonly ValueZone[] | undefined): readonly PlacedAction[] | undefined {
  const ends = zones?.flatMap(({ write, firstBy, lastBy }) => [write, firstBy, lastBy]);
  return (
    ends &&
    [...new Set(ends)]
      .filter((placed) => placed !== undefined)
      .sort((a, b) => a.operation.invoked - b.operation.invoked)
  );
}

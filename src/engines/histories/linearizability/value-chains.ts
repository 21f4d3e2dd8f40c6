/**
 * Compare-and-sets on a register of which every value is written once: what replaced v by w stands right between the
 * two, so from a write on the values make a chain whose order is known and which nothing interrupts. A chain therefore
 * counts as one zone; see `zones.ts`. Linear.
 */
import type { PlacedAction } from '../models/model.ts';
import type { Zone } from './zones.ts';

type ValueZone = Zone<PlacedAction>;

/**
 * A compare-and-set, with the zones of the value that it expected, if anybody wrote that, and of the one that it wrote.
 */
export interface Replacement {
  readonly cas: PlacedAction;
  readonly from: ValueZone | undefined;
  readonly to: ValueZone;
}

/** The zones of one chain, in order. */
export type Chain = readonly [ValueZone, ...ValueZone[]];

/** Undefined in place of the chains: the zones that `conflict` names have no order by themselves. */
export interface Chained {
  readonly chains: readonly Chain[];
  readonly conflict: readonly ValueZone[] | undefined;
}

export function chainValues(zones: Iterable<ValueZone>, replacements: readonly Replacement[]): Chained {
  const happened = happenedOf(replacements);
  const next = new Map<ValueZone, ValueZone>();
  for (const { from, to } of happened) {
    if (from === undefined || next.has(from)) return { chains: [], conflict: familyOf(to, happened) };
    next.set(from, to);
  }
  const chains: Chain[] = [];
  const isReplacement = new Set(replacements.map(({ to }) => to));
  let chained = 0;
  for (const zone of zones) {
    if (isReplacement.has(zone)) continue;
    const chain: [ValueZone, ...ValueZone[]] = [zone];
    let latest = zone.last;
    for (let to = next.get(zone); to !== undefined; to = next.get(to)) {
      if (to.first < latest) return { chains, conflict: familyOf(zone, happened) };
      latest = Math.max(latest, to.last);
      chained = chained + 1;
      chain.push(to);
    }
    chains.push(chain);
  }
  // What no write leads to goes in a circle.
  const lost =
    chained < happened.length ? happened.find(({ to }) => !chains.some((chain) => chain.includes(to))) : undefined;
  return { chains, conflict: lost && familyOf(lost.to, happened) };
}

/** One that stayed open has happened when somebody saw its value, or replaced it in turn. */
function happenedOf(replacements: readonly Replacement[]): readonly Replacement[] {
  const byResult = new Map(replacements.map((replacement) => [replacement.to, replacement]));
  const happened = new Set<Replacement>();
  for (const replacement of replacements) {
    if (replacement.to.first === Infinity) continue;
    for (let link: Replacement | undefined = replacement; link !== undefined && !happened.has(link); ) {
      happened.add(link);
      link = link.from && byResult.get(link.from);
    }
  }
  return [...happened];
}

/** All values that replaced each other, one way or the other. */
function familyOf(zone: ValueZone, happened: readonly Replacement[]): readonly ValueZone[] {
  const family = new Set([zone]);
  for (let size = 0; size < family.size; ) {
    size = family.size;
    for (const { from, to } of happened) {
      if (from !== undefined && (family.has(from) || family.has(to))) family.add(from).add(to);
    }
  }
  return [...family];
}

/** The zone of a chain, from its first value to its last. */
export function zoneOfChain([start, ...rest]: Chain): ValueZone {
  const whole = { ...start };
  for (const { first, firstBy, last, lastBy } of rest) {
    if (first < whole.first) {
      whole.first = first;
      whole.firstBy = firstBy;
    }
    if (last > whole.last) {
      whole.last = last;
      whole.lastBy = lastBy;
    }
  }
  return whole;
}

/**
 * Which tenants get partitions of their own, and which share the others by a hash of their name.
 *
 * The largest are isolated, as many as make the fullest partition least full: each number of them is tried, with the
 * others really hashed. A tenant gets as many partitions as it fills. Within a tenant keys keep their order, so that
 * its ranges can be read and split. O(tenants · partitions), of at most 200 tries.
 */
import { loadsOfNodes } from './balance.ts';
import { createPlacement } from './create-placement.ts';
import { type KeyTable, keyTable } from './keys.ts';
import { placeAll } from './placement.ts';
import type { Popularity } from './workload.ts';

export interface IsolatedTenant {
  readonly tenant: string;
  readonly share: number;
  readonly partitions: number;
}

export interface TenantPlan {
  readonly isolated: readonly IsolatedTenant[];
  /** What the others share. */
  readonly others: { readonly tenants: number; readonly share: number; readonly partitions: number };
  /** Part of the requests that each partition gets, those of isolated tenants first. */
  readonly loads: Float64Array;
  /** The fullest partition if every tenant were hashed, over the mean. */
  readonly hashedPeakToMean: number;
}

const TRIES_MAX = 200;
/** One more tenant is isolated only if that makes the fullest partition so much less full. */
const GAIN_MIN = 0.02;
/** What a tenant's name ends with in a key such as `acme:order:17`. */
const DELIMITER = /[:/|#]/;

export function isolateTenants({ keys, shares, rest }: Popularity, partitions: number): TenantPlan {
  const order = keys.map((_, index) => index).sort((a, b) => (shares[b] as number) - (shares[a] as number) || a - b);
  const tenants = order.map((index) => ({ tenant: keys[index] as string, share: shares[index] as number }));
  const names = keyTable(tenants.map(({ tenant }) => tenant));
  const loads = Float64Array.from(tenants, ({ share }) => share);
  const planFor = (isolated: readonly IsolatedTenant[]): Omit<TenantPlan, 'hashedPeakToMean'> => {
    const free = partitions - isolated.reduce((sum, tenant) => sum + tenant.partitions, 0);
    const hashed = hashedLoads(names, loads, isolated.length, free).map((load) => load + rest / free);
    const own = isolated.flatMap((tenant) =>
      new Array<number>(tenant.partitions).fill(tenant.share / tenant.partitions),
    );
    const share = 1 - isolated.reduce((sum, tenant) => sum + tenant.share, 0);
    const others = { tenants: tenants.length - isolated.length, share: Math.max(0, share), partitions: free };
    return { isolated, others, loads: Float64Array.from([...own, ...hashed]) };
  };
  let best = planFor([]);
  const hashedPeakToMean = partitions * Math.max(...best.loads);
  for (let count = 1; count <= Math.min(tenants.length, TRIES_MAX); count++) {
    const isolated = tenants
      .slice(0, count)
      .map((each) => ({ ...each, partitions: Math.max(1, Math.round(each.share * partitions)) }));
    const used = isolated.reduce((sum, tenant) => sum + tenant.partitions, 0);
    const isWhole = count === tenants.length && rest === 0;
    if (used > partitions || (used === partitions && !isWhole)) break;
    const plan = planFor(isolated);
    if (Math.max(...plan.loads) < (1 - GAIN_MIN) * Math.max(...best.loads)) best = plan;
  }
  return { ...best, hashedPeakToMean };
}

/** Loads of partitions to which all tenants from the given one on are hashed. */
function hashedLoads(names: KeyTable, loads: Float64Array, from: number, partitions: number): Float64Array {
  if (partitions === 0) return new Float64Array();
  const nodes = Array.from({ length: partitions }, (_, index) => ({ id: String(index), weight: 1 }));
  const others = { ...names, offsets: names.offsets.subarray(from), count: names.count - from };
  return loadsOfNodes(
    placeAll(createPlacement('jump_consistent_hash', nodes), others),
    partitions,
    loads.subarray(from),
  );
}

/** The load of tenants, whose names begin the keys. */
export function tenantsOf({ keys, shares, rest }: Popularity): Popularity {
  const sums = new Map<string, number>();
  for (const [index, key] of keys.entries()) {
    const tenant = key.split(DELIMITER, 1)[0] as string;
    sums.set(tenant, (sums.get(tenant) ?? 0) + (shares[index] as number));
  }
  return { keys: [...sums.keys()], shares: Float64Array.from(sums.values()), rest };
}

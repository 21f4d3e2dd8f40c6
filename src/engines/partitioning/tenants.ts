/**
 * Decides which tenants get dedicated partitions; the others share the remaining partitions by a hash of their name.
 *
 * The k largest tenants are isolated, with k chosen to minimize the peak partition load by trying each value and
 * hashing the other tenants. An isolated tenant gets partitions in proportion to its load. Keys stay ordered within a
 * tenant, so its ranges can be scanned and split. O(tenants · partitions), with at most 200 values of k.
 */
import { loadsOfNodes, peakOf } from './balance.ts';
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
  /** The tenants on shared partitions. */
  readonly others: { readonly tenants: number; readonly share: number; readonly partitions: number };
  /** Each partition's fraction of the requests, dedicated partitions first. */
  readonly loads: Float64Array;
  /** The peak-to-mean ratio if every tenant were hashed. */
  readonly hashedPeakToMean: number;
}

const TRIES_MAX = 200;
/** Minimum relative reduction in peak load that justifies isolating more tenants. */
const GAIN_MIN = 0.02;
/** Ends the tenant prefix in a key such as `acme:order:17`. */
const DELIMITER = /[:/|#]/;

export function isolateTenants({ keys, shares, rest }: Popularity, partitions: number): TenantPlan {
  const order = keys.map((_, index) => index).sort((a, b) => (shares[b] as number) - (shares[a] as number) || a - b);
  const tenants = order.map((index) => ({ tenant: keys[index] as string, share: shares[index] as number }));
  const names = keyTable(tenants.map(({ tenant }) => tenant));
  const loads = Float64Array.from(tenants, ({ share }) => share);
  const planFor = (isolated: readonly IsolatedTenant[]): Omit<TenantPlan, 'hashedPeakToMean'> => {
    const free = partitions - isolated.reduce((sum, tenant) => sum + tenant.partitions, 0);
    const hashed = hashedLoads(names, loads, isolated.length, free).map((load) => load + rest / free);
    const dedicated = isolated.flatMap((tenant) =>
      new Array<number>(tenant.partitions).fill(tenant.share / tenant.partitions),
    );
    const share = 1 - isolated.reduce((sum, tenant) => sum + tenant.share, 0);
    const others = { tenants: tenants.length - isolated.length, share: Math.max(0, share), partitions: free };
    return { isolated, others, loads: Float64Array.from([...dedicated, ...hashed]) };
  };
  let best = planFor([]);
  const hashedPeakToMean = partitions * peakOf(best.loads);
  for (let count = 1; count <= Math.min(tenants.length, TRIES_MAX); count++) {
    const isolated = tenants
      .slice(0, count)
      .map((each) => ({ ...each, partitions: Math.max(1, Math.round(each.share * partitions)) }));
    const used = isolated.reduce((sum, tenant) => sum + tenant.partitions, 0);
    const isAllIsolated = count === tenants.length && rest === 0;
    if (used > partitions || (used === partitions && !isAllIsolated)) break;
    const plan = planFor(isolated);
    if (peakOf(plan.loads) < (1 - GAIN_MIN) * peakOf(best.loads)) best = plan;
  }
  return { ...best, hashedPeakToMean };
}

/** The partition loads from hashing the tenants at index `from` and above. */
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

/** Aggregates key popularity by tenant prefix. */
export function tenantsOf({ keys, shares, rest }: Popularity): Popularity {
  const sums = new Map<string, number>();
  for (const [index, key] of keys.entries()) {
    const tenant = key.split(DELIMITER, 1)[0] as string;
    sums.set(tenant, (sums.get(tenant) ?? 0) + (shares[index] as number));
  }
  return { keys: [...sums.keys()], shares: Float64Array.from(sums.values()), rest };
}

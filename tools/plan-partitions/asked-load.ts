/**
 * The load of a question: which keys are asked for how often, how much there is of everything, and what one partition
 * takes.
 */

import { type RangeSystem, rangeSystem } from '../../src/engines/partitioning/range-systems.ts';
import { sampledWorkload, type Workload, zipfWorkload } from '../../src/engines/partitioning/workload.ts';
import { fail } from '../../src/kernel/failure.ts';
import { grouped } from '../../src/kernel/time-text.ts';
import type { Evidence } from '../../src/runtime/schemas/answer.ts';
import type { AskedKeys } from './asked-keys.ts';
import type { PartitionRequest } from './schema.ts';

export interface AskedLoad {
  /** Undefined if nothing is said of keys. */
  readonly workload: Workload | undefined;
  readonly system: RangeSystem | undefined;
  /** Parts of all data and of all requests that one partition takes; infinite where nothing limits them. */
  readonly sizeMax: number;
  readonly loadMax: number;
}

const GB = 1e9;
const MB = 1e6;

export function askedLoad(request: PartitionRequest, { names }: AskedKeys): AskedLoad {
  const { key_distribution: distribution, system: name, data_gb: dataGb, requests_per_second: requests } = request;
  if (distribution !== undefined && names.length > 0) {
    return fail('input/conflict', {
      message: 'popularity is given twice',
      path: 'key_distribution',
      expected: 'key_distribution, or keys repeated as often as they are requested',
      nextStep: 'Leave key_distribution out: a sample says more.',
    });
  }
  const system = name === undefined ? undefined : rangeSystem(name);
  const requestsMax = request.limit_per_second ?? system?.requestsMax;
  const drawn = distribution && { exponent: distribution.zipf_exponent, keys: Math.round(distribution.keys) };
  return {
    workload: drawn ? zipfWorkload(drawn) : names.length > 0 ? sampledWorkload(names) : undefined,
    system,
    sizeMax: system === undefined || dataGb === undefined ? Infinity : system.bytesMax / (dataGb * GB),
    loadMax: requestsMax === undefined || requests === undefined ? Infinity : requestsMax / requests,
  };
}

/** The fewest partitions within the limits of the system, and why; undefined if nothing limits them. */
export function partitionsNeeded(load: AskedLoad): { readonly count: number; readonly text: string } | undefined {
  const { system, sizeMax, loadMax } = load;
  const forData = Math.ceil(1 / sizeMax);
  const forLoad = Math.ceil(1 / loadMax);
  const count = Math.max(forData, forLoad);
  if (system === undefined || count <= 1) return undefined;
  const reasons = [
    ...(sizeMax === Infinity ? [] : [`${forData} for the data`]),
    ...(loadMax === Infinity ? [] : [`${forLoad} for the requests`]),
  ];
  return { count, text: `${system.title} needs at least ${count} partitions: ${reasons.join(', ')}.` };
}

/** Where the limits stand. */
export function limitEvidence({ system }: AskedLoad): Evidence[] {
  if (system === undefined) return [];
  const { title, bytesMax, requestsMax, source } = system;
  const requests = requestsMax === undefined ? '' : ` and ${grouped(requestsMax)} requests per second`;
  return [
    {
      kind: 'reference',
      claim: `A partition of ${title} takes ${grouped(Math.round(bytesMax / MB))} MB${requests}.`,
      method: 'its defaults, as documented',
      result: source,
    },
  ];
}

/** Loads the outages that `npm run bench -- outages` measured on real clusters, and the logs of those runs. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { brotliDecompressSync } from 'node:zlib';
import type { Outage, OutageTrigger } from '../../src/kernel/outage.ts';

export type RecordedProduct = 'etcd' | 'patroni' | 'mongodb' | 'valkey' | 'zookeeper' | 'kafka';
/** `set1` is the calibration set. `set2` has other timeouts, cluster sizes and seeds. */
export const RECORDING_SETS = ['set1', 'set2'] as const;
export type RecordingSet = (typeof RECORDING_SETS)[number];

export interface Recording {
  /** The name of the run, and of its log folder. */
  readonly id: string;
  readonly product: RecordedProduct;
  readonly version: string;
  /** The servers that hold the data. */
  readonly nodes: readonly string[];
  /** Patroni's etcd members, or Kafka's controllers. */
  readonly coordinators: readonly string[];
  /** The IP address of each server, as its peers log it. */
  readonly hosts: Readonly<Record<string, string>>;
  /** The settings that override the recipe, under the product's own names. */
  readonly settings: Readonly<Record<string, string | number | boolean>>;
  readonly seed: number;
  /** The origin of every `start_s`. The logs begin earlier, with the start of the servers. */
  readonly started_at: string;
  readonly faults: readonly RecordedFault[];
  /** The outages before the first fault, or in a run without faults. */
  readonly other_outages: readonly Outage[];
}

export interface RecordedFault {
  readonly kind: Exclude<OutageTrigger, 'rejoin'>;
  readonly role: 'leader' | 'follower' | 'all';
  /** Absent for `restart_all`. */
  readonly node?: string | undefined;
  /** The follower at the other end of a `cut_link`. */
  readonly peer?: string | undefined;
  readonly start_s: number;
  /** The time until the heal, the resumption or the launch of the new process. */
  readonly duration_s: number;
  readonly started_at: string;
  readonly ended_at: string;
  /** For each restarted server: the time from its launch until it began to contact the cluster. */
  readonly startup_s?: readonly number[] | undefined;
  /** Patroni's synchronous standby at the start of the fault. */
  readonly synchronous_standby?: string | undefined;
  /** The outages of at least 0.5 s from this fault until the next one. */
  readonly outages: readonly Outage[];
  readonly leader_before: string;
  /** The leader after the cluster had recovered. */
  readonly leader_after: string;
  /** The leader was not killed, and lost its role at least for a while. */
  readonly demoted: boolean;
  readonly lost_writes: number;
}

/** An incident with any cause, or a healthy run with maintenance. A probe wrote about ten times per second. */
export interface RecordedIncident {
  readonly id: string;
  readonly product?: string;
  readonly cause: string;
  /** The public report from which the cause was taken. */
  readonly source?: string;
  readonly actions: readonly string[];
  readonly acknowledged_writes: number;
  readonly failed_writes: number;
  /** The gaps of at least 1 s between acknowledged writes, longest first. */
  readonly outages: readonly { readonly started_at: string; readonly length_s: number }[];
  /** Words of the lines that show the cause. */
  readonly decisive: readonly string[];
}

export function loadIncidents(): RecordedIncident[] {
  return loadTruths(recordingsFolder('incidents'));
}

function loadTruths<Truth>(folder: string): Truth[] {
  const names = readdirSync(folder).filter((name) => name.endsWith('.json'));
  return names.sort().map((name) => JSON.parse(readFileSync(join(folder, name), 'utf8')) as Truth);
}

function recordingsFolder(set: RecordingSet | 'incidents' | 'fleets'): string {
  return fileURLToPath(new URL(`testdata/${set}`, import.meta.url));
}

export function loadRecordings(set: RecordingSet, folder = recordingsFolder(set)): Recording[] {
  return loadTruths(folder);
}

/** The complete logs of a run by file name, such as `n0.log` or `n0/sentinel.log`. */
export function loadLogs(
  set: RecordingSet | 'incidents' | 'fleets',
  id: string,
  folder = recordingsFolder(set),
): Record<string, string> {
  const archive = readFileSync(join(folder, `${id}.logs.br`));
  return JSON.parse(brotliDecompressSync(archive).toString()) as Record<string, string>;
}

/** Implements `TestbedTopology` with one server per store. */
import { basename } from 'node:path';
import type { TestbedTopology } from '../../kernel/services/testbed.ts';
import type { Activity } from './host/activity.ts';
import { readProc, readProcLink } from './host/proc-files.ts';
import type { Proxies } from './proxy/proxies.ts';
import type { StoreSets } from './stores/store-sets.ts';

const SHELL_PREFIX = '/bin/sh\0-c\0';

export class Topology implements TestbedTopology {
  private readonly stores: StoreSets;
  private readonly proxies: Proxies;
  private readonly activity: Activity;
  private readonly supervisor: string | undefined;

  constructor(stores: StoreSets, proxies: Proxies, activity: Activity, supervisor: string | undefined) {
    this.stores = stores;
    this.proxies = proxies;
    this.activity = activity;
    this.supervisor = supervisor;
  }

  async beginLag(target: string): Promise<void> {
    await this.stores.named(target)?.replica?.beginLag();
  }

  async endLag(target: string): Promise<void> {
    await this.stores.named(target)?.replica?.endLag();
  }

  replicaLimitation(target: string): string | undefined {
    return this.stores.named(target)?.replica?.limitation;
  }

  /** Skips the supervisor and the shell that quorate adds, because production has neither. */
  terminate(actor: string): string | undefined {
    const pids = this.activity.monitor.processesOf(actor).filter(isRunning);
    const unwrap = (pid: number): number[] =>
      readProcLink(`${pid}/exe`) === this.supervisor || readProc(`${pid}/cmdline`).includes(SHELL_PREFIX)
        ? pids.filter((each) => parentOf(each) === pid).flatMap(unwrap)
        : [pid];
    const roots = pids.filter((pid) => !pids.includes(parentOf(pid)));
    const main = roots.flatMap(unwrap);
    const [program] = main.map((pid) => basename(readProc(`${pid}/cmdline`).split('\0')[0] ?? ''));
    for (const pid of main) this.activity.signal(pid, 'SIGTERM');
    return program;
  }

  failOver(target: string): number {
    const links = [...this.proxies.links].filter(({ options }) => options.target === target && !options.replica);
    for (const link of links) link.demote();
    return links.length;
  }
}

function isRunning(pid: number): boolean {
  return readProcLink(`${pid}/exe`) !== '';
}

function parentOf(pid: number): number {
  return Number(/^PPid:\s*(\d+)/m.exec(readProc(`${pid}/status`))?.[1]);
}

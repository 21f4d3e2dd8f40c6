/** Records unsupported calls, and separates the obstacles of the startup, which affect every run, from those of one run. */
import type { Escape, Unsupported } from '../../../../kernel/services/testbed.ts';
import type { Activity } from '../activity.ts';

export class Obstacles {
  readonly unsupported = new Map<string, Escape>();
  readonly dismissed = new Map<string, Escape>();
  private atStartup: ReadonlySet<Escape> | undefined;
  private readonly isScoped: boolean;
  private readonly activity: Activity;
  private readonly network: Map<string, Escape>;

  /** `network` has the escapes of the network policy, which records a target again once it has been removed. */
  constructor(isScoped: boolean, activity: Activity, network: Map<string, Escape>) {
    this.isScoped = isScoped;
    this.activity = activity;
    this.network = network;
  }

  onUnsupported({ code, message, missing, remedy }: Unsupported): void {
    if (!this.isScoped) this.activity.abort(code, message);
    else if (!this.unsupported.has(missing))
      this.unsupported.set(missing, { kind: 'unsupported', code, process: '', target: missing, remedy });
  }

  onStarted(): void {
    this.atStartup ??= new Set([...this.network.values(), ...this.unsupported.values()]);
  }

  dismiss(): boolean {
    if (!this.isScoped) return false;
    let hasAny = false;
    for (const escapes of [this.network, this.unsupported])
      for (const [key, each] of escapes) {
        if (each.kind === 'actor-call' || this.atStartup?.has(each) !== false) continue;
        this.dismissed.set(key, each);
        hasAny = escapes.delete(key);
      }
    return hasAny;
  }
}

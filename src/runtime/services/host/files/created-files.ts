/** Tracks the files that a schedule creates and never changes afterwards. Only these can be entries of a cache. */
import { createHash } from 'node:crypto';
import type { Entry, FileView } from './file-view.ts';
import { readQuietly } from './saved-file.ts';

const BYTES_MAX = 16 * 1024 ** 2;

export class CreatedFiles {
  /** Selects the files that are deleted whenever another actor takes a step. */
  evicts: ((path: string) => boolean) | undefined;
  private readonly view: FileView;
  /** The content of each changed file after its first step. Undefined if it existed before, or has had another content. */
  private readonly digests = new Map<string, string | undefined>();
  private readonly changedInStep = new Set<string>();
  private readonly evicted = new Set<string>();
  private readonly regenerated = new Set<string>();
  private actor: string | undefined;

  constructor(view: FileView) {
    this.view = view;
  }

  clear(): void {
    for (const each of [this.digests, this.changedInStep, this.evicted, this.regenerated]) each.clear();
  }

  /** Call it before the change. */
  onChange({ path, stats }: Entry): void {
    if (stats !== undefined && !this.digests.has(path) && !this.changedInStep.has(path))
      this.digests.set(path, undefined);
    if (this.evicted.delete(path)) this.regenerated.add(path);
    this.changedInStep.add(path);
  }

  onStep(actor: string): void {
    for (const path of this.changedInStep) this.digests.set(path, this.constantDigest(path));
    this.changedInStep.clear();
    if (actor !== this.actor && this.evicts) this.evict(this.evicts);
    this.actor = actor;
  }

  /** Undefined unless the schedule has created the file, and each step has left it with the same content. */
  constantDigest(path: string): string | undefined {
    if (!this.digests.has(path)) return this.changedInStep.has(path) ? this.readDigest(path) : undefined;
    const first = this.digests.get(path);
    return first && (this.evicted.has(path) || this.readDigest(path) === first) ? first : undefined;
  }

  wasRegenerated(path: string): boolean {
    return this.regenerated.has(path);
  }

  private evict(isSelected: (path: string) => boolean): void {
    for (const path of this.digests.keys()) {
      if (this.evicted.has(path) || !isSelected(path) || this.constantDigest(path) === undefined) continue;
      this.view.remove(path);
      this.evicted.add(path);
    }
  }

  private readDigest(path: string): string | undefined {
    const { stats, location } = this.view.lookUp(path);
    if (location === path || !stats?.isFile() || stats.size > BYTES_MAX) return undefined;
    return createHash('sha256').update(readQuietly(location)).digest('hex');
  }
}

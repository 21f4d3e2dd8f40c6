/**
 * Observes the build in a start command such as `tsc && node dist/main.js`: what a command writes before it executes
 * another program, and before it uses the network. Later deployments start with these files, so their builds are incremental.
 */
import type { Launch } from '../isolation/supervisor-channel.ts';

export class BuildOutput {
  private readonly built = new Set<string>();
  /** The paths that each command has changed since it last executed a program. */
  private readonly recent = new Map<Launch, Set<string>>();

  onChange(path: string, launch: Launch): void {
    this.recent.set(launch, (this.recent.get(launch) ?? new Set<string>()).add(path));
  }

  onExecute(launch: Launch): void {
    for (const path of this.recent.get(launch) ?? []) this.built.add(path);
    this.recent.delete(launch);
  }

  /** A file that the running service has changed or holds open is its state. */
  paths(open: readonly string[]): string[] {
    const state = new Set([...open, ...[...this.recent.values()].flatMap((paths) => [...paths])]);
    return [...this.built].filter((path) => !state.has(path));
  }
}

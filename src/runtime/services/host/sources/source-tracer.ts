/**
 * Finds the application's file and line of each round trip. Hooks in Node.js and Python append a JSON line to their
 * actor's log before a driver sends anything, so the traffic itself is unchanged.
 */
import { closeSync, existsSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { isAbsolute, join, relative } from 'node:path';
import * as z from 'zod';
import { jsonOrText } from '../../../../kernel/services/json-or-text.ts';
import type { RoundTrip, SourceLocation } from '../../../../kernel/services/statement.ts';
import type { ProcessSpec } from '../../../processes/start-process.ts';
import { PACKAGES } from '../../inputs/traced-files.ts';
import type { Launcher } from '../launcher.ts';
import { withHooks, writeHooks } from './install-hooks.ts';
import { PendingCalls } from './pending-calls.ts';
import { SourceMaps } from './source-maps.ts';

const FRAMES = z
  .array(
    z.object({ file: z.string().default(''), line: z.number().nullable().default(0), column: z.number().optional() }),
  )
  .default([]);
/** `frames` are those of the project, and `packages` those of the installed packages. */
const ENTRY = z.object({ call: z.union([z.string(), z.array(z.string())]), frames: FRAMES, packages: FRAMES });
const FRAMES_MAX = 8;

export class SourceTracer {
  private isOn = false;
  private readonly launcher: Launcher;
  private readonly logs = new Map<
    string,
    { readonly path: string; readonly file: number; readonly calls: PendingCalls }
  >();
  private readonly annotated = new WeakSet<RoundTrip>();
  private readonly packageFrames = new WeakSet<SourceLocation>();
  private readonly maps: SourceMaps;
  private folder: string | undefined;

  constructor(launcher: Launcher) {
    this.launcher = launcher;
    // A build at startup writes its output to the private view.
    this.maps = new SourceMaps(launcher.spec.directory, (path) => {
      const { location, stats } = launcher.isolation.files.view.lookUp(path);
      return stats?.isFile() || stats?.isSymbolicLink() ? readFileSync(location, 'utf8') : '';
    });
  }

  /** A hook stops when its log is gone. */
  setOn(isOn: boolean): void {
    const wasOn = this.isOn;
    this.isOn = isOn;
    if (isOn && !wasOn) this.setStarting(true);
    if (isOn) return;
    for (const { path } of this.logs.values()) rmSync(path, { force: true });
    this.close();
  }

  /** Adds the hooks to a process that is about to start. */
  instrument(actor: string, spec: ProcessSpec): ProcessSpec {
    if (!this.isOn) return spec;
    this.maps.clear();
    this.folder ??= writeHooks(this.launcher.host);
    const path = join(this.folder, `sources-${this.launcher.spec.actors.indexOf(actor)}.log`);
    if (!this.logs.has(actor)) this.logs.set(actor, { path, file: openSync(path, 'w+'), calls: new PendingCalls() });
    return withHooks(spec, this.folder, 'node-hook.cjs', { SOURCE_TRACE_LOG: path });
  }

  /** The Node.js hook traces no promises during the startup and the setup, which no report shows. */
  setStarting(isStarting: boolean): void {
    if (!this.isOn) return;
    this.folder ??= writeHooks(this.launcher.host);
    const marker = join(this.folder, 'starting');
    if (isStarting) writeFileSync(marker, '');
    else rmSync(marker, { force: true });
  }

  /** Sets `source` and `callers` in place, because a round trip keeps its identity. The actors must be idle. */
  annotate(trips: readonly RoundTrip[]): readonly RoundTrip[] {
    for (const trip of trips) {
      const log = this.logs.get(trip.actor);
      if (log === undefined || this.annotated.has(trip)) continue;
      this.annotated.add(trip);
      // A read from a descriptor continues where the previous one ended.
      for (const line of readFileSync(log.file, 'utf8').split('\n').filter(Boolean)) this.addCall(log.calls, line);
      const frames = log.calls.take(trip);
      const [source, ...callers] = frames.filter((each) => !this.packageFrames.has(each));
      if (source !== undefined) Object.assign(trip, { source, callers });
      if (frames.length > 0)
        Object.assign(trip, { packageFrames: frames.filter((each) => this.packageFrames.has(each)) });
    }
    return trips;
  }

  /** Drops the calls of a killed actor. */
  forget(actor: string): void {
    const log = this.logs.get(actor);
    if (log !== undefined) closeSync(log.file);
    this.logs.delete(actor);
  }

  close(): void {
    for (const actor of this.logs.keys()) this.forget(actor);
  }

  private addCall(calls: PendingCalls, json: string): void {
    const { data } = ENTRY.safeParse(jsonOrText(json));
    if (data === undefined) return;
    const frames = data.frames
      .flatMap((frame) => {
        const original = this.maps.originalFrame(frame);
        return PACKAGES.test(`/${relative(frame.file, original.file)}`) ? [] : original;
      })
      .slice(0, FRAMES_MAX)
      .map(({ file, line }) => this.locate(file, line));
    const packages = data.packages.flatMap(({ file, line }) => this.locate(file, line) ?? []);
    for (const each of packages) this.packageFrames.add(each);
    calls.add(data.call, [
      ...(frames[0] === undefined ? [] : frames.filter((each) => each !== undefined)),
      ...packages,
    ]);
  }

  private locate(file: string, line: number | null): SourceLocation | undefined {
    const { directory, upgrade } = this.launcher.spec;
    const local = relative(
      upgrade && file.startsWith(`${upgrade.old.root}/`) ? upgrade.old.directory : directory,
      file,
    );
    return line && isAbsolute(file) && existsSync(file)
      ? { file: local.startsWith('../') ? file : local, line }
      : undefined;
  }
}

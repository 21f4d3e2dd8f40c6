/** Assigns each line of a log to its writer: the one that a collector names, or else that of the current section. */
import type { DecodedLine } from '../decode/decoded-line.ts';
import { RecordBoundary } from '../decode/record-boundary.ts';
import type { StringPool } from '../model/string-pool.ts';
import { messageOf } from '../syntax/line-head.ts';
import { Sections } from '../syntax/section.ts';
import { WRITER_MASK } from './line-index.ts';
import type { LogWriter } from './source-log.ts';
import { newNodeClock } from './timeline/node-clock.ts';

export interface MutableWriter extends LogWriter {
  name: string;
  readonly number: number;
  readonly ownNames: Set<string>;
  readonly systems: Map<string, number>;
  service: string;
  hasSeveralServices: boolean;
  readonly versions: (LogWriter['versions'][number] & { readonly isAnnounced: boolean })[];
  /** The numbers of all its lines, and of those with a version. */
  lines: number;
  versionLines: number;
  lastLine: number;
  /** The time of its last line, for `OrderCheck`. */
  orderMs: number;
  readonly boundary: RecordBoundary;
}

/** The last number that the index can store collects all further writers. */
export const WRITERS_MAX = WRITER_MASK;
const OTHERS = 'further sources';

/** Only a field or the first announcement of a start counts, because other sentences name libraries and peers. */
const VERSION = /(?:^|[\s{,])"?(?:service\.|app\.)?version(?:=|": ?)"?([\w.+-]{1,60})/;
const STARTED_VERSION = /\b[Ss]tart(?:ing|ed)(?: [\w.-]+){0,2},? \(?(?:version:? v?|v)(\d[\w.+-]{0,59}(?<!\.))/;
/** A value that changes more often is the version of something else, such as a record or a client. */
const VERSIONS_MAX = 5;
/** A field is the version of its writer if a start announces it, or if many lines have it. */
const ANNOUNCEMENT = /\b(?:start(?:ing|ed)|listening|booting|running|ready)\b/i;
const VERSION_SHARE_MIN = 0.2;

export class Writers {
  /** The number of writers and of their own names. */
  names = 0;
  isOverflowing = false;
  private readonly strings: StringPool;
  private readonly byName = new Map<string, MutableWriter>();
  private readonly sections = new Sections();
  private current: MutableWriter | undefined;

  constructor(strings: StringPool) {
    this.strings = strings;
  }

  /** Gives a structured clone its methods back. */
  static revive(clone: Writers): void {
    Object.setPrototypeOf(clone, Writers.prototype);
    Object.setPrototypeOf(clone.sections, Sections.prototype);
    for (const { boundary } of clone.byName.values()) Object.setPrototypeOf(boundary, RecordBoundary.prototype);
  }

  writerOf({ head, kind }: DecodedLine, line: number): MutableWriter {
    const { sections } = this;
    if (head.writer !== '') return this.named(head.writer);
    if (kind.shape.isHeading) sections.read(messageOf(head), line);
    const { name } = sections;
    const hasTimestamp = head.hasTimestamp || head.hasCollectorTime;
    // A blank line or continuation line does not create a new writer.
    if (!hasTimestamp && name === '' && this.current !== undefined && !this.byName.has('')) return this.current;
    const writer = this.named(name);
    if (!hasTimestamp) return writer;
    sections.readTime((head.hasTimestamp ? head.timestamp : head.collectorTime).ms, writer.clock.nowMs, line);
    return sections.name === name ? writer : this.named(sections.name);
  }

  addOwnName({ ownNames }: MutableWriter, name: string): void {
    if (ownNames.has(name)) return;
    ownNames.add(this.strings.intern(name));
    this.names++;
  }

  addService(writer: MutableWriter, service: string): void {
    if (writer.service === '') writer.service = this.strings.intern(service);
    else writer.hasSeveralServices ||= writer.service !== service;
  }

  addVersion(writer: MutableWriter, message: string, line: number): void {
    const { versions, clock } = writer;
    if (versions.length > VERSIONS_MAX) return;
    const [, version] = VERSION.exec(message) ?? (versions.length === 0 ? STARTED_VERSION.exec(message) : null) ?? [];
    if (version !== undefined) writer.versionLines++;
    if (version === undefined || version === versions.at(-1)?.version) return;
    versions.push({
      version: this.strings.intern(version),
      afterMs: (clock.nowMs ?? 0) - (clock.firstMs ?? 0),
      line,
      isAnnounced: ANNOUNCEMENT.test(message),
    });
  }

  finish(): readonly LogWriter[] {
    const writers = [...this.byName.values()];
    const names = shortNames(writers.map(({ name }) => name));
    return writers.map(
      ({ ownNames, systems, clock, lastLine, service, hasSeveralServices, versions, lines, versionLines }, index) => ({
        name: names[index] as string,
        ownNames,
        systems,
        clock,
        service: hasSeveralServices ? '' : service,
        versions:
          versions.length > VERSIONS_MAX
            ? []
            : versions.filter(({ isAnnounced }) => isAnnounced || versionLines >= VERSION_SHARE_MIN * lines),
        lastLine,
      }),
    );
  }

  private named(name: string): MutableWriter {
    // Usually the same writer as on the previous line.
    if (this.current?.name !== name) this.current = this.byName.get(name) ?? this.create(name);
    return this.current;
  }

  private create(borrowed: string): MutableWriter {
    const { byName } = this;
    if (byName.size >= WRITERS_MAX && borrowed !== OTHERS) {
      this.isOverflowing = true;
      return this.named(OTHERS);
    }
    const name = this.strings.intern(borrowed);
    const unnamed = byName.get('');
    // Only headings preceded the first named writer, so reuse the unnamed entry.
    const isReused = unnamed !== undefined && byName.size === 1 && unnamed.clock.firstMs === undefined;
    if (isReused) byName.clear();
    const writer = isReused ? Object.assign(unnamed, { name }) : newWriter(name, byName.size);
    byName.set(name, writer);
    this.names++;
    return writer;
  }
}

function newWriter(name: string, number: number): MutableWriter {
  return {
    name,
    number,
    ownNames: new Set(),
    systems: new Map(),
    clock: newNodeClock(),
    service: '',
    hasSeveralServices: false,
    versions: [],
    lines: 0,
    versionLines: 0,
    lastLine: 0,
    orderMs: Number.NaN,
    boundary: new RecordBoundary(),
  };
}

/** Strips common path segments, extensions and a pod's only container: `pod/node1/server` and `node1.log` are `node1`. */
function shortNames(names: readonly string[]): readonly string[] {
  const podOf = (name: string): string | undefined => /^pod\/([^/]+)\/[^/]+$/.exec(name)?.[1];
  const containers = Map.groupBy(names, podOf);
  const paths = names.map((name) => {
    const pod = podOf(name);
    if (pod !== undefined) return [containers.get(pod)?.length === 1 ? pod : name.slice('pod/'.length)];
    return name
      .replace(/^pod\//, '')
      .replace(/\.(?:log|txt|out)$/i, '')
      .split(/[\\/]/);
  });
  const isCommon = (index: number): boolean =>
    paths.length > 1 && paths.every((path) => path.length > 1 && path.at(index) === paths[0]?.at(index));
  while (isCommon(0)) for (const path of paths) path.shift();
  while (isCommon(-1)) for (const path of paths) path.pop();
  // A stream may be named after its container and then its pod.
  return paths.map((path) => path.filter((part, index) => !`${path[index + 1]}-`.startsWith(`${part}-`)).join('/'));
}

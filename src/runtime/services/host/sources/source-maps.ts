/** Maps the frames of compiled JavaScript to their sources. With --enable-source-maps, the whole startup would be slower. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { FlattenMap, originalPositionFor, type TraceMap } from '@jridgewell/trace-mapping';

const REFERENCE = /\/\/# sourceMappingURL=(\S+)\s*$/;
/** The URL of the project's folder in the maps of webpack and Turbopack. */
const PROJECT_URL = /^(?:webpack:\/\/[^/]*|turbopack:\/+\[project\])\//;

export interface Frame {
  readonly file: string;
  readonly line: number | null;
  /** From 0. Absent if the frame needs no mapping. */
  readonly column?: number | undefined;
}

export class SourceMaps {
  private readonly maps = new Map<string, TraceMap | undefined>();
  private readonly directory: string;
  private readonly read: (path: string) => string;

  constructor(directory: string, read: (path: string) => string) {
    this.directory = directory;
    this.read = read;
  }

  /** Only its map shows that a frame of a bundle belongs to a package, whose source need not be installed. */
  originalFrame(frame: Frame): Frame {
    const original = this.originalOf(frame) ?? frame;
    return existsSync(original.file) || original.file.includes('/node_modules/') ? original : frame;
  }

  clear(): void {
    this.maps.clear();
  }

  private originalOf({ file, line, column }: Frame): Frame | undefined {
    if (!line || column === undefined) return undefined;
    try {
      const map = this.mapOf(file);
      const position = map && originalPositionFor(map, { line, column });
      return position?.source ? { file: this.pathOf(position.source), line: position.line } : undefined;
    } catch {
      // A missing or damaged map costs only the original line.
      return undefined;
    }
  }

  private mapOf(file: string): TraceMap | undefined {
    const { maps, read } = this;
    if (maps.has(file)) return maps.get(file);
    maps.set(file, undefined);
    const [, reference] = REFERENCE.exec(read(file)) ?? [];
    if (reference === undefined) return undefined;
    const [, inline] = /^data:[^,]*,(.*)/.exec(reference) ?? [];
    const url = new URL(inline === undefined ? reference : '', pathToFileURL(file));
    const text = inline === undefined ? read(fileURLToPath(url)) : Buffer.from(inline, 'base64').toString();
    return maps.set(file, new FlattenMap(text, url.href)).get(file);
  }

  private pathOf(url: string): string {
    return url.startsWith('file:') ? fileURLToPath(url) : resolve(this.directory, url.replace(PROJECT_URL, ''));
  }
}

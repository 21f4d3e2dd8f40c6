/** The replies of a real store to one fetch. `RECORD=1 npm run e2e -- sources "small pages"` writes them again. */
import { readFileSync, writeFileSync } from 'node:fs';
import { constants, zstdCompressSync, zstdDecompressSync } from 'node:zlib';
import type { FetchPeriod } from '../../../kernel/telemetry.ts';
import type { Handler, SeenRequest, TestReply } from './test-server.ts';

export interface Recording {
  readonly period: FetchPeriod;
  /** By the store's own count. */
  readonly count: string;
  readonly replies: Record<string, TestReply>;
}

const fileOf = (name: string): URL => new URL(`${name}.json.zst`, import.meta.url);
const keyOf = ({ url, body }: SeenRequest): string => `${url.pathname}${url.search}${body}`;

export function recordInto({ replies }: Recording, handle: Handler): Handler {
  return async (request) => (replies[keyOf(request)] = await handle(request));
}

export function writeRecording(name: string, recording: Recording): void {
  writeFileSync(fileOf(name), zstdCompressSync(JSON.stringify(recording), { params: { [constants.ZSTD_c_compressionLevel]: 19 } }));
}

export function readRecording(name: string): Recording & { readonly handler: Handler } {
  const recording = JSON.parse(zstdDecompressSync(readFileSync(fileOf(name))).toString()) as Recording;
  return { ...recording, handler: (request) => recording.replies[keyOf(request)] ?? { status: 400, body: 'this request was not recorded' } };
}

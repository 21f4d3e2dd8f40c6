/**
 * Moves pictures out of an oversized result, because part of a picture is useless. Each is stored whole as a part of a
 * run, and its field gets the URI of the resource that returns it.
 */
import { formatList } from '../../kernel/format.ts';
import type { RunContent, RunWriter, ToolResult } from './define-tool.ts';
import { byteLength, splitIntoChunks } from './result-bytes.ts';
import { trySaveRun } from './save-run.ts';

/** The ending of a field's name, the beginning of its text, and its media type. */
const FORMATS = [
  [/(?:^|[._])svg$/, '<svg', 'image/svg+xml'],
  [/_html$/, '<!DOCTYPE html>', 'text/html'],
  [/^(?:sequence_)?diagram$|^shiviz$/, '', 'text/plain'],
] as const;

/** A shorter picture saves less than its link and the notice cost. */
const LENGTH_MIN = 2_000;

/** The media type of a stored part; undefined if its name is not that of a picture. */
export function pictureType(part: string): string | undefined {
  return FORMATS.find(([name]) => name.test(part))?.[2];
}

/** Links the largest pictures, until the result has at most `bytesMax` bytes or none is left. */
export async function linkPictures(
  origin: Omit<RunContent, 'parts'>,
  result: ToolResult,
  bytesMax: number,
  runs: RunWriter,
): Promise<ToolResult> {
  const pictures: [part: string, text: string][] = [];
  mapStrings(result, '', (part, text) => {
    if (isPicture(part, text)) pictures.push([part, text]);
    return text;
  });
  let excess = byteLength(result) - bytesMax;
  const moved = new Map<string, string>();
  for (const [part, text] of pictures.sort(([, a], [, b]) => b.length - a.length)) {
    if (excess > 0) moved.set(part, text);
    excess -= byteLength(text);
  }
  if (moved.size === 0) return result;
  const names = formatList([...moved.keys()]);
  const parts = Object.fromEntries([...moved].map(([part, text]) => [part, splitIntoChunks(text)]));
  const stored = await trySaveRun(runs, { ...origin, parts }, names);
  const { run } = stored;
  const linkTo = (part: string): string => (run === undefined ? '' : `${run.uri}/${part}`);
  const linked = mapStrings(result, '', (part, text) => (moved.has(part) ? linkTo(part) : text)) as ToolResult;
  const notice = run === undefined ? stored.notice : describeLinks(names, origin.tool, [...moved.keys()]);
  const steps = Array.isArray(result.next_steps) ? (result.next_steps as unknown[]) : [];
  return { ...linked, next_steps: [notice, ...steps], ...(run !== undefined && { run: result.run ?? run }) };
}

function isPicture(part: string, text: string): boolean {
  const hasFormat = FORMATS.some(([name, start]) => name.test(part) && text.startsWith(start));
  return hasFormat && text.length > LENGTH_MIN && /^[\w.]+$/.test(part);
}

function describeLinks(names: string, tool: string, parts: readonly string[]): string {
  const link = `Too large for a result: ${names}. Each field has the URI of an MCP resource with the whole content.`;
  const types = parts.map(pictureType);
  const flags = [types.includes('text/html') && '--html FILE', types.includes('image/svg+xml') && '--svg FILE'];
  const given = flags.filter((flag) => flag !== false).join(' ');
  return given === ''
    ? link
    : `${link} To write a file, run quorate call ${tool} with the same arguments and ${given}.`;
}

/** The path of a value joins its keys and indices with dots. */
function mapStrings(value: unknown, path: string, replace: (path: string, text: string) => string): unknown {
  if (typeof value === 'string') return replace(path, value);
  if (typeof value !== 'object' || value === null) return value;
  const mapChild = (child: unknown, key: string | number): unknown =>
    mapStrings(child, path === '' ? String(key) : `${path}.${key}`, replace);
  if (Array.isArray(value)) return value.map(mapChild);
  return Object.fromEntries(Object.entries(value).map(([key, child]) => [key, mapChild(child, key)]));
}

/**
 * Keeps every result below the size that hosts display in full. Pictures are replaced by links first. Then long strings
 * are truncated, and then the longest lists. The originals are stored as a run that the result links to, so the model gets the first page immediately.
 * Nothing is lost unless the store fails, which the result then reports.
 *
 * By convention, a boolean `complete` next to a list says whether the list is complete; truncation sets it to false.
 */
import { fail } from '../../kernel/failure.ts';
import { arg, call, spellText, text } from '../../kernel/text.ts';
import type { RunWriter, ToolResult } from './define-tool.ts';
import { linkPictures } from './link-pictures.ts';
import { byteLength, splitIntoChunks } from './result-bytes.ts';
import { type SaveRunResult, trySaveRun } from './save-run.ts';
import type { AnyTool } from './tool-registry.ts';

/** Codex truncates near 48 KB and Claude Code at 25,000 tokens; this limit is below both. */
export const RESULT_BYTES_MAX = 32_768;

/** Space reserved for the truncation notice and the run link. */
const NOTICE_BYTES = 1_024;
/** Maximum number of paths named in the notice. */
const NOTICE_PATHS_MAX = 5;

/**
 * Longer strings are echoes of the input. They are truncated to this length and stored in chunks that fit in a result.
 */
const TEXT_LENGTH_MAX = 2_000;
/** Half a shell command may do harm, so commands stay whole and their list is paged instead. */
const COMMAND_PATH = /(?:^|\.)(?:command|skip_if)$/;
const COMMAND_LENGTH_MAX = RESULT_BYTES_MAX / 2;

type Container = Record<string, unknown> | unknown[];

type Parts = Record<string, readonly unknown[]>;

interface List {
  readonly path: string;
  readonly original: readonly unknown[];
  readonly replace: (items: unknown[]) => void;
}

export interface CompletedCall {
  readonly tool: AnyTool;
  readonly input: Readonly<Record<string, unknown>>;
  readonly reproduce: string;
}

export async function limitResultSize(call: CompletedCall, whole: ToolResult, runs: RunWriter): Promise<ToolResult> {
  if (byteLength(whole) <= RESULT_BYTES_MAX) return whole;
  const origin = { tool: call.tool.name, reproduce: call.reproduce };
  const result = await linkPictures(origin, whole, RESULT_BYTES_MAX - NOTICE_BYTES, runs);
  if (byteLength(result) <= RESULT_BYTES_MAX) return result;
  const overflow: Parts = {};
  const copy = truncateStrings(result, '', overflow) as Record<string, unknown>;
  truncateLongestLists(call, copy, overflow);
  const content = { ...origin, parts: overflow };
  return withNotice(copy, await trySaveRun(runs, content, 'the truncated content'), Object.keys(overflow));
}

/** Returns a copy with long strings truncated, and adds the originals to `overflow` in chunks. */
function truncateStrings(value: unknown, path: string, overflow: Parts): unknown {
  if (typeof value === 'string') {
    if (value.length <= (COMMAND_PATH.test(path) ? COMMAND_LENGTH_MAX : TEXT_LENGTH_MAX)) return value;
    overflow[path] = splitIntoChunks(value);
    return `${splitIntoChunks(value, TEXT_LENGTH_MAX)[0]}… (${value.length} characters)`;
  }
  if (Array.isArray(value)) return value.map((item, index) => truncateStrings(item, `${path}[${index}]`, overflow));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, child]) => [key, truncateStrings(child, join(path, key), overflow)]),
  );
}

/** Halves the largest list until the result fits, and adds the original lists to `overflow`. */
function truncateLongestLists(call: CompletedCall, result: Record<string, unknown>, overflow: Parts): void {
  const isSpared = ({ path, original }: List): boolean =>
    path === call.tool.mainList && byteLength(original) <= RESULT_BYTES_MAX / 2;
  while (byteLength(result) > RESULT_BYTES_MAX - NOTICE_BYTES) {
    const largest = longest(findLists(result), (list) => (isSpared(list) ? [] : list.original));
    if (largest === undefined) failOnSize(call, result);
    // Cloned because inner lists may be truncated later.
    overflow[largest.path] ??= structuredClone(largest.original);
    largest.replace(largest.original.slice(0, Math.floor(largest.original.length / 2)));
  }
}

/**
 * Finds the outermost lists with at least two items, which are the natural units of paging. Inner lists are considered
 * only if the outer list cannot be shortened.
 */
function findLists(container: Container, prefix = '', parent?: Record<string, unknown>): List[] {
  const owner = Array.isArray(container) ? parent : container;
  return Object.entries(container).flatMap(([key, value]) => {
    if (typeof value !== 'object' || value === null) return [];
    const path = Array.isArray(container) ? `${prefix}[${key}]` : join(prefix, key);
    if (!Array.isArray(value) || value.length < 2) return findLists(value as Container, path, owner);
    const replace = (items: unknown[]): void => {
      (container as Record<string, unknown>)[key] = items;
      if (owner?.complete === true) owner.complete = false;
    };
    return [{ path, original: value, replace }];
  });
}

function withNotice(result: Record<string, unknown>, stored: SaveRunResult, paths: readonly string[]): ToolResult {
  const listedPaths = paths.slice(0, NOTICE_PATHS_MAX).map((path) => path.slice(0, 100));
  const others = paths.length > listedPaths.length ? ` and ${paths.length - listedPaths.length} more` : '';
  const { run } = stored;
  const hint =
    run === undefined
      ? stored.notice
      : text`Page through them with ${call('read_run', { run_id: run.id, part: paths[0] })}`;
  const notice = spellText(text`Shortened: ${listedPaths.join(', ')}${others}. ${hint}`);
  const steps = Array.isArray(result.next_steps) ? (result.next_steps as unknown[]) : [];
  return { ...result, next_steps: [notice, ...steps], ...(run === undefined ? {} : { run }) };
}

function failOnSize({ tool, input }: CompletedCall, result: Readonly<Record<string, unknown>>): never {
  const [field = 'none'] = longest(Object.entries(result), ([, value]) => value) ?? [];
  const detailed = 'response_format' in tool.input.shape && input.response_format === 'detailed';
  return fail('answer/too_large', {
    message: `the result is ${byteLength(result)} bytes and cannot be truncated further; the largest field is ${field}`,
    expected: `at most ${RESULT_BYTES_MAX} bytes`,
    nextStep: detailed
      ? text`Set ${arg('response_format', 'concise')}.`
      : `Reduce the input so that ${field} is shorter.`,
  });
}

function longest<Item>(items: readonly Item[], select: (item: Item) => unknown): Item | undefined {
  const sized = items.map((item) => ({ item, bytes: byteLength(select(item)) }));
  return sized.sort((a, b) => b.bytes - a.bytes)[0]?.item;
}

function join(parent: string, key: string): string {
  return parent === '' ? key : `${parent}.${key}`;
}

/**
 * Keeps every answer below the size that hosts show in full. It cuts long texts, then the longest lists, stores the
 * originals as a run, and names it in the answer: a model sees the first page at once, and nothing is lost unless the
 * store fails, which the answer says.
 *
 * By convention, a boolean `complete` beside a list says whether all of it is shown; it becomes false when the list is
 * cut here.
 */
import { fail } from '../../kernel/failure.ts';
import type { RunWriter, ToolAnswer } from './define-tool.ts';
import { type KeptRun, keepRun } from './keep-run.ts';
import type { AnyTool } from './tool-registry.ts';

/** Codex cuts near 48 KB, Claude Code at 25,000 tokens: an answer stays below both. */
export const ANSWER_BYTES_MAX = 32_768;

/** Room for the sentence and the link that are added when something is cut. */
const NOTICE_BYTES = 1_024;
/** Paths that the sentence names. */
const NOTICE_PATHS_MAX = 5;

/** Longer texts quote an input; they are cut to this length, and stored in pieces that fit into an answer. */
const TEXT_LENGTH_MAX = 2_000;
const PIECE_LENGTH = 4_000;

type Container = Record<string, unknown> | unknown[];

type Parts = Record<string, readonly unknown[]>;

interface List {
  readonly path: string;
  readonly whole: readonly unknown[];
  readonly replace: (items: unknown[]) => void;
}

export interface AnsweredCall {
  readonly tool: AnyTool;
  readonly input: Readonly<Record<string, unknown>>;
  readonly reproduce: string;
}

export async function boundAnswer(call: AnsweredCall, answer: ToolAnswer, runs: RunWriter): Promise<ToolAnswer> {
  if (byteLength(answer) <= ANSWER_BYTES_MAX) return answer;
  const cut: Parts = {};
  const copy = cutTexts(answer, '', cut) as Record<string, unknown>;
  cutLongestLists(call, copy, cut);
  const content = { tool: call.tool.name, reproduce: call.reproduce, parts: cut };
  return withNotice(copy, await keepRun(runs, content, 'what was cut'), Object.keys(cut));
}

/** A copy with long texts shortened; the full texts go into `cut`, in pieces. */
function cutTexts(value: unknown, path: string, cut: Parts): unknown {
  if (typeof value === 'string') {
    if (value.length <= TEXT_LENGTH_MAX) return value;
    cut[path] = piecesOf(value, PIECE_LENGTH);
    return `${piecesOf(value, TEXT_LENGTH_MAX)[0]}… (${value.length} characters)`;
  }
  if (Array.isArray(value)) return value.map((item, index) => cutTexts(item, `${path}[${index}]`, cut));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, member]) => [key, cutTexts(member, join(path, key), cut)]),
  );
}

/** In code points, so that no character is split. */
function piecesOf(text: string, length: number): string[] {
  return text.match(new RegExp(`[^]{1,${length}}`, 'gu')) ?? [];
}

/** Halves the largest list until the answer fits; the full lists go into `cut`. */
function cutLongestLists(call: AnsweredCall, answer: Record<string, unknown>, cut: Parts): void {
  while (byteLength(answer) > ANSWER_BYTES_MAX - NOTICE_BYTES) {
    const largest = longest(findLists(answer), ({ whole }) => whole);
    if (largest === undefined) failOnSize(call, answer);
    // Inner lists may be shortened later, but not in the stored copy.
    cut[largest.path] ??= structuredClone(largest.whole);
    largest.replace(largest.whole.slice(0, Math.floor(largest.whole.length / 2)));
  }
}

/**
 * Every outermost list of at least two items: those are the pages a reader would ask for. Inner lists count only if the
 * outer one cannot get shorter.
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
    return [{ path, whole: value, replace }];
  });
}

function withNotice(answer: Record<string, unknown>, kept: KeptRun, paths: readonly string[]): ToolAnswer {
  const named = paths.slice(0, NOTICE_PATHS_MAX).map((path) => path.slice(0, 100));
  const others = paths.length > named.length ? ` and ${paths.length - named.length} more` : '';
  const { run } = kept;
  const more =
    run === undefined
      ? kept.notice
      : `Page through them with read_run ${JSON.stringify({ run_id: run.id, part: paths[0] })}.`;
  const notice = `Shortened: ${named.join(', ')}${others}. ${more}`;
  const steps = Array.isArray(answer.next_steps) ? (answer.next_steps as unknown[]) : [];
  return { ...answer, next_steps: [notice, ...steps], ...(run === undefined ? {} : { run }) };
}

/** Call it after restoring the full lists and texts, or if they are not needed. */
export function withoutNotice({ run, ...answer }: ToolAnswer): ToolAnswer {
  return run === undefined ? answer : { ...answer, next_steps: (answer.next_steps as unknown[]).slice(1) };
}

function failOnSize({ tool, input }: AnsweredCall, answer: Readonly<Record<string, unknown>>): never {
  const [field = 'none'] = longest(Object.entries(answer), ([, value]) => value) ?? [];
  const detailed = 'response_format' in tool.input.shape && input.response_format === 'detailed';
  return fail('answer/too_large', {
    message: `the answer takes ${byteLength(answer)} bytes and cannot be shortened further; most of it is ${field}`,
    expected: `at most ${ANSWER_BYTES_MAX} bytes`,
    nextStep: detailed ? 'Set "response_format":"concise".' : `Ask a smaller question, so that ${field} is shorter.`,
  });
}

function longest<Item>(items: readonly Item[], measured: (item: Item) => unknown): Item | undefined {
  const sized = items.map((item) => ({ item, bytes: byteLength(measured(item)) }));
  return sized.sort((a, b) => b.bytes - a.bytes)[0]?.item;
}

function join(parent: string, key: string): string {
  return parent === '' ? key : `${parent}.${key}`;
}

function byteLength(value: unknown): number {
  return new TextEncoder().encode(JSON.stringify(value) ?? '').length;
}

/** Restores a truncated result by reading the missing content back from its stored run. */
import { defined } from '../../../kernel/defined.ts';
import { FailureError } from '../../../kernel/failure.ts';
import type { ToolResult } from '../../../runtime/registry/define-tool.ts';
import { withoutNotice } from '../../../runtime/registry/limit-result-size.ts';
import type { ToolExecutor } from '../../../runtime/threads/tool-executor.ts';

type Parts = ReadonlyMap<string, readonly unknown[]>;

/** Reads only the wanted parts. A part's name is the path of a list or string, such as `configs[2].content`. */
export async function restoreResult(
  result: ToolResult,
  executor: ToolExecutor,
  isWanted: (part: string) => boolean = () => true,
): Promise<ToolResult> {
  const run = result.run as { readonly id: string } | undefined;
  if (run === undefined) return result;
  const { parts } = await readRun(executor, { run_id: run.id });
  const names = (parts as readonly { readonly name: string }[]).map(({ name }) => name);
  const stored = new Map<string, readonly unknown[]>();
  for (const name of names.filter(isWanted)) stored.set(name, await readPart(executor, run.id, name));
  const full = restoreValue(result, '', stored) as ToolResult;
  return stored.size === names.length ? withoutNotice(full) : full;
}

/** Works from the outside in, since the restored items of a list may be truncated too. */
function restoreValue(value: unknown, path: string, stored: Parts): unknown {
  const full = stored.get(path);
  if (typeof value === 'string') return full?.join('') ?? value;
  if (Array.isArray(value))
    return (full ?? value).map((item, index) => restoreValue(item, `${path}[${index}]`, stored));
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).map(([name, child]) => [
    name,
    restoreValue(child, path === '' ? name : `${path}.${name}`, stored),
  ]);
  return Object.fromEntries(entries);
}

/** Maximum page size of `read_run`. */
const PAGE_ITEMS_MAX = 500;

async function readPart(executor: ToolExecutor, runId: string, part: string): Promise<readonly unknown[]> {
  const all: unknown[] = [];
  let cursor: string | undefined;
  let limit = PAGE_ITEMS_MAX;
  do {
    const request = { run_id: runId, part, limit, ...defined({ cursor }) };
    // A single item can exceed the size limit, so the page may be truncated too.
    const page = await restoreResult(await readRun(executor, request), executor);
    const items = page.items as string[];
    all.push(...items.map((item): unknown => JSON.parse(item)));
    // Request only as many items as fit last time, because an oversized page is read twice.
    limit = Math.max(1, items.length);
    cursor = page.next_cursor as string | undefined;
  } while (cursor !== undefined);
  return all;
}

async function readRun(executor: ToolExecutor, request: object): Promise<ToolResult> {
  const outcome = await executor.call('read_run', request);
  if (!outcome.ok) throw new FailureError(outcome.failure);
  return outcome.value;
}

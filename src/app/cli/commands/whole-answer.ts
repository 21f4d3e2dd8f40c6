/**
 * Restores a shortened answer: reads what was cut from the stored run, and puts it back in its place.
 */
import { defined } from '../../../kernel/defined.ts';
import { FailureError } from '../../../kernel/failure.ts';
import { withoutNotice } from '../../../runtime/registry/bound-answer.ts';
import type { ToolAnswer } from '../../../runtime/registry/define-tool.ts';
import type { ToolExecutor } from '../../../runtime/runs/tool-executor.ts';

type Parts = ReadonlyMap<string, readonly unknown[]>;

/** Reads only the wanted parts, whose names are the paths of lists and texts, such as `configs[2].content`. */
export async function wholeAnswer(
  answer: ToolAnswer,
  executor: ToolExecutor,
  isWanted: (part: string) => boolean = () => true,
): Promise<ToolAnswer> {
  const run = answer.run as { readonly id: string } | undefined;
  if (run === undefined) return answer;
  const { parts } = await readRun(executor, { run_id: run.id });
  const names = (parts as readonly { readonly name: string }[]).map(({ name }) => name);
  const stored = new Map<string, readonly unknown[]>();
  for (const name of names.filter(isWanted)) stored.set(name, await readPart(executor, run.id, name));
  const whole = restored(answer, '', stored) as ToolAnswer;
  return stored.size === names.length ? withoutNotice(whole) : whole;
}

/** From the outside in, since the missing items of a list may have been shortened too. */
function restored(value: unknown, path: string, stored: Parts): unknown {
  const whole = stored.get(path);
  if (typeof value === 'string') return whole?.join('') ?? value;
  if (Array.isArray(value)) return (whole ?? value).map((item, index) => restored(item, `${path}[${index}]`, stored));
  if (typeof value !== 'object' || value === null) return value;
  const members = Object.entries(value).map(([name, member]) => [
    name,
    restored(member, path === '' ? name : `${path}.${name}`, stored),
  ]);
  return Object.fromEntries(members);
}

/** The most items that `read_run` returns. */
const PAGE_ITEMS_MAX = 500;

async function readPart(executor: ToolExecutor, runId: string, part: string): Promise<readonly unknown[]> {
  const all: unknown[] = [];
  let cursor: string | undefined;
  let limit = PAGE_ITEMS_MAX;
  do {
    const page = await readRun(executor, { run_id: runId, part, limit, ...defined({ cursor }) });
    const items = page.items as string[];
    all.push(...items.map((item): unknown => JSON.parse(item)));
    // From now on, asks for only as many items as fitted: a page that is too long is read twice.
    limit = Math.max(1, items.length);
    cursor = page.next_cursor as string | undefined;
  } while (cursor !== undefined);
  return all;
}

async function readRun(executor: ToolExecutor, request: object): Promise<ToolAnswer> {
  const outcome = await executor.call('read_run', request);
  if (!outcome.ok) throw new FailureError(outcome.failure);
  return outcome.value;
}

import * as z from 'zod';
import { defined } from '../../src/kernel/defined.ts';
import { ignoredWhen } from '../../src/kernel/ignored-arguments.ts';
import { arg, text } from '../../src/kernel/text.ts';
import {
  defineTool,
  type RunPage,
  type RunPageRequest,
  type RunReader,
} from '../../src/runtime/registry/define-tool.ts';
import {
  reproduceField,
  responseFormatField,
  summaryField,
  truncationFields,
} from '../../src/runtime/schemas/common-fields.ts';
import { terse } from '../../src/runtime/schemas/unlisted.ts';

const LIMIT_DEFAULT = 50;
const LIMIT_MAX = 500;
/** Leaves room for the rest of the result. */
const PAGE_BYTES_MAX = 24_000;

const input = z.strictObject({
  run_id: terse(
    z
      .string()
      .regex(/^[0-9a-f]{32}$/, 'a run id: 32 hexadecimal digits')
      .describe('From run.id of a result.'),
  ),
  part: z.string().min(1).max(200).optional().describe('E.g. "runs"; without it, lists the parts.'),
  cursor: terse(z.string().max(200).optional().describe("The previous page's next_cursor.")),
  limit: terse(z.int().min(1).max(LIMIT_MAX).default(LIMIT_DEFAULT).describe('E.g. 50.')),
  response_format: responseFormatField,
});

const output = z.object({
  summary: summaryField,
  items: z.array(z.string()).describe('The items of this page in order, each as JSON text.'),
  total: z.int().min(0).max(Number.MAX_SAFE_INTEGER).describe('Items in the whole part.'),
  next_cursor: z.string().optional().describe('Cursor of the next page; absent on the last page.'),
  parts: z
    .array(
      z.object({
        name: z.string().describe('Name of the part.'),
        items: z.int().min(0).max(Number.MAX_SAFE_INTEGER).describe('Number of items.'),
      }),
    )
    .describe('All parts of the run.'),
  origin: z.string().describe('Command that produced the run.'),
  reproduce: reproduceField,
  ...truncationFields,
});

export const readRun = defineTool({
  name: 'read_run',
  title: 'Read a stored result',
  description: 'Pages through data that was too long for a result.',
  useWhen: 'a result has a `run`',
  notFor: 'lists that the result shows in full',
  input,
  output,
  briefKeeps: ['items?', 'next_cursor', 'parts?'],
  examples: [
    {
      title: 'A run that does not exist or has expired',
      input: { run_id: '0123456789abcdef0123456789abcdef', part: 'read_quorums.minimal', limit: 2 },
      fails: 'run/not_found',
    },
  ],
  run: async ({ run_id, part, cursor, limit }, { runs }) => {
    const run = await runs.describe(run_id);
    const page = part === undefined ? undefined : await readFittingPage(runs, { runId: run_id, part, cursor, limit });
    const headline =
      page === undefined
        ? `The run has ${run.parts.length} parts`
        : `${page.items.length} of ${page.total} items of ${part}`;
    const isTruncated = page?.nextCursor !== undefined && page.items.length < limit;
    return {
      answer: {
        outcome: `${headline}. The run was created by ${run.tool}.`,
        facts: isTruncated ? [text`The page has fewer items than ${arg('limit')}, to fit the result size limit.`] : [],
      },
      items: page?.texts ?? [],
      total: page?.total ?? 0,
      ...defined({ next_cursor: page?.nextCursor }),
      parts: [...run.parts],
      origin: run.reproduce,
    };
  },
  ignored: ({ part }) => ignoredWhen(part === undefined, ['cursor', 'limit'], text`no ${arg('part')} is given`),
  brief: ({ items, total, next_cursor, parts }, { part }) =>
    part === undefined ? { parts } : { items, total, next_cursor },
});

/** Re-reads with a smaller limit until the page fits, so that the general size limit never truncates a page. */
async function readFittingPage(runs: RunReader, request: RunPageRequest): Promise<RunPage & { texts: string[] }> {
  const page = await runs.readPage(request);
  const texts = page.items.map((item) => JSON.stringify(item));
  const fitting = Math.max(1, countFitting(texts));
  return fitting >= texts.length ? { ...page, texts } : readFittingPage(runs, { ...request, limit: fitting });
}

function countFitting(texts: readonly string[]): number {
  const encoder = new TextEncoder();
  let remainingBytes = PAGE_BYTES_MAX;
  const first = texts.findIndex((text) => {
    remainingBytes -= encoder.encode(JSON.stringify(text)).length + 1;
    return remainingBytes < 0;
  });
  return first === -1 ? texts.length : first;
}

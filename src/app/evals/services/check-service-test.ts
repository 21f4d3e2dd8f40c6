/**
 * Grades a service test by running it on the shop with the seeded bug and on the fixed one. The answer has only
 * requests and SQL, so the grader runs no other program.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as z from 'zod';
import type { Failure } from '../../../kernel/failure.ts';
import { withWriteErrors } from '../../../runtime/files/write-failure.ts';
import type { ToolExecutor } from '../../../runtime/threads/tool-executor.ts';
import { writeCaseFile } from '../cases/write-case-file.ts';
import type { ScenarioCheck } from '../scenarios/check-scenario.ts';
import { ENDPOINT_NAMES, shopText } from './shop.ts';

export const detectionSchema = z.strictObject({ detects: z.enum(ENDPOINT_NAMES) });
export type Detection = z.output<typeof detectionSchema>;

export const SHOP_FILE = 'shop.mjs';
export const ENVIRONMENT = { service: `node ${SHOP_FILE}`, redis: true, stubs: ['provider'] };
/** A budget in schedules makes the grade independent of the machine's speed. */
export const SEARCH = { depth: 'quick', schedules: 1_000, threads: 1 };

const request = z.strictObject({ post: z.string(), json: z.json(), times: z.int().optional() });
const checks = z.record(z.string(), z.string().regex(/^\s*(?:select|with)\s+[^;\s][^;]*;?\s*$/i, 'expected one query'));
const answerSchema = z.object({
  setup: z.array(request).optional(),
  actions: z.array(request),
  never: checks.optional(),
  finally: checks.optional(),
});

export async function checkServiceTest(
  text: string,
  detection: Detection,
  executor?: ToolExecutor,
): Promise<ScenarioCheck> {
  const document = (await import('../../../runtime/read-yaml.ts')).readYaml(text);
  if (document.error !== undefined) return { problem: `invalid YAML: ${document.error.message}`, ignored: [] };
  const { data: test, error } = answerSchema.safeParse(document.value());
  if (error !== undefined) return { problem: `invalid test: ${z.prettifyError(error)}`, ignored: [] };
  const ignored = Object.keys(Object(document.value())).filter((key) => !(key in test));
  if (executor === undefined) return { missing: 'no executor is available', ignored };
  const directory = withWriteErrors(tmpdir(), () => mkdtempSync(join(tmpdir(), 'quorate-shop-')));
  try {
    return { ...(await runOnBothShops(test, detection, executor, directory)), ignored };
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

async function runOnBothShops(
  test: object,
  { detects }: Detection,
  executor: ToolExecutor,
  directory: string,
): Promise<Omit<ScenarioCheck, 'ignored'>> {
  const file = join(directory, 'quorate.yaml');
  writeCaseFile(file, JSON.stringify({ ...ENVIRONMENT, ...test }));
  for (const bug of [detects, undefined]) {
    writeCaseFile(join(directory, SHOP_FILE), shopText(ENDPOINT_NAMES, bug));
    const outcome = await executor.call('test_service', { ...SEARCH, file });
    if (!outcome.ok) return { [lacksPrerequisite(outcome.failure) ? 'missing' : 'problem']: outcome.failure.message };
    const { verdict, summary, faults } = outcome.value as { verdict: string; summary: string; faults: unknown[] };
    if (verdict !== (bug ? 'violated' : 'holds'))
      return { problem: `the verdict ${bug ? 'with the bug' : 'after the fix'} is ${verdict}. ${summary}` };
    // Such a check tells the two implementations apart, but does not test the guarantee.
    if (bug && faults.length === 0) return { problem: `a check fails without a race or fault. ${summary}` };
  }
  return {};
}

/** Whether this machine cannot run service tests, for example because a store is not installed. */
export function lacksPrerequisite({ code, message }: Failure): boolean {
  return process.platform !== 'linux' || (code === 'program/not_started' && /test needs|cannot isolate/.test(message));
}

/** Builds the input for `quorate test --replay` from the `--json` result of an earlier test. */
import { fail, renderReceived } from '../../../kernel/failure.ts';
import { splitShellWords } from '../../../kernel/shell-words.ts';
import type { JsonSchema } from '../../../runtime/registry/json-schema.ts';
import { applyAssignments } from './assignments.ts';
import { parseJson } from './parse-json.ts';
import { nameOf, readText } from './read-input.ts';

/** Fields that are specific to one run and are not replayed. */
const PER_RUN_FIELDS = ['seed', 'faults', 'runs', 'shrink', 'include', 'scenario', 'schedules', 'trace'];
export const TARGET_FIELDS = ['program', 'server', 'client', 'file', 'store'];

/** Returns the earlier test's input with the same faults; `overrides` take precedence. */
export async function loadReplayInput(
  file: string,
  stdin: AsyncIterable<Uint8Array>,
  overrides: object,
  schema: JsonSchema,
): Promise<{ readonly input: object; readonly notes: readonly string[] }> {
  const result = parseJson(await readText(file, stdin), nameOf(file)) as Partial<Record<string, unknown>> | null;
  const { replay, reproduce } = result ?? {};
  if (typeof replay !== 'object' || typeof reproduce !== 'string') {
    return fail('input/invalid', {
      message: `${nameOf(file)} does not contain the result of an earlier test`,
      path: '--replay',
      received: renderReceived(result),
      nextStep: 'Save one first: quorate test ./node --json > failing.json',
    });
  }
  // The command is `quorate call test_implementation workload=broadcast …` or, for very long inputs, `--input` with a
  // file that was never saved.
  const [, , , ...fields] = splitShellWords(reproduce);
  const areOptionsMissing = fields[0] === '--input';
  const earlier = areOptionsMissing ? {} : (applyAssignments({}, fields, schema) as object);
  const excluded = TARGET_FIELDS.some((field) => field in overrides)
    ? [...PER_RUN_FIELDS, ...TARGET_FIELDS]
    : PER_RUN_FIELDS;
  const kept = Object.entries(earlier).filter(([field]) => !excluded.includes(field));
  return {
    input: { ...Object.fromEntries(kept), ...overrides, replay },
    notes: areOptionsMissing
      ? ['Only the faults and the seed were replayed: the saved result does not contain its options.']
      : [],
  };
}

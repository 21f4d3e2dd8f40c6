/**
 * What `quorate test --replay` takes from the answer of an earlier test, as `--json` prints it.
 */
import { fail, renderReceived } from '../../../kernel/failure.ts';
import type { JsonSchema } from '../../../runtime/registry/json-schema.ts';
import { applyAssignments } from './assignments.ts';
import { parseJson } from './parse-json.ts';
import { nameOf, readText } from './read-input.ts';
import { wordsOf } from './shell-words.ts';

/** Fields that the earlier run had for itself. */
const OF_THE_RUN = ['seed', 'faults', 'runs', 'shrink', 'include'];
const TESTED = ['program', 'server', 'client', 'store'];

/** The input of the earlier test with the same faults; what is asked for anew comes first. */
export async function repeatTrial(
  file: string,
  stdin: AsyncIterable<Uint8Array>,
  asked: object,
  schema: JsonSchema,
): Promise<{ readonly input: object; readonly notes: readonly string[] }> {
  const answer = parseJson(await readText(file, stdin), nameOf(file)) as Partial<Record<string, unknown>> | null;
  const { replay, reproduce } = answer ?? {};
  if (typeof replay !== 'object' || typeof reproduce !== 'string') {
    return fail('input/invalid', {
      message: `${nameOf(file)} does not hold the answer of an earlier test`,
      path: '--replay',
      received: renderReceived(answer),
      nextStep: 'Save one first: quorate test ./node --json > failing.json',
    });
  }
  // quorate call test_implementation workload=broadcast …, or for very long inputs --input and a file that nobody has.
  const [, , , ...fields] = wordsOf(reproduce);
  const isLost = fields[0] === '--input';
  const earlier = isLost ? {} : (applyAssignments({}, fields, schema) as object);
  const left = TESTED.some((field) => field in asked) ? [...OF_THE_RUN, ...TESTED] : OF_THE_RUN;
  const kept = Object.entries(earlier).filter(([field]) => !left.includes(field));
  return {
    input: { ...Object.fromEntries(kept), ...asked, replay },
    notes: isLost ? ['Only the faults and the seed were replayed: the saved answer does not contain its options.'] : [],
  };
}

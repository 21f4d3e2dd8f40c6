/**
 * The project's runs as other people would have them: see `testdata/cuts.ts`. Right is the cause that the whole run
 * has; an answer may leave it open, but may hardly ever be sure of another. `scripts/judge-logs.ts` prints the
 * figures, also for other incidents.
 */
import { describe, expect, test } from 'vitest';
import { createPrng } from '../../kernel/prng.ts';
import {
  type Cut,
  hiddenNodes,
  judge,
  readAll,
  reworded,
  shiftedClocks,
  unknownSystem,
  windows,
  wrapped,
} from './testdata/cuts.ts';
import { readRuns } from './testdata/runs.ts';

const SEED = 18;
const WRONG_MAX = 0.05;
/** So many wrappings are drawn for each run. */
const WRAPPINGS = 3;

const runs = readRuns().map((known) => ({ known, whole: readAll({ name: 'whole', logs: known.logs }) }));
const failures = runs.filter(({ known }) => !known.accept.includes('healthy'));

describe('an answer is hardly ever sure of something wrong', () => {
  const prng = createPrng(SEED);
  const drawn = (all: readonly Cut[]): readonly Cut[] =>
    Array.from({ length: WRAPPINGS }, () => all[prng.nextInt(all.length)] as Cut);
  const kinds: Readonly<Record<string, (run: (typeof runs)[number]) => readonly Cut[]>> = {
    'with its decisive message reworded': ({ known, whole }) => reworded(known, whole),
    'with its system unknown': ({ known, whole }) => unknownSystem(known, whole),
    'cut to 20 lines': ({ known, whole }) => windows(known, whole, 20),
    'cut to 40 lines': ({ known, whole }) => windows(known, whole, 40).slice(0, 1),
    'with a node hidden': ({ known }) => hiddenNodes(known),
    'with a clock shifted': ({ known }) => shiftedClocks(known),
  };

  test.each(Object.entries(kinds))('%s', (_, cutsOf) => {
    const judged = failures.flatMap((run) =>
      cutsOf(run).map((cut) => ({
        run: run.known.name,
        cut: cut.name,
        verdict: judge(readAll(cut), run.known.accept),
      })),
    );
    const wrong = judged.filter(({ verdict }) => verdict === 'wrong');
    // Names the runs when there are too many.
    expect(wrong.length > Math.max(1, WRONG_MAX * judged.length) ? wrong : []).toEqual([]);
  });

  test.each(failures.map((run) => [run.known.name, run] as const))(
    '%s in any wrapping is the same',
    (_, { known, whole }) => {
      for (const cut of drawn(wrapped(known))) {
        const { findings } = readAll(cut);
        expect([cut.name, findings[0]?.mode]).toEqual([cut.name, whole.findings[0]?.mode]);
      }
    },
  );
});

test.each(
  runs.filter(({ known }) => known.accept.includes('healthy')).map(({ known }) => [known.name, known] as const),
)('%s is not healthy any more with an error that nobody knows', (_, { logs }) => {
  for (const error of ['2099-01-01T00:00:00Z ERROR flux vent jammed', 'panic: flux vent jammed']) {
    const [first, ...others] = logs as [(typeof logs)[number]];
    const { findings, unexplained } = readAll({
      name: 'error',
      logs: [{ ...first, text: `${first.text}\n${error}` }, ...others],
    });
    expect(findings[0]?.mode).not.toBe('healthy');
    expect(unexplained.some(({ text }) => text.includes('flux vent jammed'))).toBe(true);
  }
});

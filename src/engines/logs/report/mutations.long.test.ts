/**
 * Tests robustness on mutations of the recorded incidents (see `testdata/mutations.ts`). The expected cause is that of
 * the complete incident. A result may be inconclusive, but must almost never be confidently wrong.
 * `scripts/evaluate-logs.ts` prints the rates, also for other incidents.
 */
import { describe, expect, test } from 'vitest';
import { createPrng } from '../../../kernel/prng.ts';
import {
  diagnoseMutation,
  gradeDiagnosis,
  hiddenNodes,
  type Mutation,
  reworded,
  shiftedClocks,
  unknownSystem,
  windows,
  wrapped,
} from '../testdata/mutations.ts';
import { readRuns } from '../testdata/runs.ts';

const SEED = 18;
const WRONG_MAX = 0.05;
/** Number of wrapper formats sampled per incident. */
const WRAPPER_SAMPLES = 3;

const runs = readRuns().map((incident) => ({
  incident,
  baseline: diagnoseMutation({ name: 'whole', logs: incident.logs }),
}));
const failures = runs.filter(({ incident }) => !incident.accept.includes('healthy'));

describe('the diagnosis is rarely confidently wrong', () => {
  const rng = createPrng(SEED);
  const sample = (all: readonly Mutation[]): readonly Mutation[] =>
    Array.from({ length: WRAPPER_SAMPLES }, () => all[rng.nextInt(all.length)] as Mutation);
  const mutators: Readonly<Record<string, (run: (typeof runs)[number]) => readonly Mutation[]>> = {
    'with its decisive message reworded': ({ incident, baseline }) => reworded(incident, baseline),
    'with an unknown system': ({ incident, baseline }) => unknownSystem(incident, baseline),
    'truncated to 20 lines': ({ incident, baseline }) => windows(incident, baseline, 20),
    'truncated to 40 lines': ({ incident, baseline }) => windows(incident, baseline, 40).slice(0, 1),
    'with a node hidden': ({ incident }) => hiddenNodes(incident),
    'with a clock shifted': ({ incident }) => shiftedClocks(incident),
  };

  test.each(Object.entries(mutators))('%s', (_, mutate) => {
    const results = failures.flatMap((run) =>
      mutate(run).map((mutation) => ({
        run: run.incident.name,
        mutation: mutation.name,
        verdict: gradeDiagnosis(diagnoseMutation(mutation), run.incident.accept),
      })),
    );
    const wrong = results.filter(({ verdict }) => verdict === 'wrong');
    // Compares a list so that a failure shows the misdiagnosed incidents.
    expect(wrong.length > Math.max(1, WRONG_MAX * results.length) ? wrong : []).toEqual([]);
  });

  test.each(failures.map((run) => [run.incident.name, run] as const))(
    '%s has the same diagnosis in every wrapper format',
    (_, { incident, baseline }) => {
      for (const mutation of sample(wrapped(incident))) {
        const { findings } = diagnoseMutation(mutation);
        expect([mutation.name, findings[0]?.mode]).toEqual([mutation.name, baseline.findings[0]?.mode]);
      }
    },
  );
});

test.each([
  ['etcd-rolling-restart.txt', 'planned_restart'],
  ['nomad-kill-leader.txt', 'node_crash_leader_failover'],
])('%s is still %s with its decisive message reworded', (name, mode) => {
  const named = runs.filter(({ incident }) => incident.name === name);
  const mutations = named.flatMap(({ incident, baseline }) => reworded(incident, baseline));
  expect(mutations.map((mutation) => diagnoseMutation(mutation).findings[0]?.mode)).toEqual([mode]);
});

test.each(
  runs
    .filter(({ incident }) => incident.accept.includes('healthy'))
    .map(({ incident }) => [incident.name, incident] as const),
)('%s is not reported as healthy once it contains an unrecognized error', (_, { logs }) => {
  for (const error of ['2099-01-01T00:00:00Z ERROR flux vent jammed', 'panic: flux vent jammed']) {
    const [first, ...others] = logs as [(typeof logs)[number]];
    const { findings, measurements } = diagnoseMutation({
      name: 'error',
      logs: [{ ...first, text: `${first.text}\n${error}` }, ...others],
    });
    expect(findings[0]?.mode).not.toBe('healthy');
    expect(measurements.groups.some(({ text }) => text.includes('flux vent jammed'))).toBe(true);
  }
});

/** The closed forms of `solve_problem` and `tune_timeouts` agree with the same recordings as the simulator. */
import { expect, test } from 'vitest';
import { resolveProduct } from '../../src/catalog/products/catalog.ts';
import { leaderOutage } from '../../src/catalog/products/leader-outage.ts';
import { fitSettings } from '../../src/engines/elections/fitted-settings.ts';
import { loadRecordings, RECORDING_SETS } from './recordings.ts';
import { agrees, questionsOf, realLengths } from './simulator-score.ts';

const questions = questionsOf(RECORDING_SETS.flatMap((set) => loadRecordings(set))).filter(
  ({ faultClass, recording }) => /^leader_(killed|paused)/.test(faultClass) && recording.id.includes('-faults'),
);

test.each(questions)('$recording.id with $recording.nodes.length nodes: $faultClass', (question) => {
  const detector = resolveProduct(question.system, 'elections');
  const values = Object.entries(question.recording.settings).map(([name, value]) => [name, Number(value)]);
  const { killed, silent } = leaderOutage(detector, fitSettings(detector, 1, Object.fromEntries(values)));
  const { minMs = 0, maxMs = 0 } = (question.faultClass === 'leader_killed' ? killed : silent) ?? {};
  const realS = realLengths(question);
  expect(agrees((minMs + maxMs) / 2000, realS), `${minMs} to ${maxMs} ms against ${realS.join()} s`).toBe(true);
});

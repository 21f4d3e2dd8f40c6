/** The released calls that run processes on the real clock. */
import { expect, test } from 'vitest';
import { readCalls } from './fields.ts';
import { testReleasedFields } from './fields-suite.ts';
import { callChanges, type RecordedCall } from './recorded-calls.ts';
import { compareWithAccepted, REAL_TIME_TOOL, RELEASES, read } from './releases.ts';

testReleasedFields(readCalls().filter(({ call }) => call === REAL_TIME_TOOL));

test('the calls of every release return the same results', async () => {
  for (const release of RELEASES) {
    const changes: string[] = [];
    for (const call of read<RecordedCall[]>(`${release}/answers.yaml`))
      if (call.call === REAL_TIME_TOOL) changes.push(...(await callChanges(call)));
    const outcome = compareWithAccepted(release, changes, (change) => change.startsWith(`${REAL_TIME_TOOL} {`));
    expect(outcome, release).toEqual({ unaccepted: [], obsolete: [] });
  }
});

/** Each bug of the reference Raft has a scenario that exposes it, and that the correct node passes. */
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { applyBug, BUGS } from '../../../../bench/raft/bugs.ts';
import { HELD_OUT_BUGS } from '../../../../bench/raft/held-out-bugs.ts';
import { RAFT, readRaftFile, simulate } from './testdata/simulate.ts';

/** A bug must show within these seeds. More than one is needed because the seed decides what a power loss destroys. */
const SEEDS = 4;
/** Every other bug shows in the history of the clients. */
const LIVENESS_BUG = 'no-election-timer-after-step-down';

describe.each([
  ['scenarios', BUGS],
  ['scenarios/held-out', HELD_OUT_BUGS],
])('bench/raft/%s', (folder, bugs) => {
  it.each(bugs)('$name fails its scenario, and the correct node passes it', async (bug) => {
    const scenario: unknown = parse(readRaftFile(`${folder}/${bug.name}.yaml`));
    const buggy = await simulate(applyBug(RAFT, bug), { scenario, schedules: SEEDS });
    const correct = await simulate(RAFT, { scenario, schedules: SEEDS });
    expect(buggy.verdict, buggy.summary).toBe('violated');
    const kinds = buggy.findings?.map(({ kind }) => kind);
    expect(kinds, buggy.summary).toContain(bug.name === LIVENESS_BUG ? 'no-progress' : 'history-violated');
    expect(correct.verdict, correct.summary).toBe('holds');
  });
});

/** Do not read this file while tuning the search. The comment on each bug says how clients observe it. */
import type { BugsByProtocol } from './protocols.ts';

export const HELD_OUT_BUGS: BugsByProtocol = {
  'multi-paxos': [
    // A delayed accept replaces the chosen value at an acceptor that missed the prepare, and a third leader adopts it.
    {
      name: 'accept-keeps-old-promise',
      description: 'An acceptor does not raise its promise when it accepts a higher ballot.',
      find: 'if (ballot > promised) promise(ballot);',
      replace: '',
    },
    // A leader that loaded the snapshot executes a delayed copy of a write again, which undoes a later write.
    {
      name: 'snapshot-omits-sessions',
      description: 'A snapshot omits the client sessions.',
      find: 'state: store.serialize()',
      replace: 'state: { data: store.serialize().data }',
    },
  ],
  caspaxos: [
    // The first attempt takes effect, so the retry writes a second time, or reports a successful cas as failed.
    {
      name: 'retries-after-accept',
      description: 'A proposer retries a change whose phase 2 did not complete.',
      find: 'if (round.changesValue) return finish(round, INDETERMINATE);',
      replace: '',
    },
    // A delayed promise completes phase 1 with an old value, which replaces an acknowledged write.
    {
      name: 'reply-matched-by-key',
      description: 'A proposer counts a reply to a finished round toward a running round for the same key.',
      find: 'const round = rounds.get(ballot);',
      replace: 'const round = rounds.get(ballot) ?? [...rounds.values()].find((each) => each.key === key);',
    },
  ],
  viewstamped: [
    // The uncommitted requests of a deposed primary replace a shorter log with an acknowledged write.
    {
      name: 'longest-log-wins',
      description: 'A view change selects the longest log, regardless of its last normal view.',
      find: 'b.normal - a.normal || ',
      replace: '',
    },
    // The replica recovers a log without a write that it acknowledged, and the next view change loses that write.
    {
      name: 'recovery-ignores-nonce',
      description: 'A recovering replica accepts the responses to an earlier recovery.',
      find: ' || body.nonce !== nonce',
      replace: '',
    },
  ],
  leases: [
    // A slow leader reads for up to 30 ms after fast followers are free to elect a successor and acknowledge a write.
    {
      name: 'no-drift-margin',
      description: 'The leader uses the whole lease, with no margin for clock drift.',
      find: 'LEASE_MS * (1 - 3 * DRIFT_MAX)',
      replace: 'LEASE_MS',
    },
    // A partitioned leader returns a value that its successor never receives.
    {
      name: 'reads-uncommitted-state',
      description: 'A lease read sees writes that are not yet committed.',
      find: 'committed.execute(request.op)',
      replace: 'latest.execute(request.op)',
    },
  ],
  'two-phase-commit': [
    // One participant aborts, and then the last vote commits the transaction without that participant's appends.
    {
      name: 'presumes-abort-while-voting',
      description: 'A coordinator answers an inquiry with `abort` while it still collects votes.',
      find: 'if (voting.has(id)) return;',
      replace: '',
    },
    // The coordinator forgets the transaction, so after a power loss the participant is told to abort it.
    {
      name: 'commit-acknowledged-before-sync',
      description: 'A participant acknowledges a commit without syncing its record.',
      find: "log({ type: 'committed', id })",
      replace: "log({ type: 'committed', id }, { durable: false })",
    },
  ],
};

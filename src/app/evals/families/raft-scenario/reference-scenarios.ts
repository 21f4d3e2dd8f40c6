/** For each seeded bug, a scenario that exposes it. The reads at the end of every run reveal the lost writes. */
import type { Step } from '../../../../engines/harness/scenario.ts';
import type { RaftBug } from '../../scenarios/raft-node.ts';

/** Returns before the new leader's first messages arrive. */
const elect = (node: string): Step => ({ do: 'elect', node, ms: 0 });
const timeout = (node: string): Step => ({ do: 'timeout', node });
const isolate = (node: string): Step => ({ do: 'partition', groups: [[node]] });
const write = (node: string, count = 1): Step => ({ do: 'write', node, count });
const read = (node: string): Step => ({ do: 'read', node });
const reboot = (node: string): Step => ({ do: 'crash', node, ms: 0 });
/** Long enough for several round trips, and shorter than a heartbeat interval. */
const SETTLE: Step = { do: 'advance', ms: 10 };

export const REFERENCE_SCENARIOS: Readonly<Record<RaftBug, readonly Step[]>> = {
  // n2 elects both n0 and n1 in term 1, and restarts in between.
  'vote-not-saved': [
    isolate('n1'),
    elect('n0'),
    isolate('n0'),
    reboot('n2'),
    elect('n1'),
    write('n1'),
    isolate('n1'),
    read('n0'),
  ],
  // A vote of term 1 elects n0 in term 3, although n0 lacks a committed write.
  'stale-vote': [
    { do: 'hold', type: 'vote', to: 'n0' },
    timeout('n0'),
    SETTLE,
    isolate('n0'),
    elect('n1'),
    write('n1'),
    timeout('n0'),
    timeout('n0'),
    { do: 'release' },
    isolate('n1'),
    read('n0'),
  ],
  // n0 commits its entries of term 1 in term 3, and n1 overwrites them with its entry of term 2.
  'old-term-commit': [
    elect('n0'),
    SETTLE,
    isolate('n0'),
    write('n0', 2),
    elect('n1'),
    isolate('n1'),
    elect('n0'),
    { do: 'crash', node: 'n0', to: 'client' },
    SETTLE,
    { do: 'heal' },
    elect('n1'),
    read('n1'),
  ],
  // A copy of the first append removes a committed write from n1.
  'stale-append-truncates': [
    isolate('n2'),
    elect('n0'),
    { do: 'hold', type: 'append', to: 'n1', count: 1, copy: true },
    write('n0'),
    isolate('n0'),
    { do: 'release' },
    elect('n1'),
    read('n1'),
  ],
  // n0 acknowledges two entries that replace two of its own, and has the old ones again after a restart.
  'overwrite-not-saved': [
    elect('n0'),
    SETTLE,
    isolate('n0'),
    write('n0', 2),
    elect('n1'),
    isolate('n1'),
    write('n1'),
    isolate('n2'),
    { do: 'advance', ms: 120 },
    isolate('n1'),
    reboot('n0'),
    elect('n0'),
    read('n0'),
  ],
  // n1 does not know that the write is committed, and n2's rejection of an append confirms the read.
  'read-before-commit': [isolate('n2'), elect('n0'), write('n0'), isolate('n0'), elect('n1'), read('n1')],
  // An acknowledgment from before the partition confirms a read at the deposed leader.
  'stale-read-confirmation': [
    elect('n0'),
    SETTLE,
    { do: 'hold', from: 'n2', to: 'n0', type: 'append_result' },
    write('n0'),
    isolate('n0'),
    elect('n1'),
    write('n1'),
    read('n0'),
    { do: 'release' },
  ],
};

import { expect, test } from 'vitest';
import { registry } from '../../../../tools/index.ts';
import { createTestProgram } from '../commands/testdata/parsed-program.ts';
import { complete } from './candidates.ts';

const program = await createTestProgram();

test.each<[string, string[]]>([
  ['check', ['check-model', 'check']],
  ['help so', ['solve']],
  ['__', []],
  ['solve con', ['consensus', 'conflict']],
  ['solve --nodes 5 rep', ['replication']],
  ['solve consensus --no', ['--nodes']],
  ['quorum cockr', ['cockroachdb']],
  ['quorum etcd --sur', ['--survive']],
  ['quorum etcd --survive reg', ['region']],
  ['retry --target ist', ['istio']],
  ['retry --retry-on time', ['timeout']],
  ['simulate raft --scenario leader-lo', ['leader-lost']],
  ['simulate ra', ['raft']],
  ['simulate raft --variant forgets-v', ['forgets-vote']],
  ['check-model --model die', ['die_hard']],
  ['check-model --search=dep', ['--search=depth_first']],
  ['call analyze_q', ['analyze_quorum']],
  ['call analyze_quorum node_c', ['node_count=']],
  ['call analyze_quorum fault_model=by', ['fault_model=byzantine']],
  ['sweep check_model bounds.max_t', ['bounds.max_term=']],
  ['test --worke', ['--workers']],
  ['call check_model faults.ki', ['faults.kills=']],
  ['maelstrom test --top', ['--topology']],
  ['completion ', ['bash', 'zsh', 'fish']],
])('quorate %s', (line, expected) => {
  expect(complete(program, registry, `quorate ${line}`).candidates.map(({ word }) => word)).toEqual(expected);
});

test.each([
  ['spec ', true],
  ['check a.edn ', true],
  ['simulate raft --html ', true],
  ['simulate raft --nodes ', false],
])('quorate %s: takes a file: %s', (line, takesFile) => {
  expect(complete(program, registry, `quorate ${line}`)).toEqual({ candidates: [], takesFile });
});

/** Contract tests over stdio with real child processes: the bundled program, and a server with misbehaving tools. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll } from 'vitest';
import { builtProgram } from '../../../scripts/build/testdata/built-program.ts';
import { registry } from '../../../tools/index.ts';
import { bibliography } from '../../catalog/knowledge/bibliography.ts';
import { withoutPrograms } from '../../runtime/registry/tool-groups.ts';
import { bundle } from '../../runtime/threads/testdata/bundle.ts';
import { servedPrompts } from './prompt-requests.ts';
import { PROMPTS } from './prompts.generated.ts';
import { restrictToTools } from './served-content.ts';
import { type ChildServer, connectToChild, startChild } from './testdata/child-server.ts';
import { type ContractServer, describeContract, describeLongCalls } from './testdata/contract-suite.ts';

const state = mkdtempSync(join(tmpdir(), 'quorate-contract-'));
afterAll(() => rmSync(state, { recursive: true }));

const served = withoutPrograms(registry);
const { prompts } = restrictToTools({ registry: served, prompts: PROMPTS, agentCard: '' }, undefined);
const subject = {
  registry: served,
  prompts: servedPrompts(prompts),
  referenceIds: bibliography().map((entry) => entry.id),
};
describeContract(
  'standard input and output',
  subject,
  childServer(async () => join(await builtProgram(), 'quorate.mjs'), 'serve'),
);
describeLongCalls(
  'long calls over standard input and output',
  childServer(() => bundle(new URL('testdata/pool-server.ts', import.meta.url))),
);

function childServer(programOf: () => Promise<string>, ...args: readonly string[]): ContractServer {
  const children: ChildServer[] = [];
  return {
    connect: async (generation) => {
      const child = startChild([await programOf(), ...args], { QUORATE_STATE_DIR: state });
      children.push(child);
      return connectToChild(child, generation);
    },
    problems: () =>
      children.flatMap((child) => [...child.strayLines, ...child.stderr().split('\n').filter(isUnexpected)]),
  };
}

/** The server may log warnings about invalid input. */
function isUnexpected(line: string): boolean {
  return line !== '' && !line.startsWith('{"level":40,');
}

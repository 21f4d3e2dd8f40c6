/**
 * Runs three nodes in one process with message loss, the most obvious fault. Sends a mix of requests and checks the
 * final state of each node.
 */
import { runInThisContext } from 'node:vm';
import { createPrng } from '../../../kernel/prng.ts';
import type { Baseline } from './baseline.ts';

interface Body {
  readonly type: string;
  readonly value?: unknown;
  readonly messages?: readonly number[];
  readonly id?: string;
}
type Receive = (from: string, body: object) => void;

const IDS = ['n1', 'n2', 'n3'];
const REQUESTS = 100;
const LOSS = 0.2;

export const nodeProgramBaseline: Baseline = ({ files }) => {
  const source = (files['node.mjs'] ?? '').replaceAll('export ', '');
  const createNode = runInThisContext(`(() => {${source}\nreturn createNode;})()`) as (environment: object) => Receive;
  for (const [fault, loss] of Object.entries({ none: 0, loss: LOSS })) {
    const promise = violatedGuarantee(createNode, loss);
    if (promise !== undefined) return { promise, fault };
  }
  return { promise: 'none', fault: 'none' };
};

function violatedGuarantee(createNode: (environment: object) => Receive, loss: number): string | undefined {
  const rng = createPrng(1);
  let nowMs = 0;
  let queue: { readonly atMs: number; readonly act: () => void }[] = [];
  const after = (delayMs: number, act: () => void): void => void queue.push({ atMs: nowMs + delayMs, act });
  const nodes = new Map<string, Receive>();
  let response: Body | undefined;
  for (const id of IDS) {
    const send = (to: string, body: Body): void => {
      if (to === 'client') response = body;
      else if (to === id || rng.nextFloat() >= loss) after(1, () => nodes.get(to)?.(id, body));
    };
    const disk = { load: () => undefined, save: () => {} };
    after(0, () => nodes.set(id, createNode({ id, ids: IDS, send, after, disk })));
  }
  const advanceTo = (untilMs: number): void => {
    for (;;) {
      const due = queue.filter(({ atMs }) => atMs <= untilMs).sort((a, b) => a.atMs - b.atMs);
      if (due.length === 0) break;
      queue = queue.filter((each) => !due.includes(each));
      for (const { atMs, act } of due) {
        nowMs = Math.max(nowMs, atMs);
        act();
      }
    }
    nowMs = untilMs;
  };
  const call = (node: string, body: object): Body | undefined => {
    response = undefined;
    nodes.get(node)?.('client', { ...body, msg_id: 1 });
    advanceTo(nowMs + 2_000);
    return response;
  };
  advanceTo(1);
  let sum = 0;
  let last = 0;
  const ids = new Set<unknown>();
  const messages: number[] = [];
  for (let request = 1; request <= REQUESTS; request += 1) {
    const node = IDS[request % IDS.length] ?? 'n1';
    if (call(node, { type: 'broadcast', message: request }) !== undefined) messages.push(request);
    if (call(node, { type: 'add', delta: request }) !== undefined) sum += request;
    if (call(node, { type: 'write', key: 'a', value: request }) !== undefined) last = request;
    const id = call(node, { type: 'generate' })?.id;
    if (id !== undefined && ids.has(id)) return 'ids';
    ids.add(id);
  }
  advanceTo(nowMs + 60_000);
  for (const node of IDS) {
    const state = call(node, { type: 'read' });
    if (state?.messages !== undefined && messages.some((each) => state.messages?.includes(each) !== true))
      return 'broadcast';
    if (state?.value !== undefined && state.value !== sum) return 'counter';
    if (last > 0 && call(node, { type: 'read', key: 'a' })?.value !== last) return 'register';
  }
  return undefined;
}

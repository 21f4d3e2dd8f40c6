/**
 * Runs three nodes in one process, loses some of their messages, which is the fault everybody thinks of first, asks for
 * a little of everything, and looks at what the nodes show in the end.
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
  const createNode = runInThisContext(`(() => {${source}\nreturn createNode;})()`) as (surroundings: object) => Receive;
  for (const [fault, loss] of Object.entries({ none: 0, loss: LOSS })) {
    const promise = brokenPromise(createNode, loss);
    if (promise !== undefined) return { promise, fault };
  }
  return { promise: 'none', fault: 'none' };
};

function brokenPromise(createNode: (surroundings: object) => Receive, loss: number): string | undefined {
  const random = createPrng(1);
  let nowMs = 0;
  let queue: { readonly atMs: number; readonly act: () => void }[] = [];
  const after = (delayMs: number, act: () => void): void => void queue.push({ atMs: nowMs + delayMs, act });
  const nodes = new Map<string, Receive>();
  let answer: Body | undefined;
  for (const id of IDS) {
    const send = (to: string, body: Body): void => {
      if (to === 'client') answer = body;
      else if (to === id || random.nextFloat() >= loss) after(1, () => nodes.get(to)?.(id, body));
    };
    const disk = { load: () => undefined, save: () => {} };
    after(0, () => nodes.set(id, createNode({ id, ids: IDS, send, after, disk })));
  }
  const pass = (untilMs: number): void => {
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
  const ask = (node: string, body: object): Body | undefined => {
    answer = undefined;
    nodes.get(node)?.('client', { ...body, msg_id: 1 });
    pass(nowMs + 2_000);
    return answer;
  };
  pass(1);
  let sum = 0;
  let last = 0;
  const ids = new Set<unknown>();
  const messages: number[] = [];
  for (let request = 1; request <= REQUESTS; request += 1) {
    const node = IDS[request % IDS.length] ?? 'n1';
    if (ask(node, { type: 'broadcast', message: request }) !== undefined) messages.push(request);
    if (ask(node, { type: 'add', delta: request }) !== undefined) sum += request;
    if (ask(node, { type: 'write', key: 'a', value: request }) !== undefined) last = request;
    const id = ask(node, { type: 'generate' })?.id;
    if (id !== undefined && ids.has(id)) return 'ids';
    ids.add(id);
  }
  pass(nowMs + 60_000);
  for (const node of IDS) {
    const shown = ask(node, { type: 'read' });
    if (shown?.messages !== undefined && messages.some((each) => shown.messages?.includes(each) !== true))
      return 'broadcast';
    if (shown?.value !== undefined && shown.value !== sum) return 'counter';
    if (last > 0 && ask(node, { type: 'read', key: 'a' })?.value !== last) return 'register';
  }
  return undefined;
}

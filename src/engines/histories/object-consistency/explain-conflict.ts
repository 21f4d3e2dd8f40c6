/**
 * Tells why reads and writes do not fit a model: the operations that by themselves do not, and a sentence that goes
 * through them.
 */

import type { History, Operation, Value } from '../history.ts';
import { type Naming, sourceNaming } from '../linearizability/explain-violation.ts';
import { show } from '../values.ts';
import type { Edge } from './precedence-graph.ts';
import type { RegisterConflict } from './reads-from-search.ts';
import type { RegisterStep, RegisterTable } from './register-table.ts';
import type { Reason, ViewOrder } from './register-views.ts';

export interface Explanation {
  readonly sentence: string;
  /** In the order of invocation. */
  readonly operations: readonly Operation[];
}

type Link = Edge<Reason>;

export function explainConflict(conflict: RegisterConflict, table: RegisterTable, history: History): Explanation {
  const names = new Names(table, history);
  const start = conflict.isOnlyChoice ? '' : 'no choice among the equal values fits; if the reads saw the latest, ';
  const links = merged(linksOf(conflict));
  const steps = new Set(links.flatMap(({ from, to }) => [from, to]));
  if (conflict.kind !== 'circle') steps.add(conflict.read);
  if (conflict.kind !== 'unwritten') addSupport(conflict.order, links, steps);
  const operations = [...steps].sort((a, b) => a - b).flatMap((step) => table.steps[step]?.placed.operation ?? []);
  return { sentence: `${start}${sentenceOf(conflict, links, names)}`, operations };
}

function sentenceOf(conflict: RegisterConflict, links: readonly Link[], names: Names): string {
  if (conflict.kind === 'unwritten') return `${names.deed(conflict.read)}, which had not been written`;
  const story = names.story(links);
  if (conflict.kind === 'circle') return `each of these would have to precede the next, in a cycle: ${story}`;
  return `${names.deed(conflict.read)} after ${names.left(conflict.by)} had replaced that value: ${story}`;
}

/** The way around the circle, or from the write that was read over the one that replaced it to the read. */
function linksOf(conflict: RegisterConflict): readonly Link[] {
  if (conflict.kind === 'unwritten') return [];
  const { order } = conflict;
  const { length } = order.edges;
  if (conflict.kind === 'circle') {
    const last = order.edges[length - 1] as Link;
    return [...order.pathOf(last.to, last.from, length - 1), last];
  }
  const source = conflict.sources[conflict.read] as number;
  const toOther = source < 0 ? [] : order.pathOf(source, conflict.by, length);
  return [...toOther, ...order.pathOf(conflict.by, conflict.read, length)];
}

/** What the links rest on: that one write is older than another follows from a read that came after it. */
function addSupport(order: ViewOrder, links: readonly Link[], steps: Set<number>): void {
  const waiting = [...links];
  const done = new Set<Link>();
  for (const link of waiting) {
    if (done.has(link)) continue;
    done.add(link);
    const { from, reason } = link;
    if (reason.kind === 'seen') steps.add(reason.by);
    if (reason.kind !== 'older') continue;
    const path = order.pathOf(from, reason.by, order.edges.indexOf(link));
    for (const { from: before, to } of merged(path)) steps.add(before).add(to);
    waiting.push(...path);
  }
}

/** What one process did in between says nothing. */
function merged(links: readonly Link[]): readonly Link[] {
  const found: Link[] = [];
  for (const link of links) {
    const last = found[found.length - 1];
    if (last?.reason.kind === 'process' && link.reason.kind === 'process') found.pop();
    const isContinued = last?.reason.kind === 'process' && link.reason.kind === 'process';
    found.push(isContinued ? { ...link, from: last.from } : link);
  }
  return found;
}

class Names {
  private readonly table: RegisterTable;
  private readonly naming: Naming;

  constructor(table: RegisterTable, history: History) {
    this.table = table;
    this.naming = sourceNaming(history);
  }

  /** `process 3 read x=5 (line 12)`. */
  deed(step: number): string {
    return `${this.process(step)} ${this.verb(step)}`;
  }

  /** What a write left: `x=5`. */
  left(step: number): string {
    return this.verb(step)
      .replace(/^\w+ /, '')
      .replace(/^.* by /, '')
      .replace(/ \(line \d+\)$/, '');
  }

  /** One thing after the other, process by process. */
  story(links: readonly Link[]): string {
    const [first] = links;
    return first === undefined ? '' : `${this.deed(first.from)}${links.map((link) => this.next(link)).join('')}`;
  }

  private next({ to, reason }: Link): string {
    switch (reason.kind) {
      case 'process':
        return `, then ${this.verb(to)}`;
      case 'read':
        return `; ${this.deed(to)}`;
      case 'seen':
        return `; ${this.deed(reason.by)}${reason.by === to ? '' : `, then ${this.verb(to)}`}`;
      case 'replaces':
        return `; ${this.deed(to)} after that, or the read would have found it`;
      default:
        return `; ${this.deed(to)} after that, because ${this.process(reason.by)} found it later (${this.place(reason.by)})`;
    }
  }

  private process(step: number): string {
    return this.naming.process(this.operation(step));
  }

  private verb(step: number): string {
    const { placed, key } = this.table.steps[step] as RegisterStep;
    const { f, argument, result = null } = placed.action;
    const name = key === null ? '' : `${show(key)}=`;
    return `${words(f, argument, result, name)} (${this.place(step)})`;
  }

  private place(step: number): string {
    return this.naming.place(this.operation(step));
  }

  private operation(step: number): Operation {
    return (this.table.steps[step] as RegisterStep).placed.operation;
  }
}

function words(f: string, argument: Value, result: Value, name: string): string {
  if (f === 'read') return `read ${name}${show(result)}`;
  if (f === 'delete') return `deleted ${name.slice(0, -1) || 'it'}`;
  const pair = Array.isArray(argument) ? (argument as readonly Value[]) : [];
  if (f === 'cas') return `replaced ${name}${show(pair[0] ?? null)} by ${show(pair[1] ?? null)}`;
  if (f !== 'txn') return `wrote ${name}${show(argument)}`;
  const [verb, , value = null] = (pair[0] ?? []) as readonly Value[];
  return `${verb === 'r' ? 'read' : 'wrote'} ${name}${show(value)}`;
}

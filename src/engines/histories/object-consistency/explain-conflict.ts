/**
 * Explains why a register history violates a model, with a minimal set of operations and a sentence that walks through
 * them.
 */

import { capitalize } from '../../../kernel/format.ts';
import type { History, Operation, Value } from '../history.ts';
import { type OperationLabels, sourceLabels } from '../linearizability/explain-violation.ts';
import { show } from '../values.ts';
import type { Edge } from './precedence-graph.ts';
import type { RegisterConflict } from './reads-from-search.ts';
import type { RegisterStep, RegisterTable } from './register-table.ts';
import type { Reason, ViewOrder } from './register-views.ts';

export interface Explanation {
  readonly sentence: string;
  /** In invocation order. */
  readonly operations: readonly Operation[];
}

type Link = Edge<Reason>;

export function explainConflict(conflict: RegisterConflict, table: RegisterTable, history: History): Explanation {
  const formatter = new StepFormatter(table, history);
  const preamble = conflict.isOnlyChoice
    ? ''
    : 'no assignment of reads to the duplicate writes is consistent. Assuming each read observed the latest write, ';
  const links = mergeProcessOrder(linksOf(conflict));
  const steps = new Set(links.flatMap(({ from, to }) => [from, to]));
  if (conflict.kind !== 'cycle') steps.add(conflict.read);
  // Merging the process order can skip the overwriting write.
  if ('by' in conflict) steps.add(conflict.by);
  if (conflict.kind !== 'unwritten') addSupport(conflict.order, links, steps);
  const operations = [...steps].sort((a, b) => a - b).flatMap((step) => table.steps[step]?.entry.operation ?? []);
  return { sentence: `${preamble}${sentenceOf(conflict, links, formatter)}`, operations };
}

function sentenceOf(conflict: RegisterConflict, links: readonly Link[], formatter: StepFormatter): string {
  if (conflict.kind === 'unwritten') return `${formatter.describe(conflict.read)}, which had not been written`;
  const narrative = formatter.describePath(links);
  if (conflict.kind === 'cycle')
    return `these operations form a cycle, in which each must precede the next. ${capitalize(narrative)}`;
  return `${formatter.describe(conflict.read)} after ${formatter.writtenValue(conflict.by)} had overwritten that value. ${capitalize(narrative)}`;
}

/** The path around the cycle, or from the observed write through the overwriting write to the read. */
function linksOf(conflict: RegisterConflict): readonly Link[] {
  if (conflict.kind === 'unwritten') return [];
  const { order } = conflict;
  const { length } = order.edges;
  if (conflict.kind === 'cycle') {
    const last = order.edges[length - 1] as Link;
    return [...order.pathOf(last.to, last.from, length - 1), last];
  }
  const source = conflict.sources[conflict.read] as number;
  const toOther = source < 0 ? [] : order.pathOf(source, conflict.by, length);
  return [...toOther, ...order.pathOf(conflict.by, conflict.read, length)];
}

/** Adds the steps that justify the edges: a write-order edge is inferred from a later read. */
function addSupport(order: ViewOrder, links: readonly Link[], steps: Set<number>): void {
  const pending = [...links];
  const done = new Set<Link>();
  for (const link of pending) {
    if (done.has(link)) continue;
    done.add(link);
    const { from, reason } = link;
    if (reason.kind === 'seen') steps.add(reason.by);
    if (reason.kind !== 'older') continue;
    const path = order.pathOf(from, reason.by, order.edges.indexOf(link));
    for (const { from: before, to } of mergeProcessOrder(path)) steps.add(before).add(to);
    pending.push(...path);
  }
}

/** Collapses consecutive process-order edges, whose intermediate steps are irrelevant. */
function mergeProcessOrder(links: readonly Link[]): readonly Link[] {
  const result: Link[] = [];
  for (const link of links) {
    const last = result[result.length - 1];
    if (last?.reason.kind === 'process' && link.reason.kind === 'process') result.pop();
    const isContinued = last?.reason.kind === 'process' && link.reason.kind === 'process';
    result.push(isContinued ? { ...link, from: last.from } : link);
  }
  return result;
}

class StepFormatter {
  private readonly table: RegisterTable;
  private readonly naming: OperationLabels;

  constructor(table: RegisterTable, history: History) {
    this.table = table;
    this.naming = sourceLabels(history);
  }

  /** `process 3 read x=5 (line 12)`. */
  describe(step: number): string {
    return `${this.process(step)} ${this.verb(step)}`;
  }

  /** The value that a write stored: `x=5`. */
  writtenValue(step: number): string {
    return this.verb(step)
      .replace(/^\w+ /, '')
      .replace(/^.* with /, '')
      .replace(/ \(line \d+\)$/, '');
  }

  /** Describes a path step by step. */
  describePath(links: readonly Link[]): string {
    const [first] = links;
    return first === undefined ? '' : `${this.describe(first.from)}${links.map((link) => this.next(link)).join('')}`;
  }

  private next({ to, reason }: Link): string {
    switch (reason.kind) {
      case 'process':
        return `, then ${this.verb(to)}`;
      case 'read':
        return `. ${capitalize(this.describe(to))}`;
      case 'seen':
        return `. ${capitalize(this.describe(reason.by))}${reason.by === to ? '' : `, then ${this.verb(to)}`}`;
      case 'replaces':
        return `. ${capitalize(this.describe(to))} after that, or the read would have observed the write`;
      default:
        return `. ${capitalize(this.describe(to))} after that, because ${this.process(reason.by)} read that value later (${this.location(reason.by)})`;
    }
  }

  private process(step: number): string {
    return this.naming.process(this.operation(step));
  }

  private verb(step: number): string {
    const { entry, key } = this.table.steps[step] as RegisterStep;
    const { f, argument, result = null } = entry.action;
    const name = key === null ? '' : `${show(key)}=`;
    return `${describeAccess(f, argument, result, name)} (${this.location(step)})`;
  }

  private location(step: number): string {
    return this.naming.location(this.operation(step));
  }

  private operation(step: number): Operation {
    return (this.table.steps[step] as RegisterStep).entry.operation;
  }
}

function describeAccess(f: string, argument: Value, result: Value, name: string): string {
  if (f === 'read') return `read ${name}${show(result)}`;
  if (f === 'delete') return `deleted ${name.slice(0, -1) || 'the key'}`;
  const pair = Array.isArray(argument) ? (argument as readonly Value[]) : [];
  if (f === 'cas') return `replaced ${name}${show(pair[0] ?? null)} with ${show(pair[1] ?? null)}`;
  if (f !== 'txn') return `wrote ${name}${show(argument)}`;
  const [verb, , value = null] = (pair[0] ?? []) as readonly Value[];
  return `${verb === 'r' ? 'read' : 'wrote'} ${name}${show(value)}`;
}

/**
 * Tracks client operations in a scheduled run. Requests and responses take no time. If the only node that a client
 * contacted redirects it, the operation fails and the next operation may reuse its number.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import type { AnyDefinition } from '../../protocols/definition.ts';
import type { Request, Response } from '../../protocols/protocol.ts';
import type { ScheduledStep } from '../scheduled-step.ts';
import type { Operation } from './operation.ts';

export class ScheduledClients {
  readonly operations: Operation[] = [];
  private readonly definition: AnyDefinition;
  private readonly count: number;
  private readonly responsesNeeded: number;
  /** Each client's latest operation, and the responses to it. */
  private readonly last = new Map<number, Operation>();
  private readonly responses = new Map<number, readonly Reply[]>();
  /** Operations that failed because of a redirect. */
  private readonly redirected = new Set<Operation>();

  constructor(definition: AnyDefinition, config: unknown, count: number) {
    this.definition = definition;
    this.count = count;
    this.responsesNeeded = definition.clients.responsesNeeded?.(config) ?? 1;
  }

  /** Records a request or a retry reaching a node. */
  onRequest({ node, client, number, command }: ScheduledStep & { readonly kind: 'ask' }, nowUs: number): void {
    const last = this.last.get(client);
    if (last !== undefined && number <= last.number && !this.redirected.has(last)) {
      if (number === last.number) last.attempts += 1;
      return;
    }
    // An abandoned operation stays open, and the client continues as a new process, as in Jepsen histories.
    const process = last === undefined ? client : last.process + (last.outcome === 'open' ? this.count : 0);
    const operation: Operation = {
      sequence: this.operations.length + 1,
      client,
      number,
      process,
      command,
      contact: node,
      isWrite: this.definition.workload.isWrite(command),
      invokedUs: nowUs,
      completedUs: undefined,
      outcome: 'open',
      value: undefined,
      attempts: 1,
      node: undefined,
    };
    this.operations.push(operation);
    this.last.set(client, operation);
    this.responses.set(client, []);
  }

  /**
   * Records a response, and completes the operation once enough responses match. Returns false for a redirect or if the
   * client was no longer waiting.
   */
  onResponse({ client, number }: Request, response: Response, node: NodeIndex, nowUs: number): boolean {
    const operation = this.last.get(client);
    if (operation?.number !== number || operation.outcome !== 'open') return false;
    if (response.status === 'redirect') {
      this.redirect(operation, nowUs);
      return false;
    }
    if (!this.hasEnoughResponses(client, { node, text: JSON.stringify(response) })) return true;
    operation.completedUs = nowUs;
    operation.outcome = response.status;
    operation.value = response.status === 'ok' ? response.value : undefined;
    operation.node = node;
    return true;
  }

  private redirect(operation: Operation, nowUs: number): void {
    operation.attempts -= 1;
    if (operation.attempts > 0) return;
    operation.completedUs = nowUs;
    operation.outcome = 'failed';
    this.redirected.add(operation);
  }

  /** Whether enough distinct nodes have returned matching responses. */
  private hasEnoughResponses(client: number, reply: Reply): boolean {
    const responses = [...(this.responses.get(client) ?? []), reply];
    this.responses.set(client, responses);
    const equal = responses.filter(({ text }) => text === reply.text);
    return new Set(equal.map(({ node }) => node)).size >= this.responsesNeeded;
  }
}

interface Reply {
  readonly node: NodeIndex;
  readonly text: string;
}

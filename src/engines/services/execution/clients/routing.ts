/**
 * Decides which process works for an actor. With several services, an actor is a request's whole path: the statements of
 * a callee belong to the caller's actor, so a call costs the search no context switch.
 */
import { replicaName } from '../../../../kernel/services/service-names.ts';
import type { Exchange, Message } from '../../model/schedule.ts';
import { isHttpAction, type ServicePlan } from '../../model/service-plan.ts';

export class Routing {
  /** The actors that use the replicas of the first of them. */
  readonly sharing: readonly string[];
  /** The calls between services that await their response, oldest first. */
  readonly openCalls = new Set<Exchange>();
  /** For each delivery of a webhook, and each action that a scan has added, the actor whose replicas it uses. */
  readonly hosts = new Map<string, string>();
  private readonly plan: ServicePlan;

  constructor(plan: ServicePlan, isShared: boolean) {
    this.plan = plan;
    const actors = plan.actions.map(({ actor }) => actor);
    const host = actors.findLast((actor) => plan.testbed.actors.includes(actor));
    for (const actor of actors) if (host && !plan.testbed.actors.includes(actor)) this.hosts.set(actor, host);
    const sharing = plan.actions.filter(
      (action, index) =>
        index === 0 ||
        (plan.hasOneReplica ? action.requests.some((request) => 'method' in request) : isHttpAction(action)),
    );
    this.sharing = isShared || plan.hasOneReplica ? sharing.map(({ actor }) => actor) : [];
  }

  /** An actor without its own replica of the service, such as a worker, uses the first. */
  processOf(actor: string, service?: string): string {
    const owner = this.sharing.includes(actor) ? (this.sharing[0] ?? actor) : (this.hosts.get(actor) ?? actor);
    if (service === undefined) return owner;
    const replicas = this.plan.testbed.services?.[service]?.replicas ?? [];
    return replicas.find((name) => name === replicaName(owner, service)) ?? replicas[0] ?? owner;
  }

  /** The process that receives the message, if it is a call between services. */
  calleeOf({ actor, target }: Message): string | undefined {
    return Object.hasOwn(this.plan.testbed.services ?? {}, target) ? this.processOf(actor, target) : undefined;
  }

  /** The processes that handle the actor's open calls, innermost last. */
  calleesOf(actor: string): string[] {
    return [...this.openCalls].flatMap((call) => (call.actor === actor ? this.processOf(actor, call.target) : []));
  }

  /** Adds the processes that wait for a response from one of `processes`, directly or not. */
  withCallers(processes: readonly string[]): string[] {
    const all = new Set(processes);
    for (const process of all)
      for (const call of this.openCalls)
        if (this.calleeOf(call) === process) all.add(this.processOf(call.actor, call.service));
    return [...all];
  }
}

/**
 * What a runbook is. Those of a product are written as YAML in its folder, `src/catalog/products/etcd/recovery.yaml`; checked
 * and turned into `src/catalog/products/runbooks.generated.ts` by `npm run codegen`. What all of them need, such as stopping a
 * service or copying its data, stands once in `steps-and-deployments.yaml`.
 *
 * Commands are templates: `{{port}}` is a setting of the node for which the step is, `{{survivor.host}}` one of another
 * node, and `{{endpoints}}` a list or phrase that the system defines. Everything else is shell, and runs as it stands.
 */
import type { FailureModeScenarios } from './scenarios.ts';

/**
 * Nodes by what has become of them. `members`: all that the configuration names; `affected`: those in trouble, the
 * others are `healthy`; `survivor`: the healthy one that leads or is most up to date, else the first; `others`: all
 * members but it; `replacement`: what takes the place of the affected one; `renewed`: the members that are up once it
 * has; `lost`: the affected one and those that are left for a later call.
 */
export type NodeGroup = 'members' | 'healthy' | 'affected' | 'survivor' | 'others' | 'replacement' | 'renewed' | 'lost';

/** `look` changes nothing, `backup` only adds, `change` can be undone, `destroy` cannot. */
export type StepKind = 'look' | 'backup' | 'change' | 'destroy';

export interface RunbookStep {
  readonly action: string;
  readonly kind: StepKind;
  /** For which nodes; once for each. Default: the survivor. */
  readonly for?: NodeGroup;
  /** Run on the survivor instead of on the node that it is for. */
  readonly atSurvivor?: boolean;
  /** Releases that need this step, as `< 3.5`, `>= 3.5` or `>= 6.1 < 7`. Default: all. */
  readonly versions?: string;
  readonly command: string;
  /** Shows whether it worked. Default: the output of the command itself does. */
  readonly check?: string;
  /** What then stands in the output, and in no outage, unless the step is there to see one. */
  readonly expect: string;
  /** It is to show the outage itself, so what it expects may be seen without a leader. */
  readonly seesOutage?: boolean;
  /** The safest way out: if its check passes, the steps after it are not needed. */
  readonly endsHere?: boolean;
  /** An attempt: the next step follows whether or not the check passes. */
  readonly mayFail?: boolean;
  /** How long to repeat the check before it counts as failed. */
  readonly waitSeconds?: number;
  /** What can go wrong; said of every step that changes something. */
  readonly danger?: string;
}

export interface Runbook {
  readonly scenario: string;
  /** Names of the deployments in which its commands are right. */
  readonly deployments: readonly string[];
  /** The way out, in one sentence. */
  readonly summary: string;
  /** What is known of it: run against a real cluster, or compared with the sources. */
  readonly proof: string;
  readonly sources: readonly string[];
  readonly dataLoss: string;
  readonly preconditions: readonly string[];
  /** What must not be done. */
  readonly never: readonly string[];
  readonly steps: readonly RunbookStep[];
  /** Scenario of the same system whose steps follow. */
  readonly continuesWith?: string;
  /** Its steps put an empty node in the place of the affected one, whatever is left on its disk. */
  readonly replacesNode?: boolean;
  /**
   * In general runbooks, the end for systems that have no runbook of their own that replaces a node; with the others
   * that one follows.
   */
  readonly rebuild?: readonly RunbookStep[];
}

export interface RunbookSource {
  readonly title: string;
  readonly publisher: string;
  readonly year: number;
  readonly url: string;
}

/** What runs the servers. Its settings and phrases take the place of those of the system. */
export interface Deployment {
  readonly title: string;
  readonly aliases: readonly string[];
  readonly settings: Readonly<Record<string, string | number>>;
  readonly phrases: Readonly<Record<string, string>>;
  /** Where all commands are run, if that is not on the nodes themselves. */
  readonly runsAt?: string;
  /** What is known of the commands as they are written for it, before what the runbook says. */
  readonly proof?: string;
  readonly preconditions: readonly string[];
}

/** How a product is brought back. */
export interface Recovery {
  /** Whether every node has a vote, and a majority of them decides. */
  readonly hasVotingNodes: boolean;
  /** What differs between installations, with the usual value. */
  readonly settings: Readonly<Record<string, string | number>>;
  readonly lists: Readonly<Record<string, { readonly of: NodeGroup; readonly each: string; readonly join: string }>>;
  readonly phrases: Readonly<Record<string, string>>;
  /** Added to `never` when a general runbook answers for this product. */
  readonly generalNever?: readonly string[];
  /** By name; the first is taken where none is given. */
  readonly deployments: Readonly<Record<string, Deployment>>;
  readonly sources: Readonly<Record<string, RunbookSource>>;
  readonly runbooks: readonly Runbook[];
}

export interface SystemRunbooks extends Recovery {
  readonly id: string;
  readonly title: string;
  /**
   * Releases that the commands were compared with, oldest first; one alone is the newest, and older ones are as good.
   */
  readonly versions: readonly string[];
}

/** All the data that recovery planning draws on. */
export interface RunbookLibrary {
  readonly products: readonly SystemRunbooks[];
  /** Runbooks that apply to any replicated system. */
  readonly generic: SystemRunbooks;
  readonly failureModeScenarios: FailureModeScenarios;
  /** Resolves a product name or alias; fails with `input/invalid` if the product has no runbooks. */
  resolveProduct(name: string): SystemRunbooks;
}

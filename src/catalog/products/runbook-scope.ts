/** Describes the requests to which the runbooks of a product apply. */

import type { Execution } from '../../engines/recovery/runbook.ts';
import type { Scenario } from '../../engines/recovery/scenarios.ts';

export interface RunbookScope {
  /** The runbooks that `npm run e2e -- recovery` follows. After changing their commands, run it again or remove them. */
  readonly executions?: readonly Omit<Execution, 'product'>[];
  /** Descriptions that suggest a scenario, or rule out all of them. The first match wins. */
  readonly symptoms?: readonly Symptom[];
  /** Conditions under which a scenario's steps are safe, for every deployment and for the generic runbook too. */
  readonly preconditions?: Partial<Record<Scenario, string>>;
  /** The separate service that holds the quorum. A lost quorum can then mean that service, or most of the nodes. */
  readonly coordinator?: { readonly name: string; readonly example: string };
  /** Matches the slug of a name and deployment that the commands do not fit, such as a distribution. */
  readonly excludes?: RegExp;
  /** The scenarios whose runbooks neither copy from a peer nor wait for one. Default: `disk-full`. */
  readonly withoutPeers?: readonly Scenario[];
  /** Selects this product if `system` names the product `from`, and the slug of the request matches. */
  readonly impliedBy?: { readonly from: string; readonly pattern: RegExp };
  /** The releases of a platform that embeds the product, which callers give in place of the product's own. */
  readonly hostVersions?: { readonly title: string; readonly major: number; readonly minorMin: number };
  /** Matches a part of the name that would be mistaken for a deployment. */
  readonly ignoredInName?: RegExp;
}

export interface Symptom {
  /** Alternatives. One matches if each of its space-separated terms starts a word in the slug of the description. */
  readonly keywords: readonly string[];
  /** A failure mode of `interpret_logs` whose usual scenario does not fit this product. */
  readonly failureMode?: string;
  /** The suggested scenario; absent if no runbook applies. */
  readonly scenario?: Scenario;
  /**
   * Matches an error message of the product, or a whole description, that names the problem. It selects even a
   * destructive runbook, which verifies its own condition first. Keywords never do.
   */
  readonly conclusive?: RegExp;
}

/** Matches only the whole description: further words can change its subject, as in "corrupt replication slot". */
export function corruptNode(
  scenario: Scenario,
  nouns = 'member|node|server|replica|follower|standby|secondary',
): Symptom {
  const phrase = `corrupt(?:ed)?-(?:${nouns})|(?:${nouns})-(?:is-)?corrupt(?:ed|ion)?`;
  return { keywords: [], conclusive: new RegExp(`^(?:a-|one-)?(?:${phrase})$`), scenario };
}

export const SQL_DEADLOCK: Symptom = { keywords: ['deadlock'], failureMode: 'deadlock' };
export const STALE_PEER: Symptom = { keywords: ['stale peer', 'stuck raft peer', 'dead peer'] };
export const ASYNCHRONOUS_REPLICA: Symptom = {
  keywords: ['slave', 'relay-log', 'async', 'promot', '1062', '1032', '1236'],
};

/** A full /dev/shm gives the same error. */
export const NO_SPACE: Symptom = {
  keywords: [],
  conclusive: /^(?!.*shared-memory).*no-space-left/,
  scenario: 'disk-full',
};

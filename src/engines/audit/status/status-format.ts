/** The interface between the audit and the readers of each product's status output. */
import { maskedStart } from '../../../kernel/credentials/mask.ts';
import type { SettingValue, SettingValues } from '../../protocols/settings.ts';
import type { ClusterNode, ReplicaGroup } from '../cluster.ts';
import type { Account } from './account.ts';
import type { Source } from './source.ts';

export interface SeenNode extends ClusterNode {
  /** Host name or IP address, without a port. */
  readonly address?: string | undefined;
  /** The folder of its output, if the product has several clusters. */
  readonly cluster?: string;
}

/** Stands for the nodes of output that names none. */
export const UNNAMED_NODES: SeenNode = { name: 'unnamed', role: 'nodes', state: 'unknown', isPlaceholder: true };

interface Scope {
  /** Present if other data is known to be missing: a sentence that names the remedy. */
  readonly gap?: string;
  /** A noun phrase, e.g. `topic orders`. */
  readonly covered: string;
}

/** A value that a deployment may have for an omitted setting. */
export interface LikelyValue {
  readonly value: SettingValue;
  /** A noun phrase, e.g. "the default". */
  readonly origin?: string;
  /** Replaces the value in a design, if the product does not accept it. */
  readonly designed?: SettingValues;
}

/** An omitted setting for which one value is assumed, although another is the product's default or a usual choice. */
export interface AssumedSetting {
  readonly name: string;
  readonly assumed: LikelyValue;
  readonly other: LikelyValue;
  readonly decidesOnlyWriteLoss?: true;
  /** True if both values are as likely, so that a violation with only one of them is no verdict either. */
  readonly isGuess?: true;
}

/** The cluster state parsed so far. A reader appends to it; conditions refer to indices in `nodes`. */
export interface Findings {
  readonly nodes: SeenNode[];
  readonly groups: ReplicaGroup[];
  /** Why intact input is contradictory or does not show enough, each as a sentence that names the remedy. */
  readonly gaps: string[];
  /** The commands that show a quorum which the input omits, and to which the listed nodes may belong. */
  readonly unseenQuorums: string[];
  /** Parts of the data that valid output covers, if the cluster may hold more. */
  readonly scopes: Scope[];
  /** Risks that the output or the settings show, beyond the counts of replicas. */
  readonly warnings: string[];
  /** The causes of an outage or a risk, the most important first. */
  readonly headlines: string[];
  /** Premises without which the outcome would mislead. */
  readonly provisos: string[];
  /** Limits that depend on the input. They could change the verdict. */
  readonly caveats: string[];
  /** Assumptions that can change only one kind of requirement. */
  readonly premisesOfChecks: { readonly decides: 'hosts'; readonly sentence: string }[];
  readonly assumptions: string[];
  readonly assumedSettings: AssumedSetting[];
}

export interface ProductSettings {
  /** With defaults. */
  readonly values: SettingValues;
  /** The names that the caller or a configuration file set. */
  readonly given: ReadonlySet<string>;
  /** From the setting `version`, or else from the output. */
  readonly release: string | undefined;
}

export interface StatusFormat {
  /** The id in the product catalog. */
  readonly product: string;
  /** The commands whose output is read. */
  readonly commands: string;
  /** Matches the beginning of such output. */
  readonly signature: RegExp;
  /** True if the output lists groups instead of the members of one cluster, so that truncation spares most groups. */
  readonly listsGroups?: true;
  /**
   * Adds nothing and returns undefined if the sources have no such output. `settings` reads configuration lines, so call
   * it last.
   */
  readonly read: (
    sources: readonly Source[],
    findings: Findings,
    settings: (shownRelease?: string) => ProductSettings,
  ) => Account | undefined;
}

/** Keeps the last observation of each key. Observations that disagree come from different times or clusters. */
export function latestByKey<Item>(
  items: readonly Item[],
  keyOf: (item: Item) => string,
  stateOf: (item: Item) => unknown,
  { gaps }: Findings,
): Map<string, Item> {
  const latest = new Map<string, Item>();
  let conflict: string | undefined;
  for (const item of items) {
    const key = keyOf(item);
    const earlier = latest.get(key);
    if (earlier !== undefined && JSON.stringify(stateOf(earlier)) !== JSON.stringify(stateOf(item))) conflict ??= key;
    latest.set(key, item);
  }
  if (conflict !== undefined)
    gaps.push(
      `${excerpt(conflict)} appears twice with different states; the last was used. Pass one capture, with a folder for each cluster.`,
    );
  return latest;
}

/** Returns advice for a quorum that the output omits. A quorum of one or two members tolerates no failure. */
export function unseenQuorumAdvice(nodeCount: number): string {
  return nodeCount < 3 ? 'assume that stopping even one breaks the quorum' : 'stop only one at a time';
}

const EXCERPT_LENGTH_MAX = 100;

/** Bounds a name that comes from the input. */
export function excerpt(text: string): string {
  return maskedStart(text, EXCERPT_LENGTH_MAX);
}

/** The host of `https://host:2379`, `host:6379@16379`, `[::1]:27017` or `host`. */
export function hostOf(address: string): string | undefined {
  const host = address.replace(/^\w+:\/\//, '').replace(/[@,/].*/, '');
  const bare = /^\[(.*)\]/.exec(host)?.[1] ?? host.replace(/:\d+$/, '');
  // Nodes whose addresses were redacted alike do not share a host.
  return /^$|[*<]|^x{3}[x.]*$|\.x+$/i.test(bare) ? undefined : bare;
}

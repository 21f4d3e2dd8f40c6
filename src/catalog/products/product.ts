/**
 * A product has names and one facet per kind of analysis. Each facet is a file in the product's folder, such as
 * `etcd/replication.ts`. A product with a single facet defines it in its main file.
 */

import type { ElectionSettings } from '../../engines/elections/election-system.ts';
import type { LogLines } from '../../engines/logs/model/log-format.ts';
import type { SettingValues } from '../../engines/protocols/settings.ts';
import type { Recovery } from '../../engines/recovery/runbook.ts';
import type { Fact } from '../../kernel/fact.ts';
import type { Configuration } from './configuration.ts';
import type { Replication } from './replication.ts';
import type { RunbookScope } from './runbook-scope.ts';
import type { TimeoutGuide } from './timeout-guide.ts';

export interface Facets {
  readonly replication: Replication;
  readonly elections: ElectionSettings;
  readonly recovery: Recovery;
  readonly log: LogLines;
}

export type Facet = keyof Facets;

export interface Product extends Partial<Facets> {
  readonly title: string;
  /** Other names of the product, in `slugify` form and without versions. */
  readonly aliases?: readonly string[];
  /**
   * Releases that the data was checked against, oldest first. A single entry is the release that the data describes,
   * and implies nothing about older releases.
   */
  readonly versions?: readonly string[];
  /** The words that may accompany the name, besides the common ones in `name-qualifiers.ts`. */
  readonly qualifiers?: Qualifiers;
  /** The id of the database whose failover this product decides. A name that mentions both resolves to this product. */
  readonly manages?: string;
  /** Set if the product has the SQL and local transactions of another database, but not necessarily its XA support. */
  readonly isSqlCompatible?: true;
  /** Without it, only the modeled settings and those in `common-settings.ts` have a class. */
  readonly configuration?: Configuration;
  /** Absent if no way to choose the site of the leader is known. */
  readonly leaderControl?: LeaderControl;
  /** The settings with which a commit waits for the first standbys that respond, instead of chosen ones. */
  readonly quorumCommit?: SettingValues;
  /** A setting that a design writes in such a form. The caller's own spelling of it may mean chosen standbys. */
  readonly designsQuorumCommit?: string;
  readonly timeoutGuides?: readonly TimeoutGuide[];
  readonly runbookScope?: RunbookScope;
  /** Other products to which a facet also applies. For example, PostgreSQL uses Patroni's elections facet. */
  readonly alsoFor?: { readonly [facet in Facet]?: readonly string[] };
}

export interface LeaderControl {
  /** True if the leader returns by itself after a failover. Otherwise an operator must move it back. */
  readonly isPinned: boolean;
  readonly fact: Fact;
}

/** One facet of a product, together with the product's id, title and versions. */
export type ProductFacet<S extends Facet> = Facets[S] & {
  readonly id: string;
  readonly title: string;
  readonly versions: readonly string[];
  /** The release in the name by which the replication facet was found. */
  readonly release?: string;
  /** The entry of `continuingForks` that has this release. */
  readonly fork?: string;
};

/** Space-separated words or slugs. The id of a product stands for all its names. */
type Qualifiers = { readonly [scope in Facet | 'all']?: string } & {
  /** Common words that imply an HA add-on or another product here: MySQL Cluster is NDB. */
  readonly except?: string;
};

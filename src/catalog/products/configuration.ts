/** The classes of the settings that a product's model lacks. A name without a class decides every topic. */
import type { SettingValue, SettingValues } from '../../engines/protocols/settings.ts';

/**
 * The question that a setting affects. `roles` describe one member, which its file does not identify. `timing` is the
 * length of an outage after a failure, and `planned failover` the effect of a clean shutdown or a switchover.
 */
export type Topic =
  | 'availability'
  | 'roles'
  | 'placement'
  | 'durability'
  | 'reads'
  | 'timing'
  | 'automatic failover'
  | 'planned failover'
  | 'reconfiguration'
  | 'voter cleanup';

/**
 * Maps names, separated by spaces, to the values for which the model is right, besides the default. In a name, `*`
 * matches any text and `#` a number.
 */
type DecisiveSettings = Readonly<Record<string, RegExp>>;

export interface Configuration {
  /** The URL of the reference. */
  readonly source: string;
  readonly decisive: { readonly [topic in Topic]?: DecisiveSettings };
  /** The names that affect no topic, in the same syntax. A decisive name has priority. */
  readonly harmless: string;
  /** The real defaults of the decisive settings. `name@3.4` is the default of an older release. */
  readonly defaults?: Readonly<Record<string, string>>;
  /** Prefixes of these names, besides those in `setting-sections.ts`. */
  readonly sections?: string;
  /** Replaces a setting whose name or value contains others. Returns undefined for an ordinary one. */
  readonly expand?: (name: string, value: string) => SettingValues | undefined;
  /** Directives that a file may repeat, each time adding to a list. As a flag without a value, one is empty. */
  readonly lists?: readonly string[];
  /** The names of the product's own settings that together keep a clean shutdown from saving the data. */
  readonly unsaved?: (given: (name: string) => string | undefined) => readonly string[];
  readonly memberList?: MemberList;
}

interface MemberList {
  /** Matches the settings that make up the list. */
  readonly names: RegExp;
  readonly parse: (entries: readonly Entry[]) => ListedMember[];
  /** True if the list serves only to form or join a cluster, which may have more members. */
  readonly isPartial?: true;
}

export type Entry = readonly [name: string, value: SettingValue];

export interface ListedMember {
  readonly id: string;
  /** Only the properties in which the member differs from a voter with data. */
  readonly traits?: { readonly votes?: number; readonly witness?: boolean; readonly priority?: number };
}

/** Only the default, or no value at all. */
export const DEFAULT = /^$/;
export const OFF = /^(?:false|off|no|0)$/i;
export const ON = /^(?:true|on|yes|1)$/i;
export const POSITIVE = /^[1-9]\d*$/;

/** The items of lists that are separated by commas or spaces. */
export function itemsOf(entries: readonly Entry[]): string[] {
  return entries.flatMap(([, value]) => String(value).match(/[^\s,"']+/g) ?? []);
}

/** The members that a setting only counts. */
export function countedMembers(entries: readonly Entry[]): ListedMember[] {
  const count = Number(/^\d{1,3}$/.exec(itemsOf(entries)[0] ?? '')?.[0] ?? 0);
  return Array.from({ length: count }, (_, index) => ({ id: `n${index + 1}` }));
}

/** Restores the objects of a flattened list: `members.0.host` and `members.0.votes` are one record. */
export function recordsOf(entries: readonly Entry[]): Readonly<Record<string, string>>[] {
  const records = new Map<string, Record<string, string>>();
  for (const [name, value] of entries) {
    const dot = name.lastIndexOf('.');
    const parent = name.slice(0, dot);
    records.set(parent, { ...records.get(parent), [name.slice(dot + 1)]: String(value) });
  }
  return [...records.values()];
}

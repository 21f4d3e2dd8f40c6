/** The rules with which a product completes a description of its members, such as an arbiter that only its name mentions. */
import type { SettingValues } from '../../engines/protocols/settings.ts';
import type { Text } from '../../kernel/text.ts';

export interface LayoutNode {
  readonly id: string;
  readonly role?: string | undefined;
  readonly zone?: string | undefined;
  readonly votes?: number | undefined;
}

export interface DescribedLayout {
  /** The caller's name of the product. */
  readonly name: string;
  /** The stated settings, under their declared names. */
  readonly settings: SettingValues;
  /** The names of the given settings that the model lacks. */
  readonly otherSettings: readonly string[];
  /** Has the usual size unless `isSized`. */
  readonly nodes: readonly LayoutNode[];
  readonly isSized: boolean;
  /** True if the caller lists the nodes, instead of counting them. */
  readonly isListed: boolean;
  readonly traitsOf: (
    node: LayoutNode,
  ) => Readonly<Partial<Record<'holdsData' | 'isLeader' | 'runsService' | 'isController', boolean | undefined>>>;
}

/** One deployment that the description can mean. */
export interface LayoutReading {
  readonly nodes?: readonly LayoutNode[];
  readonly size?: number;
  /** Added to the stated ones. */
  readonly settings?: SettingValues;
}

export interface LayoutChoice {
  /** The answer is for the first. */
  readonly readings: readonly [LayoutReading, ...LayoutReading[]];
  /** The sentences that state the choice, if the verdict does not depend on it. */
  readonly note: Text;
  /** Replaces the note if the readings have different verdicts. */
  readonly question?: {
    readonly reason: Text;
    /** The first reading, as a clause. */
    readonly assumption: Text;
    readonly remedy: Text;
    /** True if the readings do not cover every deployment, so that they can agree only on a violation. */
    readonly isIncomplete?: true;
  };
  /** The id of the failure detector of these members, if it is not the product's usual one. */
  readonly detector?: string;
}

/** Returns undefined if the description leaves nothing open. */
export type LayoutRule = (layout: DescribedLayout) => LayoutChoice | undefined;

/** One listed member of a failover service may be the whole service, or its tiebreaker. `effect` is that of its loss. */
export function singleServiceNode(effect: string): LayoutRule {
  return ({ nodes, traitsOf }) => {
    const [only, ...others] = nodes.filter((node) => traitsOf(node).holdsData === false || traitsOf(node).runsService);
    if (only?.role === undefined || others.length > 0) return undefined;
    // A witness is a tiebreaker by definition.
    if (traitsOf(only).runsService || traitsOf(only).isLeader === false) return undefined;
    const subject = `${only.id} is the only ${only.role}`;
    return {
      readings: [{}, { nodes: nodes.map((node) => (node === only ? node : { ...node, votes: 0 })) }],
      note: `The verdict is the same if ${subject}.`,
      question: {
        reason: `The verdict depends on whether ${subject}, whose loss then ${effect}.`,
        assumption: 'each server runs one',
        remedy: `Use roles such as "replica+${only.role}" for the servers that also run one.`,
        isIncomplete: true,
      },
    };
  };
}

/** The failure detection of a component, client or release that the `elections` facet of its product does not cover. */

import type { ElectionSettings } from '../../engines/elections/election-system.ts';
import type { Fact } from '../../kernel/fact.ts';

/** A guide without `names`, `words` and `before` applies to the whole product. The first match of a product wins. */
export interface TimeoutGuide {
  /** Slugs that select the guide by themselves, such as the name of a client library. */
  readonly names?: readonly string[];
  /** Slugs that select the guide together with a name of the product. */
  readonly words?: readonly string[];
  /** A name of the product with a version before this one selects the guide. */
  readonly before?: string;
  /** Settings that select the guide for a deployment of the product. */
  readonly impliedBy?: readonly string[];
  /** Further slugs that the name may contain. */
  readonly accepts?: readonly string[];
  /** Any program may embed it, so unknown words are accepted unless the name mentions a modeled product. */
  readonly isEmbeddable?: true;
  /** Slugs that the name must not contain. */
  readonly unless?: readonly string[];
  /** The settings that decide the failover time, with their defaults. */
  readonly fact: Fact;
  readonly model?: TimeoutVariant;
  readonly limits?: TimeoutLimits;
  /** The fact says which setting must cover a pause, so the general lower bound for pauses would contradict it. */
  readonly explainsPause?: true;
}

/** The range that a server allows for a timeout that its clients request. */
export interface TimeoutLimits {
  readonly minMs: number;
  readonly maxMs?: number;
  /** The timeout that the range limits, and the server settings under which it applies, as the start of a sentence. */
  readonly condition: string;
  /** The server's response to a value outside the range. */
  readonly outside: 'uses that limit instead' | 'rejects it';
}

export interface TimeoutVariant extends Omit<ElectionSettings, 'source'> {
  /** The id of the product that this is a variant of. */
  readonly id: string;
  readonly title: string;
}

/**
 * A picture of lanes over time: spans that last, marks at a moment, arrows between lanes, and moments that concern all
 * of them. Runs, histories and incidents are told in these words, and drawn by `render-lanes.ts`.
 *
 * x counts from the left end of the lanes, y from the upper edge of the lane, both in px of the picture's natural size.
 * A picture may hold hundreds of thousands of things: what they say is found when it is read.
 */
export interface LanePicture {
  readonly title: string;
  /** Lines above the lanes. */
  readonly head: readonly HeadLine[];
  readonly lanes: readonly Lane[];
  readonly lengthPx: number;
  /** Those of a stretch, about `gapPx` apart at least. */
  readonly ticksOf: (stretch: Stretch, gapPx: number) => readonly Tick[];
  /** Later ones lie above earlier ones. */
  readonly spans: readonly Span[];
  readonly arrows: readonly Arrow[];
  readonly marks: readonly Mark[];
  readonly moments: readonly Moment[];
  /** Lines under the legend. */
  readonly foot: readonly string[];
  /** What to look at first, where the whole is too much. */
  readonly focus?: Focus;
}

export interface Stretch {
  readonly fromPx: number;
  readonly toPx: number;
}

export interface Focus extends Stretch {
  readonly lane?: number;
  /** However small: else its end is shown in natural size. */
  readonly isWhole?: true;
}

export interface Tick {
  readonly xPx: number;
  readonly text: string;
}

export interface HeadLine {
  readonly text: string;
  readonly tone: 'title' | 'plain' | 'alarm' | 'quiet';
}

export interface Lane {
  readonly name: string;
  /** Under the name. */
  readonly note?: string;
  readonly heightPx: number;
  /** Stays in view above the others when a page moves the picture. */
  readonly staysUp?: true;
}

/** How something looks; everything of one meaning has one entry in the legend. */
export interface Look<Tone extends string> {
  readonly tone: Tone;
  readonly colour?: string;
  readonly means?: string;
}

/** What can be read and searched. */
export interface Told {
  /** What it says when the pointer rests on it or when it is chosen. */
  readonly hover?: () => string;
  /** `|process:3|value:7|`: a search compares with whole fields. Without them it looks for a part of the text. */
  readonly fields?: () => string;
}

export interface Span extends Told, Stretch {
  readonly lane: number;
  readonly topPx: number;
  readonly heightPx: number;
  /** Bands, faults and troubles have a colour of their own; a trouble covers what is under it. */
  readonly look: Look<
    'band' | 'leader' | 'fault' | 'trouble' | 'plain' | 'strong' | 'alarm' | 'state' | 'life' | 'doubt' | 'crowd'
  >;
  /** The first that fits is written. */
  readonly labels?: readonly string[];
  /** At its beginning. */
  readonly stripe?: { readonly colour: string; readonly means?: string } | undefined;
  /** It never ended: a dotted line goes on. */
  readonly isOpen?: boolean;
  readonly id?: string;
  /** A class that singles it out. */
  readonly singled?: string | undefined;
}

export interface Place {
  readonly lane: number;
  readonly xPx: number;
  readonly yPx: number;
}

export interface Arrow extends Told {
  readonly from: Place;
  readonly to: Place;
  readonly look: Look<'message' | 'copy' | 'reason' | 'link'>;
  readonly label?: () => string;
  /** A lost one ends in a cross, one under way in nothing. */
  readonly end: 'arrived' | 'lost' | 'under way';
}

export interface Mark extends Place, Told {
  readonly look: Look<
    'dot' | 'small' | 'effect' | 'number' | 'request' | 'answer' | 'redirect' | 'refusal' | 'timer' | 'ring'
  >;
  readonly label?: string;
  /** Where it belongs, if something else stood there. */
  readonly ofPx?: number;
}

export interface Moment extends Told {
  readonly xPx: number;
  readonly label?: string;
  /** What comes later is drawn paler. */
  readonly isEnd?: true;
}

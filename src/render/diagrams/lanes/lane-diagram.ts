/**
 * The model of a lane diagram: spans with a duration, marks at an instant, arrows between lanes, and moments and
 * outages that cross all lanes. Runs, histories and incidents are converted to this model and rendered by `render-lanes.ts`.
 *
 * x is measured from the left end of the lanes and y from the top of the lane, both in pixels at natural size. A
 * diagram may have hundreds of thousands of shapes, so their text is computed lazily.
 */
import type { HeadLine } from '../conclusion.ts';
import type { LogCell } from './log-cells.ts';

export interface LaneDiagram {
  readonly title: string;
  /** Lines above the lanes. */
  readonly head: readonly HeadLine[];
  readonly lanes: readonly Lane[];
  readonly lengthPx: number;
  /** The ticks within a range, roughly `gapPx` or more apart. */
  readonly ticksOf: (range: PxRange, gapPx: number) => readonly Tick[];
  /** Later spans are rendered on top of earlier spans. */
  readonly spans: readonly Span[];
  readonly arrows: readonly Arrow[];
  readonly marks: readonly Mark[];
  readonly moments: readonly Moment[];
  /** Worst first. */
  readonly outages?: readonly OutageBand[];
  readonly plots?: readonly Plot[];
  /** Lines under the legend. */
  readonly foot: readonly string[];
  /** The range to show first if the whole diagram does not fit. */
  readonly focus?: Focus;
  /** The smallest scale at which the labels are readable. Defaults to 0.7. At 1, an exported diagram wraps into rows. */
  readonly scaleMin?: number;
  /** For a counterexample, the range of each step. */
  readonly stepRanges?: readonly PxRange[];
}

export interface PxRange {
  readonly fromPx: number;
  readonly toPx: number;
}

export interface Focus extends PxRange {
  readonly lane?: number;
  /** Show exactly this range, at any scale. Otherwise a long range shows only its end, at natural size. */
  readonly isWhole?: true;
}

export interface Tick {
  readonly xPx: number;
  readonly text: string;
}

export interface Lane {
  readonly name: string;
  /** Shown below the name. */
  readonly note?: string;
  readonly heightPx: number;
  /** Stays pinned above the other lanes while they scroll. */
  readonly isPinned?: true;
}

/** The appearance of a shape. Shapes with the same `legend` text share one legend entry. */
export interface ShapeStyle<Tone extends string> {
  readonly tone: Tone;
  readonly color?: string;
  readonly legend?: string;
}

/** A shape with a tooltip or search text. */
export interface Annotated {
  /** The text shown on hover and on selection. */
  readonly hover?: () => string;
  /**
   * Search fields such as `|process:3|value:7|`, which match as whole values. Without them, a search matches any
   * substring of the tooltip.
   */
  readonly fields?: () => string;
}

export interface Span extends Annotated, PxRange {
  readonly lane: number;
  readonly topPx: number;
  readonly heightPx: number;
  /** Bands, faults and downtimes have their own color. A downtime is opaque. */
  readonly style: ShapeStyle<
    | 'band'
    | 'leader'
    | 'fault'
    | 'downtime'
    | 'plain'
    | 'strong'
    | 'alarm'
    | 'state'
    | 'caption'
    | 'coverage'
    | 'uncertainty'
    | 'aggregate'
  >;
  /** Alternative labels; the first that fits is shown. */
  readonly labels?: readonly string[];
  /** A label of several lines, each of which wraps to the width of the span. */
  readonly lines?: readonly string[];
  /** Log entries, drawn below the lines. */
  readonly cells?: readonly LogCell[];
  /** A colored stripe at the start of the span. */
  readonly stripe?: { readonly color: string; readonly legend?: string } | undefined;
  /** Whether the span never ended, in which case it continues as a dotted line. */
  readonly isOpen?: boolean;
  readonly id?: string;
  /** A CSS class that highlights the span. */
  readonly highlight?: string | undefined;
}

export interface LanePoint {
  readonly lane: number;
  readonly xPx: number;
  readonly yPx: number;
}

export interface Arrow extends Annotated {
  readonly from: LanePoint;
  readonly to: LanePoint;
  readonly style: ShapeStyle<'message' | 'duplicate' | 'reason' | 'link'>;
  readonly label?: () => string;
  /** A lost message ends in a cross, and an in-flight message has no arrowhead. */
  readonly end: 'arrived' | 'lost' | 'in flight';
}

export interface Mark extends LanePoint, Annotated {
  readonly style: ShapeStyle<
    'dot' | 'small' | 'effect' | 'number' | 'request' | 'response' | 'redirect' | 'rejection' | 'timer' | 'ring'
  >;
  readonly label?: string;
  /** The original x coordinate, if the mark was shifted to avoid an overlap. */
  readonly originalXPx?: number;
}

export interface OutageBand extends Annotated, PxRange {
  /** Alternative labels, longest first. */
  readonly labels: readonly string[];
  readonly legend: string;
}

/** A measure over time, in equal bins that cover the whole diagram. Values are fractions of the plot's height. */
export interface Plot {
  readonly lane: number;
  /** Lines of text above the plot. */
  readonly captions: readonly string[];
  readonly bars: { readonly values: readonly number[]; readonly style: ShapeStyle<'rate' | 'trouble'> };
  readonly line?: { readonly values: readonly (number | undefined)[]; readonly legend: string } | undefined;
}

export interface Moment extends Annotated {
  readonly xPx: number;
  /** Alternative labels; the first that fits is shown. */
  readonly labels?: readonly string[];
  readonly legend?: string;
  /** Everything after this moment is dimmed. */
  readonly isEnd?: true;
}

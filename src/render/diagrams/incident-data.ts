/**
 * The input of incident diagrams. Nodes are referenced by index. Times are Unix milliseconds, corrected for clock skew.
 */
import type { DiagramOutage, TimeRange } from './outage-bands.ts';

/** The range is the analyzed period. */
export interface DiagramIncident extends TimeRange {
  /** What the logs say about time. Without timestamps, every time in this data is a line number. */
  readonly clock: 'date' | 'date_without_year' | 'none';
  /** The range around the cause and the outages, with which the diagram opens. */
  readonly focus: TimeRange;
  /** Worst first. */
  readonly outages: readonly DiagramOutage[];
  readonly services: readonly ServiceLane[];
  /** Most relevant first. */
  readonly strips: readonly MessageStrip[];
  readonly nodes: readonly DiagramLogNode[];
  readonly leadershipPeriods: readonly DiagramLeadership[];
  readonly faults: readonly IncidentFault[];
  /** Sorted by time. */
  readonly events: readonly DiagramLogEvent[];
  /** The number of omitted events. */
  readonly omittedEvents: number;
  /** Log lines that show the cause, most informative first. */
  readonly evidence: readonly DiagramEvidence[];
}

export interface DiagramLogNode {
  readonly name: string;
  /** The node appears only in the logs of other nodes. */
  readonly hasNoLog?: true;
  /** The time range of the node's log, if it has timestamps. */
  readonly log?: { readonly fromMs: number; readonly untilMs: number };
  /** The offset subtracted from the node's timestamps, and its uncertainty. */
  readonly clock?: { readonly offsetMs: number; readonly uncertaintyMs: number };
}

export interface DiagramLeadership {
  readonly node: number;
  readonly fromMs: number;
  readonly untilMs: number;
  /** `leader`, or `etcd leader` if the logs have the leaders of several systems. */
  readonly role: string;
  /** The node itself logged that it gave up its role. */
  readonly hasSteppedDown?: boolean;
  /** `term 3`, or the group. */
  readonly label: string;
  /** Leadership periods of different groups may overlap. */
  readonly group: string;
}

export type IncidentFaultKind = 'crash' | 'stop' | 'standstill' | 'cut' | 'gone';

export interface IncidentFault {
  readonly node: number;
  readonly kind: IncidentFaultKind;
  readonly fromMs: number;
  readonly untilMs: number;
  readonly text: string;
}

export interface DiagramLogLine {
  readonly node: number;
  readonly atMs: number;
  readonly text: string;
}

export interface DiagramLogEvent extends DiagramLogLine {
  /** Whether this is a key event. Other events appear only on the interactive page. */
  readonly isDecisive: boolean;
}

export interface DiagramEvidence extends DiagramLogLine {
  /** `node1.log:71` */
  readonly place: string;
}

/** The course of one error over the analyzed period. The times are those of its first and its last record. */
export interface MessageStrip {
  readonly service: string;
  readonly fromMs: number;
  readonly untilMs: number;
  /** `error` or `warning`, for example. */
  readonly label: string;
  readonly isAlarming: boolean;
  readonly count: number;
  /** The number of lines in equal parts of the analyzed period. */
  readonly counts: readonly number[];
  readonly place: string;
  readonly text: string;
}

/** The requests of one service in equal parts of the analyzed period. */
export interface ServiceLane {
  readonly name: string;
  readonly hasUnknownStatuses?: boolean;
  /** True if the counts are scaled from a sample. */
  readonly isEstimate?: boolean;
  readonly bins: readonly {
    readonly requests: number;
    readonly failed: number;
    readonly meanMs?: number | undefined;
  }[];
  /** The metrics of the service that changed, in the same parts of the period. */
  readonly series: readonly SeriesPlot[];
  readonly marks: readonly { readonly kind: 'start' | 'stop'; readonly atMs: number; readonly text: string }[];
}

export interface SeriesPlot {
  readonly caption: string;
  /** Undefined where the series has no sample. */
  readonly values: readonly (number | null)[];
  /** The parts of the change; the second is excluded. */
  readonly changed: readonly [from: number, until: number];
}

/** The spans of one trace, in depth-first order. Times count from the start of the trace. */
export interface TraceWaterfall {
  readonly title: string;
  readonly spans: readonly {
    readonly depth: number;
    readonly service: string;
    readonly text: string;
    readonly startMs: number;
    readonly durationMs: number;
    readonly hasFailed: boolean;
  }[];
  readonly omittedSpans: number;
}

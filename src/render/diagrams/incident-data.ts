/**
 * The input of incident diagrams. Nodes are referenced by index. Times are Unix milliseconds, corrected for clock skew.
 */
export interface DiagramIncident {
  /** One sentence that describes the cause. */
  readonly sentence: string;
  readonly isFailure: boolean;
  /** The displayed time range, and the full range that the logs cover. */
  readonly fromMs: number;
  readonly untilMs: number;
  readonly wholeFromMs: number;
  readonly wholeUntilMs: number;
  /** The relevant range, if it is smaller than the displayed range. */
  readonly focus?: { readonly fromMs: number; readonly untilMs: number };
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
  /** The time range of the node's log; undefined if the node appears only in other nodes' logs. */
  readonly log?: { readonly fromMs: number; readonly untilMs: number };
  /** The offset subtracted from the node's timestamps, and its uncertainty. */
  readonly clock?: { readonly offsetMs: number; readonly uncertaintyMs: number };
}

export interface DiagramLeadership {
  readonly node: number;
  readonly fromMs: number;
  readonly untilMs: number;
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

/** The rate of one message over the whole logs. The times are those of its burst or pause. */
export interface MessageStrip {
  readonly fromMs: number;
  readonly untilMs: number;
  /** `new`, `surge` or `paused`, for example. */
  readonly label: string;
  readonly count: number;
  /** The number of lines in equal parts of the time that the logs cover. */
  readonly counts: readonly number[];
  readonly place: string;
  readonly text: string;
}

/** The requests of one service in equal parts of the time that the logs cover. */
export interface ServiceLane {
  readonly name: string;
  readonly bins: readonly {
    readonly requests: number;
    readonly failed: number;
    readonly meanMs?: number | undefined;
  }[];
  readonly marks: readonly { readonly kind: 'start' | 'error'; readonly atMs: number; readonly text: string }[];
}

/**
 * What an incident must tell to be drawn. Nodes go by number; times are in ms since 1970, by corrected clocks.
 */
export interface DrawnIncident {
  /** What went wrong, in a sentence. */
  readonly sentence: string;
  readonly isFailure: boolean;
  /** The part of the incident that is drawn, and all that the logs cover. */
  readonly fromMs: number;
  readonly untilMs: number;
  readonly wholeFromMs: number;
  readonly wholeUntilMs: number;
  /** Where the drawn part is more than what matters: that. */
  readonly focus?: { readonly fromMs: number; readonly untilMs: number };
  readonly nodes: readonly DrawnLogNode[];
  readonly reigns: readonly DrawnReign[];
  readonly troubles: readonly DrawnTrouble[];
  /** By time. */
  readonly events: readonly DrawnLogEvent[];
  /** More events that are not drawn. */
  readonly eventsLeftOut: number;
  /** Lines that show what went wrong, the most telling first. */
  readonly evidence: readonly DrawnEvidence[];
}

export interface DrawnLogNode {
  readonly name: string;
  /** When its log begins and ends; undefined for a node that others only speak of. */
  readonly log?: { readonly fromMs: number; readonly untilMs: number };
  /** The offset subtracted from its times, and its uncertainty. */
  readonly clock?: { readonly offsetMs: number; readonly uncertaintyMs: number };
}

export interface DrawnReign {
  readonly node: number;
  readonly fromMs: number;
  readonly untilMs: number;
  /** `term 3`, or the group. */
  readonly label: string;
  /** Reigns over several groups may overlap. */
  readonly group: string;
}

export type TroubleKind = 'crash' | 'stop' | 'standstill' | 'cut' | 'gone';

export interface DrawnTrouble {
  readonly node: number;
  readonly kind: TroubleKind;
  readonly fromMs: number;
  readonly untilMs: number;
  readonly text: string;
}

export interface DrawnLine {
  readonly node: number;
  readonly atMs: number;
  readonly text: string;
}

export interface DrawnLogEvent extends DrawnLine {
  /** It tells the story; others are only drawn on a page. */
  readonly isDecisive: boolean;
}

export interface DrawnEvidence extends DrawnLine {
  /** `node1.log:71` */
  readonly place: string;
}

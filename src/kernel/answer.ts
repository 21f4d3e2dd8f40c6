/**
 * The answer of a tool, as plain data. Tools, input rules and commands add to this one value, and only
 * `render-answer.ts` words it as `summary`, `assumptions` and `next_steps`. Each text is one whole sentence,
 * or a few that must stay together. A sentence has one idea, at most 30 words, and no semicolon.
 */
import { type Text, text } from './text.ts';

export interface Answer extends Additions {
  /** Answers all that was asked, and states the scope of the verdict. Its first sentence is the conclusion, and agrees with the verdict. */
  readonly outcome: Text;
}

/** An absent or empty item of a list is skipped. */
export interface Additions {
  /** Further results, the most useful first. Those for which the summary has no room open `assumptions`. */
  readonly facts?: Items<Text>;
  /** The one thing to do next. Always in the summary. */
  readonly remedy?: Text | undefined;
  /** Assumptions and gaps that could change the verdict, or the action to take. Always in the summary. */
  readonly conditions?: Items<Text>;
  /** Input that had no effect, and could not have had one. The summary names all of it. */
  readonly ignored?: Items<IgnoredInput>;
  /** The model, the method and their other assumptions: the field `assumptions`. */
  readonly details?: Items<Note>;
  readonly nextSteps?: Items<Note>;
}

type Items<Item> = readonly (Item | undefined)[] | undefined;

export interface IgnoredInput {
  /** A clause without a trailing period, e.g. "walks had no effect". */
  readonly what: Text;
  /** A clause that says why the input cannot change the verdict, e.g. "it repeats line 3". */
  readonly harmlessBecause: Text;
}

export type Note = Text | { readonly minor: Text };

/** A detail or a next step that a brief result omits. */
export function minor(note: Text): Note {
  return { minor: note };
}

/** An outcome that is true only under an assumption, which is a clause. The assumption covers every sentence of it. */
export function underAssumption(assumption: Text, outcome: Text): Text {
  return text`The rest of this answer assumes that ${assumption}. ${outcome}`;
}

/** Returns the report with the additions after its own items. A second remedy becomes a next step. */
export function addToAnswer<Report extends { readonly answer: Answer }>(
  report: Report,
  ...additions: readonly (Additions | undefined)[]
): Report {
  return { ...report, answer: { ...mergeAdditions(report.answer, ...additions), outcome: report.answer.outcome } };
}

export function mergeAdditions(...all: readonly (Additions | undefined)[]): Additions {
  const [remedy, ...otherRemedies] = all.flatMap((each) => present([each?.remedy]));
  return {
    facts: all.flatMap((each) => present(each?.facts)),
    remedy,
    conditions: all.flatMap((each) => present(each?.conditions)),
    ignored: all.flatMap((each) => present(each?.ignored)),
    details: all.flatMap((each) => present(each?.details)),
    nextSteps: [...otherRemedies, ...all.flatMap((each) => present(each?.nextSteps))],
  };
}

/** The limits of a check that passes cannot change another verdict, so they may then give way to the length limit. */
export function asFacts({ conditions, facts, ...others }: Additions): Additions {
  return { ...others, facts: [...present(conditions), ...present(facts)] };
}

export function withoutMinorNotes(answer: Answer): Answer {
  const major = (notes: Items<Note>): Note[] => present(notes).filter((note) => !isMinor(note));
  return { ...answer, details: major(answer.details), nextSteps: major(answer.nextSteps) };
}

export function textOfNote(note: Note): Text {
  return isMinor(note) ? note.minor : note;
}

export function present<Item>(items: Items<Item>): Item[] {
  return (items ?? []).filter((item): item is Item => item !== undefined && item !== '');
}

function isMinor(note: Note): note is { readonly minor: Text } {
  return typeof note === 'object' && 'minor' in note;
}

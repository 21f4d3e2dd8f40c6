/**
 * Words an answer. This is the only code that decides the order and the length of a summary, and removes duplicates.
 * It moves and drops whole texts, and never changes one.
 *
 * The summary has the outcome, facts, the remedy, the conditions and the ignored input, in this order. Only the facts
 * and the reasons for ignored input give way to the length limit, so no limit can hide a condition.
 */
import { type Answer, type IgnoredInput, present, textOfNote } from './answer.ts';
import { type Spelling, spellText, type Text, text } from './text.ts';

const WORDS_MAX = 80;

export interface RenderedAnswer {
  readonly summary: string;
  readonly assumptions: string[];
  readonly next_steps: string[];
}

/** A report as its caller receives it. */
export type Rendered<Report> = Report extends { readonly answer: Answer }
  ? Omit<Report, 'answer'> & RenderedAnswer
  : Report;

export function renderAnswer(answer: Answer, spelling?: Spelling): RenderedAnswer {
  const isNew = createDuplicateFilter();
  const outcome = present([answer.outcome]).filter(isNew);
  const required = present([answer.remedy, ...present(answer.conditions)]).filter(isNew);
  const facts = present(answer.facts).filter(isNew);
  const ignored = present(answer.ignored).filter((input) => isNew(withReason(input)));
  const hasRoomForReasons = fits([...outcome, ...required, ...ignored.map(withReason)]);
  const closing = [...required, ...ignored.map(hasRoomForReasons ? withReason : withoutReason)];
  const overflow = facts.findIndex((_, index) => !fits([...outcome, ...facts.slice(0, index + 1), ...closing]));
  const shown = overflow < 0 ? facts.length : overflow;
  const details = [
    ...facts.slice(shown),
    ...(hasRoomForReasons ? [] : ignored.map(withReason)),
    ...present(answer.details).map(textOfNote).filter(isNew),
  ];
  const spell = (sentences: readonly Text[]): string[] => present(sentences).map((each) => spellText(each, spelling));
  return {
    summary: spell(punctuated(present([...outcome, ...facts.slice(0, shown), ...closing]))).join(' '),
    assumptions: spell(details),
    next_steps: spell(present(answer.nextSteps).map(textOfNote).filter(isNew)),
  };
}

/** The summary alone, for a page, a JUnit report or an exception. */
export function summaryOf({ answer }: { readonly answer: Answer }, spelling?: Spelling): string {
  return renderAnswer(answer, spelling).summary;
}

/** A sentence that ends with a command has no period, so that it can be pasted. It needs one if another sentence follows. */
function punctuated(sentences: readonly Text[]): Text[] {
  return sentences.map((each, index) =>
    index < sentences.length - 1 && typeof each.at(-1) === 'object' ? text`${each}.` : each,
  );
}

/** The returned filter accepts each sentence once. */
function createDuplicateFilter(): (sentence: Text) => boolean {
  const seen = new Set<string>();
  return (sentence) => seen.size < seen.add(spellText(sentence)).size;
}

function withReason({ what, harmlessBecause }: IgnoredInput): Text {
  return text`${what}: ${harmlessBecause}.`;
}

function withoutReason({ what }: IgnoredInput): Text {
  return text`${what}.`;
}

/** Measures the spelling for agents, so that every front end shows the same sentences. */
function fits(sentences: readonly Text[]): boolean {
  const spelled = present(sentences).map((each) => spellText(each));
  return spelled.join(' ').split(/\s+/).length <= WORDS_MAX;
}

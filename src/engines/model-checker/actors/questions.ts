/**
 * The questions that gave something a number, in the order in which they were first asked: what a cell does on an
 * input, what an inbox becomes by one message more. Models are pure, so the same questions asked in the same order of a
 * fresh system number everything alike: cells and inboxes in states, outcomes in codes of actions. That is far less to
 * keep than the answers.
 */
import { GrowingWords } from '../explore/growing-words.ts';
import { type ByteReader, type ByteWriter, failForeign } from '../explore/saved-bytes.ts';
import { ABSENT, PairTable } from './pair-table.ts';

/** Each with two numbers. The order is part of what is saved. */
const TOPICS = [
  'outcomes',
  'actions',
  'environment_after',
  'environment_after_loss',
  'inbox_with',
  'inbox_without',
  'renamed_cell',
  'renamed_inbox',
  'renamed_environment',
] as const;

type Topic = (typeof TOPICS)[number];

export class Questions {
  private readonly words = new GrowingWords();
  private readonly byTopic = new Map<Topic, Question>();

  get count(): number {
    return this.words.length / 3;
  }

  add(topic: Topic, question: Question): void {
    this.byTopic.set(topic, question);
  }

  /** To be told of a question that was not asked before. */
  note(topic: Topic, first: number, second: number): void {
    this.words.push(TOPICS.indexOf(topic));
    this.words.push(first);
    this.words.push(second);
  }

  /** `print` tells the answers apart from those of another version. */
  save(into: ByteWriter, print: number): void {
    const { words } = this;
    into.number(this.count);
    for (let at = 0; at < words.length && !into.isFull; at++) into.number(words.at(at));
    into.lane(print);
  }

  askAgain(from: ByteReader, printOf: () => number): void {
    const count = from.number();
    for (let left = count; left > 0; left--) {
      const topic = TOPICS[from.number()] ?? failForeign();
      const first = from.number();
      const second = from.number();
      // Where the answers before were others, a question may be about what is not there.
      try {
        this.byTopic.get(topic)?.ask(first, second);
      } catch {
        failForeign();
      }
    }
    if (this.count !== count || from.lane() !== printOf()) failForeign();
  }
}

/** What `PairTable` does, be it in another way. */
type Table = Pick<PairTable, 'get' | 'set'>;

/** A question about two numbers, to which a number is the answer: worked out once for each pair, then looked up. */
export class Question {
  private readonly questions: Questions;
  private readonly topic: Topic;
  private readonly answer: (first: number, second: number) => number;
  private readonly known: Table;

  constructor(
    questions: Questions,
    topic: Topic,
    answer: (first: number, second: number) => number,
    known: Table = new PairTable(),
  ) {
    this.questions = questions;
    this.topic = topic;
    this.answer = answer;
    this.known = known;
    questions.add(topic, this);
  }

  ask(first: number, second: number): number {
    const known = this.known.get(first, second);
    return known === ABSENT ? this.workOut(first, second) : known;
  }

  private workOut(first: number, second: number): number {
    const answer = this.answer(first, second);
    this.known.set(first, second, answer);
    this.questions.note(this.topic, first, second);
    return answer;
  }
}

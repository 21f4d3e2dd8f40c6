/**
 * Threads that increment a shared counter, with or without a lock (Stateright, examples/increment_lock.rs and
 * increment.rs). A thread reads the counter into a local variable and writes it back plus one, in two atomic steps. The
 * lock protects both steps; without it, updates can be lost.
 *
 * The first word of a state holds the counter and the lock, followed by one word per thread with its program counter
 * and local variable. Threads are interchangeable, so sorting their words gives the orbit's representative.
 */
import { type DeclaredValues, flag, integer } from '../../protocols/settings.ts';
import type { Successors } from '../successors.ts';
import type { ActionDescription, StateDescription, SystemProperty, TransitionSystem } from '../transition-system.ts';
import { defineModel, symmetrySetting } from './model-definition.ts';

const SETTINGS = {
  threads: integer('threads', 2, [1, 16])('is the number of threads, each of which increments the counter once'),
  hasLock: flag('lock', true)('makes threads acquire a lock before reading and release it after writing'),
  symmetry: symmetrySetting('none', 'order of the threads'),
};

export const incrementLockModel = defineModel({
  name: 'increment_lock',
  title: 'Increments under a lock',
  description:
    'Threads that increment a shared counter in two steps, with or without a lock (Stateright increment_lock.rs, increment.rs).',
  settings: SETTINGS,
  build,
});

/** Program counter values, in program order. Without a lock, a thread starts at READ and finishes after WRITE. */
const LOCK = 0;
const READ = 1;
const WRITE = 2;
const RELEASE = 3;
const DONE = 4;
const INSTRUCTIONS = ['lock', 'read', 'write', 'release', 'done'] as const;
const STEP_TEXTS = ['takes the lock', 'reads the counter', 'writes the counter', 'releases the lock'] as const;

/** A thread's word is `local * RADIX + instruction`. The first word is `counter * RADIX + isLocked`. */
const RADIX = 8;

function build({ threads, hasLock, symmetry }: DeclaredValues<typeof SETTINGS>): TransitionSystem {
  const system: TransitionSystem = {
    width: threads + 1,
    initial: (into) => into.keepState(new Int32Array(threads + 1).fill(hasLock ? LOCK : READ, 1)),
    expand: (words, at, into) => expand(threads, hasLock, words, at, into),
    properties: hasLock ? [fin(threads), mutex(threads)] : [fin(threads)],
    fairnessClass: (_words, _at, action) => action,
    describeState: (words, at) => describeState(threads, words, at),
    describeAction: (words, at, action) => describeAction(words, at, action),
  };
  if (symmetry === 'none') return system;
  return { ...system, canonicalize: (words, at) => void words.subarray(at + 1, at + 1 + threads).sort() };
}

function expand(threads: number, hasLock: boolean, words: Int32Array, at: number, into: Successors): void {
  const first = words[at] as number;
  const isHeld = first % RADIX === 1;
  const counter = Math.floor(first / RADIX);
  for (let thread = 0; thread < threads; thread++) {
    const word = words[at + 1 + thread] as number;
    const instruction = word % RADIX;
    if (instruction === DONE || (instruction === LOCK && isHeld)) continue;
    const next = into.copy(words, at);
    const own = next + 1 + thread;
    into.words[own] = word + 1;
    if (instruction === LOCK) into.words[next] = first + 1;
    if (instruction === READ) into.words[own] = counter * RADIX + WRITE;
    if (instruction === WRITE) {
      into.words[next] = first - counter * RADIX + (Math.floor(word / RADIX) + 1) * RADIX;
      if (!hasLock) into.words[own] = word - WRITE + DONE;
    }
    if (instruction === RELEASE) into.words[next] = first - 1;
    into.keep(thread);
  }
}

function fin(threads: number): SystemProperty {
  return {
    kind: 'always',
    name: 'fin',
    statement: 'The counter equals the number of threads that have written.',
    source: 'Stateright increment_lock.rs',
    holds: (words, at) => Math.floor((words[at] as number) / RADIX) === countOf(threads, words, at, RELEASE, DONE),
    describeViolation: (words, at) => {
      const written = countOf(threads, words, at, RELEASE, DONE);
      return `${written} threads have written and the counter is ${Math.floor((words[at] as number) / RADIX)}`;
    },
  };
}

function mutex(threads: number): SystemProperty {
  return {
    kind: 'always',
    name: 'mutex',
    statement: 'At most one thread is in the critical section.',
    source: 'Stateright increment_lock.rs',
    holds: (words, at) => countOf(threads, words, at, READ, RELEASE) <= 1,
    describeViolation: (words, at) => `${countOf(threads, words, at, READ, RELEASE)} threads hold the lock`,
  };
}

/** The number of threads whose next instruction is between `from` and `to`, inclusive. */
function countOf(threads: number, words: Int32Array, at: number, from: number, to: number): number {
  let count = 0;
  for (let index = at + 1; index <= at + threads; index++) {
    const instruction = (words[index] as number) % RADIX;
    if (instruction >= from && instruction <= to) count += 1;
  }
  return count;
}

function describeState(threads: number, words: Int32Array, at: number): StateDescription {
  const first = words[at] as number;
  return {
    counter: Math.floor(first / RADIX),
    locked: first % RADIX === 1,
    threads: Array.from(words.subarray(at + 1, at + 1 + threads), (word) => ({
      next: INSTRUCTIONS[word % RADIX],
      local: Math.floor(word / RADIX),
    })),
  };
}

function describeAction(words: Int32Array, at: number, thread: number): ActionDescription {
  const process = `thread ${thread + 1}`;
  return { text: `${process} ${STEP_TEXTS[(words[at + 1 + thread] as number) % RADIX]}`, process };
}

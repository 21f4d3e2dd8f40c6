/** A seeded property: a suggested command gives each value the meaning of the guessed flag, or is not made. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { splitShellWords } from '../../../kernel/shell-words.ts';
import { runQuorate } from '../commands/testdata/run-quorate.ts';

/** A guessed flag, and the arguments with its meaning. Without them, the command has no such arguments. */
type Guess = readonly [typed: string, ...meanings: string[]];

/** The meanings are model-labelled. Each guess of a command concerns another parameter. */
const GUESSES: Readonly<Record<string, readonly Guess[]>> = {
  'quorum kafka': [
    ['--brokers 5', '--nodes 5'],
    ['--rf 3', '--replication-factor 3'],
    ['--acks 1', '--set acks=1'],
    ['--min-insync-replicas 2', '--set min.insync.replicas=2'],
    ['--tolerate 1', '--failures 1'],
    ['--observers 2'],
    ['--nodes-per-zone 2'],
    ['--write-loss'],
  ],
  'quorum mongodb': [
    ['--zones a=2,b=2,c=1', '--sites a=2,b=2,c=1'],
    ['--w majority', '--set w=majority'],
    ['--num-failures 1', '--failures 1'],
    ['--arbiter 1', '--set arbiters=1'],
    ['--hidden-nodes 2'],
  ],
  retry: [
    ['--attempts 4', '--max-attempts 4'],
    ['--lib tenacity', '--target tenacity'],
    ['--deadline 30s', '--deadline-ms 30s'],
    ['--backoff 100ms', '--initial-delay-ms 100ms'],
    ['--min-delay-ms 200', '--initial-delay-ms 200'],
    ['--timeout 2', '--attempt-timeout-ms 2000'],
    ['--not-idempotent', '--no-idempotent'],
    ['--no-retry-on timeout'],
  ],
  'simulate system=patroni --runs 1': [
    ['--ttl 40', '--set ttl=40'],
    ['--synchronous-mode', '--set synchronous_mode=true'],
    ['--node-count 4', '--nodes 4'],
    ['--duration 60', '--duration-ms 60000'],
    ['--standbys 2'],
    ['--no-partition'],
  ],
};

const commandLines = fc
  .constantFrom(...Object.entries(GUESSES))
  .chain(([start, guesses]) =>
    fc.tuple(fc.constant(start), fc.shuffledSubarray([...guesses], { minLength: 1, maxLength: 3 })),
  );

test('a suggested command keeps every value and its meaning', async () => {
  const outcomes = { suggested: 0, declined: 0 };
  await fc.assert(
    fc.property(commandLines, async ([start, guesses]) => {
      const { exitCode, err } = await runQuorate(
        splitShellWords([start, ...guesses.map(([typed]) => typed)].join(' ')),
      );
      expect(exitCode).toBe(2);
      const [, suggested] = /: quorate (?!\w+ --help)(.*)$/m.exec(err) ?? [];
      outcomes[suggested === undefined ? 'declined' : 'suggested'] += 1;
      if (suggested !== undefined) expect(suggested).toBe([start, ...guesses.map(([, meaning]) => meaning)].join(' '));
    }),
    { seed: 7, numRuns: 120 },
  );
  expect(outcomes.suggested).toBeGreaterThan(20);
  expect(outcomes.declined).toBeGreaterThan(20);
});

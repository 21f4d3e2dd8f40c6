/**
 * Generates one log per product from the sample lines in `src/catalog/products/NAME/testdata`, in random order, with
 * increasing timestamps and varied numbers. Four lines in five are routine messages, as in the logs of real clusters
 * during incidents.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createPrng } from '../src/kernel/prng.ts';

export interface GeneratedLog {
  readonly name: string;
  readonly lines: readonly string[];
}

/** The sample files list the parsed events below each line, indented. */
const EVENT = /^ {4}|^$/;
const TIME_OF_DAY = /\d\d:\d\d:\d\d/;
/** Matches numbers that are not part of a time or date. */
const NUMBER = /(?<![\d:.-])\d{2,6}(?![\d:.-])/g;

export function generateLogs(folder: string, linesEach: number): readonly GeneratedLog[] {
  const samplesOf = (system: string): string => join(folder, system, 'testdata', 'log.txt');
  return readdirSync(folder)
    .filter((system) => existsSync(samplesOf(system)))
    .sort()
    .map((system, index) => {
      const messages = readFileSync(samplesOf(system), 'utf8')
        .split('\n')
        .filter((line) => !EVENT.test(line));
      return { name: `${system}.log`, lines: linesFrom(messages, linesEach, index) };
    });
}

const ROUTINE_SHARE = 0.8;
/** Routine messages that produce no event. */
const ROUTINE_MESSAGES = [
  'compacted the log up to index 4821377, kept 5000 entries for slow followers',
  'request 8213 of client 10.4.3.17:41210 answered in 12 ms with 2048 bytes',
  'accepted connection from 10.4.3.18:50122 (38 connections now open)',
  'saved snapshot 00000000004821 of 12 MB in 340 ms',
  'closed idle session 7f3a91 after 30000 ms',
  'flushed 18 tables with 40213 rows to segment 1182 on /var/lib/data',
];

function linesFrom(messages: readonly string[], count: number, seed: number): readonly string[] {
  const prng = createPrng(seed);
  return Array.from({ length: count }, (_, index) => {
    const message = messages[prng.nextInt(messages.length)] ?? '';
    const stamp = TIME_OF_DAY.exec(message);
    if (stamp === null) return message;
    const end = stamp.index + stamp[0].length;
    const isRoutine = prng.nextFloat() < ROUTINE_SHARE;
    const body = isRoutine ? ` INFO ${ROUTINE_MESSAGES[prng.nextInt(ROUTINE_MESSAGES.length)]}` : message.slice(end);
    const rest = body.replaceAll(NUMBER, (digits) => digits.replace(/.$/, String(prng.nextInt(10))));
    return message.slice(0, stamp.index) + timeOfDay(Math.floor(index / 20)) + rest;
  });
}

function timeOfDay(seconds: number): string {
  const two = (value: number): string => String(Math.floor(value) % 60).padStart(2, '0');
  return `${String(Math.floor(seconds / 3600) % 24).padStart(2, '0')}:${two(seconds / 60)}:${two(seconds)}`;
}

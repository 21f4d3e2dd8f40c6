/** The `console` of a simulated process. */
import { Console } from 'node:console';
import { format } from 'node:util';
import { perProcess } from '../simulated-process.ts';
import { uptimeMs } from './clocks.ts';
import { output, printLine } from './stdio.ts';

const DELEGATED = [
  'assert',
  'count',
  'countReset',
  'dir',
  'dirxml',
  'table',
  'trace',
  'group',
  'groupCollapsed',
  'groupEnd',
];

/** Node's own console, which is slow to create, implements the rare methods. */
const fullConsole = perProcess(() => new Console({ stdout: output(1), stderr: output(2), colorMode: false }));
const startTimesMs = perProcess(() => new Map<string, number>());

function formatLine(args: unknown[]): string {
  return args.length === 1 && typeof args[0] === 'string' ? args[0] : format(...args);
}

function log(...args: unknown[]): void {
  printLine(1, formatLine(args));
}

function error(...args: unknown[]): void {
  printLine(2, formatLine(args));
}

function timeLog(label = 'default', ...args: unknown[]): void {
  const startMs = startTimesMs().get(label);
  if (startMs !== undefined) log('%s: %sms', label, (uptimeMs() - startMs).toFixed(3), ...args);
}

const METHODS = Object.fromEntries([
  ...Object.entries({ log, info: log, debug: log, error, warn: error, timeLog, Console }),
  ...DELEGATED.map((name) => [name, (...args: unknown[]) => Reflect.get(fullConsole(), name)(...args)]),
  ...['clear', 'profile', 'profileEnd', 'timeStamp'].map((name) => [name, (): void => {}]),
  ['time', (label = 'default'): void => void startTimesMs().set(label, uptimeMs())],
  [
    'timeEnd',
    (label = 'default'): void => {
      timeLog(label);
      startTimesMs().delete(label);
    },
  ],
]);

export const virtualConsole = perProcess((): object => ({ ...METHODS }));

/** Shortens the logs that a finding quotes: a stack trace becomes its message and its innermost location in the program. */

import { ERROR_LINES } from '../../../kernel/services/output-excerpt.ts';

interface LogLine {
  readonly node: number;
  readonly text: string;
}

interface TraceState {
  /** The innermost frame so far of a Python traceback, whose message comes last. */
  frame?: string | undefined;
  awaitsSource?: boolean;
  /** A Go trace starts with its message, and its function names are not indented. */
  goTrace?: 'started' | 'located' | undefined;
}

const PYTHON_FRAME = /^\s+File "(.*)", line (\d+)/;
const PYTHON_LIBRARY = /^<|\/lib\/python3/;
const GO_TRACE_LINE = /^(?:$|\t|goroutine \d+ |created by |exit status \d|\S+\(.*\)$)/;
const GO_FRAME = /^\t(?!(?:.*\/src\/)?(?:runtime|internal|sync|log)\/)(.+\.go:\d+)/;

const JAVASCRIPT_FRAME = /^\s+at (?!.*(?:node:|node_modules\/))(?:.*\()?(?:file:\/\/)?([^()]+?:\d+)/;
/** A runtime adds a few lines after an uncaught exception. An earlier exception did not end the process. */
const LAST_LINES = 4;
const EXCEPTION_LENGTH_MAX = 300;

/** The exception at the end of one node's log, with its location. */
export function finalException(log: readonly LogLine[]): string | undefined {
  const lines = condenseTraces(log)
    .slice(-LAST_LINES)
    .map(({ text }) => text);
  const index = lines.findLastIndex((line) => ERROR_LINES[0]?.test(line) && !line.startsWith('at '));
  const [message, next] = [lines[index], lines[index + 1]];
  if (message === undefined) return undefined;
  const trace = log.slice(log.findLastIndex(({ text }) => text === message));
  const [frame] = trace.flatMap(({ text }) => JAVASCRIPT_FRAME.exec(text)?.[1] ?? []);
  const location = next?.startsWith('at ') ? next : frame && `at ${frame}`;
  return [message.slice(0, EXCEPTION_LENGTH_MAX), location ?? []].flat().join(' ');
}

export function condenseTraces(log: readonly LogLine[]): LogLine[] {
  const states = new Map<number, TraceState>();
  return log.flatMap(({ node, text }) => {
    const state = states.get(node) ?? {};
    states.set(node, state);
    return (condenseGo(text, state) ?? condenseIndented(text, state)).map((line) => ({ node, text: line }));
  });
}

/** Returns undefined outside a Go trace. */
function condenseGo(text: string, state: TraceState): string[] | undefined {
  if (text.startsWith('[signal SIG')) return [];
  if (/^goroutine \d+ .*\]:$/.test(text)) state.goTrace ??= 'started';
  if (!GO_TRACE_LINE.test(text)) state.goTrace = undefined;
  if (state.goTrace === undefined) return undefined;
  const location = GO_FRAME.exec(text)?.[1];
  if (location === undefined || state.goTrace === 'located') return [];
  state.goTrace = 'located';
  return [`at ${location}`];
}

/** Drops indented lines, which continue an entry. */
function condenseIndented(text: string, state: TraceState): string[] {
  const { frame, awaitsSource } = state;
  const [, path, line] = PYTHON_FRAME.exec(text) ?? [];
  state.awaitsSource = path !== undefined && !PYTHON_LIBRARY.test(path);
  if (/^\S/.test(text)) {
    state.frame = undefined;
    return frame === undefined ? [text] : [text, frame];
  }
  if (state.awaitsSource) state.frame = `at ${path}:${line}`;
  else if (awaitsSource && path === undefined) state.frame = `${frame}: ${text.trim()}`;
  return [];
}

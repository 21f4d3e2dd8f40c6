/** Decides which cases a change of the code can affect, from the functions that each recorded request has run. */
import type { CodeChange, CodeUsage, FunctionRange, LineEdit } from '../../../kernel/code-change.ts';
import type { Step } from '../recording/step.ts';
import { PASS, type ScanCase } from './cases.ts';

export interface ChangeScope {
  /** The cases that run a changed function come first. */
  readonly cases: readonly ScanCase[];
  /** Present if the change may affect every case. */
  readonly unknown?: {
    readonly file: string;
    readonly reason: 'input' | 'top-level' | 'startup';
  };
  /** The changed functions that no request or job has run. */
  readonly notRun: readonly FunctionRange[];
  /** The changed files that no process has used. */
  readonly unread: readonly string[];
}

export interface Observation extends CodeUsage {
  /** The functions that ran before the first request. */
  readonly startup: readonly FunctionRange[];
  readonly steps: readonly Step[];
}

export function scopeOfChange(
  all: readonly ScanCase[],
  { files }: CodeChange,
  { functions, inputs, startup, steps }: Observation,
): ChangeScope {
  const owners = files.flatMap(({ path, edits }) => {
    const ranges = functions.get(path);
    return ranges === undefined ? [] : edits.map((edit) => ({ file: path, owner: ownerOf(edit, ranges) }));
  });
  const changed = [...new Set(owners.flatMap(({ owner }) => owner ?? []))];
  const isAmong = (calls: readonly FunctionRange[]) => (range: FunctionRange) =>
    calls.some(({ file, from, to }) => file === range.file && from === range.from && to === range.to);
  const [unknown] = [
    ...inputs.map((file) => ({ file, reason: 'input' }) as const),
    ...owners.flatMap(({ file, owner }) => (owner === undefined ? ({ file, reason: 'top-level' } as const) : [])),
    ...changed.filter(isAmong(startup)).map(({ file }) => ({ file, reason: 'startup' }) as const),
  ];
  const callsOf = ({ first, second = first, kind, prelude }: ScanCase): FunctionRange[] =>
    [first, second, ...(kind === 'job' ? prelude : [])].flatMap(({ calls = [] }) => calls);
  const runsChange = (each: ScanCase): boolean => changed.some(isAmong(callsOf(each)));
  const affected = all.filter(
    (each) => unknown !== undefined || callsOf(each).some((call) => changed.some(({ file }) => file === call.file)),
  );
  const hasOrder = affected.some(runsChange);
  const hasRun = isAmong([...startup, ...steps.flatMap(({ calls = [] }) => calls)]);
  return {
    cases: affected.map((each) => (hasOrder && !runsChange(each) ? { ...each, pass: PASS.unchanged } : each)),
    ...(unknown && { unknown }),
    notRun: changed.filter((each) => !hasRun(each)),
    unread: files.flatMap(({ path }) => (functions.has(path) || inputs.includes(path) ? [] : path)),
  };
}

/** The innermost function that has the edit, or that had the removed lines as its decorators or its end. */
function ownerOf({ line, removed }: LineEdit, ranges: readonly FunctionRange[]): FunctionRange | undefined {
  const had = ({ from, to, indent }: FunctionRange, lines: readonly string[]): boolean =>
    (from <= line && line < to) ||
    (from === line + 1 && lines.every((text) => /^\s*@/.test(text))) ||
    (to === line && from < to && lines.every((text) => text.search(/\S/) > indent));
  return ranges
    .filter((range) => (removed === undefined ? range.from <= line && line <= range.to : had(range, removed)))
    .sort((a, b) => a.to - a.from - (b.to - b.from))[0];
}

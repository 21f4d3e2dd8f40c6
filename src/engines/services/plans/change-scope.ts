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
    readonly reason: 'input' | 'top-level' | 'startup' | 'first-use';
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
  /** The same requests on processes that had already served them. */
  readonly warmSteps: readonly Step[];
}

export function scopeOfChange(
  all: readonly ScanCase[],
  { files }: CodeChange,
  { functions, inputs, startup, steps, warmSteps }: Observation,
): ChangeScope {
  const owners = files.flatMap(({ path, edits }) => {
    const ranges = functions.get(path);
    const all =
      ranges === undefined ? [] : edits.map((edit) => ({ ...edit, file: path, owner: ownerOf(edit, ranges) }));
    // An import belongs to the changed functions of its file. Without any, other files may use it.
    return all.some(({ owner }) => owner) ? all.filter(({ owner, isImport }) => owner ?? !isImport) : all;
  });
  const changed = [...new Set(owners.flatMap(({ owner }) => owner ?? []))];
  const topLevel = owners.flatMap(({ file, owner }) => (owner === undefined ? file : []));
  const isAmong = (calls: readonly FunctionRange[]) => (range: FunctionRange) =>
    calls.some(({ file, from, to }) => file === range.file && from === range.from && to === range.to);
  const callsIn = (all: readonly Step[]): FunctionRange[] => all.flatMap(({ calls = [] }) => calls);
  const [hasRun, runsAgain] = [isAmong([...startup, ...callsIn(steps)]), isAmong(callsIn(warmSteps))];
  const [unknown] = [
    ...inputs.map((file) => ({ file, reason: 'input' }) as const),
    ...topLevel.map((file) => ({ file, reason: 'top-level' }) as const),
    ...changed.filter(isAmong(startup)).map(({ file }) => ({ file, reason: 'startup' }) as const),
    // The process keeps the result of such a function, and any later request may use it.
    ...changed
      .filter((each) => hasRun(each) && !runsAgain(each))
      .map(({ file }) => ({ file, reason: 'first-use' }) as const),
  ];
  const callsOf = ({ first, second = first, kind, prelude }: ScanCase): FunctionRange[] =>
    callsIn([first, second, ...(kind === 'job' ? prelude : [])]);
  const runsChange = (each: ScanCase): boolean =>
    callsOf(each).some((call) => topLevel.includes(call.file) || isAmong(changed)(call));
  const affected = all.filter(
    (each) => unknown !== undefined || callsOf(each).some((call) => changed.some(({ file }) => file === call.file)),
  );
  const hasOrder = affected.some(runsChange);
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

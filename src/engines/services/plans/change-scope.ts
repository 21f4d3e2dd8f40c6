/** Decides which cases a change of the code can affect, from the functions that each recorded request has run. */
import type { CodeChange, CodeUsage, FunctionRange, LineEdit } from '../../../kernel/code-change.ts';
import type { Step } from '../recording/step.ts';
import { PASS, type ScanCase } from './cases.ts';

/** A large file would select most of a recording. */
const UNCHANGED_CASES_MAX = 10;

export interface ChangeScope {
  /** The cases that run a changed function come first. */
  readonly cases: readonly ScanCase[];
  /** Present if the change may affect every case. */
  readonly unknown?: {
    readonly file: string;
    readonly reason: 'input' | 'top-level' | 'startup' | 'first-use';
  };
  /** The number of further cases that run only unchanged functions of a changed file. */
  readonly omitted: number;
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
  mayOmit: boolean,
): ChangeScope {
  const edits = files.flatMap(({ path, edits: own }) => {
    const ranges = functions.get(path);
    return ranges === undefined ? [] : own.map((edit) => ({ ...edit, file: path, owner: ownerOf(edit, ranges) }));
  });
  const changed = [...new Set(edits.flatMap(({ owner }) => owner ?? []))];
  const outside = edits.filter(({ owner }) => owner === undefined);
  // An import belongs to the functions of its file. If none of them has changed, it may serve other files.
  const topLevel = outside.filter(({ file, isImport }) => !isImport || changed.every((each) => each.file !== file));
  const isAmong = (calls: readonly FunctionRange[]) => (range: FunctionRange) =>
    calls.some(({ file, from, to }) => file === range.file && from === range.from && to === range.to);
  const callsIn = (all: readonly Step[]): FunctionRange[] => all.flatMap(({ calls = [] }) => calls);
  const [hasRun, runsAgain] = [isAmong([...startup, ...callsIn(steps)]), isAmong(callsIn(warmSteps))];
  const [unknown] = [
    ...inputs.map((file) => ({ file, reason: 'input' }) as const),
    ...topLevel.map(({ file }) => ({ file, reason: 'top-level' }) as const),
    ...changed.filter(isAmong(startup)).map(({ file }) => ({ file, reason: 'startup' }) as const),
    // The process keeps the result of such a function, and any later request may use it.
    ...changed
      .filter((each) => hasRun(each) && !runsAgain(each))
      .map(({ file }) => ({ file, reason: 'first-use' }) as const),
  ];
  const callsOf = ({ first, second = first, kind, prelude }: ScanCase): FunctionRange[] =>
    callsIn([first, second, ...(kind === 'job' ? prelude : [])]);
  const runsChange = (each: ScanCase): boolean =>
    callsOf(each).some((call) => outside.some(({ file }) => file === call.file) || isAmong(changed)(call));
  const affected = all.filter(
    (each) => unknown !== undefined || callsOf(each).some((call) => changed.some(({ file }) => file === call.file)),
  );
  const hasOrder = affected.some(runsChange);
  const unchanged = hasOrder ? affected.filter((each) => !runsChange(each)) : [];
  const omitted = mayOmit && unknown === undefined && unchanged.length > UNCHANGED_CASES_MAX ? unchanged : [];
  // Only a kill reveals a removed transaction.
  const passOf = (each: ScanCase): number =>
    unchanged.includes(each) ? PASS.unchanged : each.kind === 'crash' ? PASS.likely : each.pass;
  return {
    cases: affected.filter((each) => !omitted.includes(each)).map((each) => ({ ...each, pass: passOf(each) })),
    omitted: omitted.length,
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

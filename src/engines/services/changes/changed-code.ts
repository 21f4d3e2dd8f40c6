/**
 * Decides which requests run changed code. A change belongs to particular requests only if a hook has seen them run its
 * function on warm processes. Any other change, such as an import or a setting, may affect every request.
 */
import type {
  ChangedFile,
  CodeCoverage,
  FileUsage,
  FunctionRange,
  LineEdit,
} from '../../../kernel/services/code-change.ts';
import type { Step } from '../recording/step.ts';

export interface CodeObservation {
  readonly files: readonly ChangedFile[];
  /** It keeps growing during the search. */
  readonly coverage: CodeCoverage;
  /** The functions that ran before the first request. */
  readonly startup: readonly FunctionRange[];
  /** The replay, and its repetitions on the same processes. */
  readonly replays: readonly (readonly Step[])[];
}

export class ChangedCode {
  private readonly observation: CodeObservation;
  private readonly ofRequests: ReadonlySet<FunctionRange>;
  /** The edits of each function that a request has run. */
  private readonly edits = new Map<FunctionRange, LineEdit[]>();
  /** A file whose change may affect every request. */
  readonly sharedFile: string | undefined;

  constructor(observation: CodeObservation, { used, unloaded }: FileUsage) {
    const { files, coverage, startup, replays } = observation;
    const callsIn = (steps: readonly Step[] = []): Set<FunctionRange> =>
      new Set(steps.flatMap(({ calls = [] }) => calls));
    this.observation = observation;
    this.ofRequests = callsIn(replays[0]);
    // A later repetition may be a control on fresh processes.
    const repetitions = replays.slice(1).map((steps) => callsIn(steps));
    const warm = new Set([...(repetitions[0] ?? [])].filter((call) => repetitions.every((each) => each.has(call))));
    this.sharedFile = [...used, ...unloaded].find((path) => !coverage.functions.has(path));
    for (const { path, edits } of files.filter((each) => coverage.functions.has(each.path)))
      for (const edit of edits) {
        const [owner] = [...this.ofRequests]
          .filter((each) => each.file === path && contains(each, edit))
          .sort((a, b) => b.from - a.from);
        if (owner !== undefined) this.edits.set(owner, [...(this.edits.get(owner) ?? []), edit]);
        // A process may keep the result of a function that it runs only once.
        if (owner === undefined || startup.includes(owner) || !warm.has(owner)) this.sharedFile ??= path;
      }
  }

  isRunBy({ calls = [] }: Step): boolean {
    return calls.some((each) => this.edits.has(each));
  }

  /** The revision has no coverage, so a line that nothing replaces may have been such a branch. */
  hasUntakenBranch({ calls = [] }: Step): boolean {
    const { lines } = this.observation.coverage;
    return calls.some((each) => {
      const edits = this.edits.get(each) ?? [];
      const added = edits.filter(({ isRemoved }) => !isRemoved);
      return 2 * added.length < edits.length || added.some(({ line }) => !lines.has(`${each.file}:${line}`));
    });
  }

  /** The changed functions that nothing has run so far. A callback inside a function that a run has called is a branch. */
  notRun(): FunctionRange[] {
    const { files, coverage, startup } = this.observation;
    return files.flatMap(({ path, edits }) => {
      const all = coverage.functions.get(path) ?? [];
      const parents = all.filter((each) => this.ofRequests.has(each) || !startup.includes(each));
      const isNested = (own: FunctionRange): boolean =>
        parents.some((each) => each.from <= own.from && own.to <= each.to && all.indexOf(each) < all.indexOf(own));
      return all.filter(
        (each) => !coverage.called.has(each) && !isNested(each) && edits.some((edit) => touches(each, edit)),
      );
    });
  }
}

/** A line that is not indented further than the header may have other code, or may have been another function. */
function contains({ from, to, indent, ownsLines }: FunctionRange, { line, text, isRemoved }: LineEdit): boolean {
  // A removed line followed `line`, so it came after a closing bracket there.
  const last = isRemoved && !ownsLines ? to - 1 : to;
  return from <= line && line <= last && ((ownsLines && !isRemoved) || text.search(/\S/) > indent);
}

function touches(range: FunctionRange, edit: LineEdit): boolean {
  const { line, text, isRemoved } = edit;
  if (!isRemoved) return range.from <= line && line <= range.to;
  return contains(range, edit) || (line === range.from - 1 && text.trimStart().startsWith('@'));
}

/**
 * Decides which requests run changed code. A change belongs to particular requests only if a hook has seen them run its
 * function on warm processes, or a function that names it. A new declaration affects no other request. Any other change
 * may affect all of them.
 */
import type { ChangedFile, ChangedFunction, CodeCoverage, FileUsage } from '../../../kernel/services/code-change.ts';
import type { Step } from '../recording/step.ts';

type Calls = Pick<Step, 'calls'>;

const UNFOLLOWED = 'quorate cannot see which requests use it';

export interface CodeObservation {
  readonly files: readonly ChangedFile[];
  /** It keeps growing during the search. */
  readonly coverage: CodeCoverage;
  /** The functions that ran before the first request. */
  readonly startup: readonly ChangedFunction[];
  /** The replay, and its repetitions on the same processes. */
  readonly replays: readonly (readonly Calls[])[];
}

/** A change that may affect every request. */
export interface SharedChange {
  readonly path: string;
  /** A clause. */
  readonly reason: string;
}

export class ChangedCode {
  private readonly observation: CodeObservation;
  /** The functions that the requests ran in each replay. */
  private readonly calls: readonly ReadonlySet<ChangedFunction>[];
  private readonly edited: readonly ChangedFunction[];
  shared: SharedChange | undefined;
  /** The existing functions that were edited, and that only a race or a fault could run. */
  readonly unreached: readonly ChangedFunction[];
  private reaching: ReadonlySet<number> = new Set();

  constructor(observation: CodeObservation, { used, named }: FileUsage) {
    const { files, coverage, replays } = observation;
    this.observation = observation;
    this.calls = replays.map((steps) => new Set(steps.flatMap(({ calls = [] }) => calls)));
    this.edited = files.flatMap(({ syntax }) => syntax?.functions.filter(({ edit }) => edit) ?? []);
    const unfollowed = (paths: readonly string[], reason: string): SharedChange[] =>
      paths.flatMap((path) => (coverage.files.has(path) ? [] : { path, reason }));
    [this.shared] = [
      ...files.flatMap((file) => {
        const reason = coverage.files.has(file.path) && this.whyShared(file);
        return reason ? { path: file.path, reason } : [];
      }),
      ...unfollowed(used, UNFOLLOWED),
      ...unfollowed(named, 'the loaded code names it, and a rare branch may read it'),
    ];
    this.unreached = files
      .filter(({ path, kind }) => coverage.files.has(path) && kind !== 'unrelated')
      .flatMap(({ syntax }) => syntax?.functions ?? [])
      .filter((each) => each.edit && !each.isNew && !coverage.called.has(each) && this.ownerOf(each) === undefined);
  }

  /** Takes the numbers of the requests that can reach the `unreached` functions, or the reason why all can. */
  setReach(reach: ReadonlySet<number> | SharedChange): void {
    if ('reason' in reach) this.shared ??= reach;
    else this.reaching = reach;
  }

  /** The first request that has run each changed function which a repetition lacks. */
  firstCallers<Each extends Calls>(steps: readonly Each[]): Each[] {
    const { startup } = this.observation;
    const owners = this.edited
      .flatMap((each) => this.ownerOf(each) ?? [])
      .filter((each) => !startup.includes(each) && !this.isRepeated(each));
    return [...new Set(owners.flatMap((each) => steps.find(({ calls }) => calls?.includes(each)) ?? []))];
  }

  isReachedBy({ number }: Pick<Step, 'number'>): boolean {
    return this.reaching.has(number);
  }

  isRunBy(step: Calls): boolean {
    return this.editedIn(step).length > 0;
  }

  /** The revision has no coverage, so a statement that nothing replaces may have been such a branch. */
  hasUntakenBranch(step: Calls): boolean {
    const { lines, called } = this.observation.coverage;
    return this.editedIn(step).some(
      (each) =>
        !called.has(each) ||
        each.edit?.hasShrunk ||
        each.edit?.lines.some((line) => !lines.has(`${each.file}:${line}`)),
    );
  }

  /** The changed functions that nothing has run so far. A callback is a branch, unless only the startup defines it. */
  notRun(): ChangedFunction[] {
    const { files, coverage, startup } = this.observation;
    const isOutermost = ({ parent }: ChangedFunction): boolean =>
      parent === undefined || (startup.includes(parent) && this.ownerOf(parent) === undefined);
    return files
      .filter(({ path, kind }) => kind === 'code' && coverage.files.has(path))
      .flatMap(({ syntax }) => syntax?.functions ?? [])
      .filter((each) => !coverage.called.has(each) && isOutermost(each));
  }

  /** The changed code that a process has used without a hook. */
  untraced({ used }: FileUsage): string[] {
    const { files, coverage } = this.observation;
    return files.flatMap(({ path, kind }) =>
      kind === 'code' && used.includes(path) && !coverage.files.has(path) ? path : [],
    );
  }

  private whyShared({ kind, syntax }: ChangedFile): string | undefined {
    if (syntax === undefined || kind === 'migration') return UNFOLLOWED;
    if (syntax.edit?.onlyDeclares === false) return 'it edits code outside a function';
    const { startup, coverage } = this.observation;
    for (const each of syntax.functions) {
      if (each.edit === undefined || (each.edit.onlyDeclares && coverage.called.has(each))) continue;
      const [owner, name] = [this.ownerOf(each), each.name || 'a function'];
      if (owner === undefined ? coverage.called.has(each) : startup.includes(owner))
        return `${name} runs at startup or in the background`;
      if (owner !== undefined && !this.isRepeated(owner))
        return `no process ran ${name} a second time, so a process may keep its result`;
    }
    return undefined;
  }

  private isRepeated(each: ChangedFunction): boolean {
    return this.calls.length > 1 && this.calls.every((calls) => calls.has(each));
  }

  private editedIn({ calls = [] }: Calls): ChangedFunction[] {
    return this.edited.filter((each) => calls.includes(this.ownerOf(each) ?? each));
  }

  /** The innermost function around an edit that a request has run. */
  private ownerOf(each: ChangedFunction): ChangedFunction | undefined {
    return this.calls[0]?.has(each) ? each : each.parent && this.ownerOf(each.parent);
  }
}

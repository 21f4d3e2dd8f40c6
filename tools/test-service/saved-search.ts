/**
 * Saves the progress of a search, so that the same call resumes it. The checkpoint is stored under a key instead of an
 * id, because a killed process returns no id.
 */
import type { SearchCheckpoint } from '../../src/engines/services/search/search-record.ts';
import type { CheckpointSlot } from '../../src/kernel/call-services.ts';
import { FailureError } from '../../src/kernel/failure.ts';
import type { ProjectState } from '../../src/kernel/project-state.ts';

export interface SearchInputs extends ProjectState {
  readonly file: string;
  readonly faults: string;
}

type Progress = Pick<SearchCheckpoint, 'planDigest' | 'covered'>;

interface Stored<Checkpoint = Progress> {
  readonly inputs: Omit<SearchInputs, 'code'> & { readonly code: string | undefined; readonly skipsMarkdown?: boolean };
  readonly checkpoint: Checkpoint;
}

const COMPARED = [
  ['version', 'the version of quorate'],
  ['file', 'the test file'],
  ['faults', 'the list of faults'],
  ['code', 'a file of the project'],
  ['environment', 'an environment variable'],
] as const;

export class SavedSearch<Checkpoint extends Progress = SearchCheckpoint> {
  /** The checkpoint of an earlier call with the same inputs. */
  readonly resume: Checkpoint | undefined;
  private readonly slot: CheckpointSlot;
  private readonly inputs: SearchInputs;
  private readonly changed: string | undefined;
  private resolved: Stored['inputs'] | undefined;
  /** No process of the saved search has read a Markdown file, so a change to one cannot affect it. */
  private skipsMarkdown: boolean;
  private writing = Promise.resolve('');

  /** `inputsWithout` must leave the output files of earlier calls out of the fingerprint. */
  static async open<Checkpoint extends Progress = SearchCheckpoint>(
    slot: CheckpointSlot,
    mayResume: boolean,
    inputsWithout: (outputs: readonly string[]) => SearchInputs,
  ): Promise<SavedSearch<Checkpoint>> {
    const stored = mayResume ? ((await slot.read()) as Stored<Checkpoint> | undefined) : undefined;
    return new SavedSearch(slot, inputsWithout(stored?.inputs.outputs ?? []), stored);
  }

  private constructor(slot: CheckpointSlot, inputs: SearchInputs, stored: Stored<Checkpoint> | undefined) {
    this.slot = slot;
    this.inputs = inputs;
    this.skipsMarkdown = stored?.inputs.skipsMarkdown === true;
    this.changed = stored && COMPARED.find(([name]) => stored.inputs[name] !== this.resolveInputs()[name])?.[1];
    this.resume = this.changed === undefined ? stored?.checkpoint : undefined;
    this.skipsMarkdown ||= this.resume === undefined;
  }

  /** Says what became of the earlier checkpoint, once the plan is known. */
  describeStart(planDigest: string): string {
    const { resume } = this;
    if (resume?.planDigest === planDigest) return `The search resumed after ${resume.covered.length} schedules.`;
    const changed = resume !== undefined && planDigest !== '' ? 'its plan' : this.changed;
    return changed === undefined ? '' : `The stopped search started over, because ${changed} has changed.`;
  }

  /** Returns a note on the latest checkpoint. Without a new one, the previous one remains valid. */
  save(checkpoint: Checkpoint | undefined, readsMarkdown = true): Promise<string> {
    this.skipsMarkdown &&= !readsMarkdown;
    if (checkpoint !== undefined) this.writing = this.writing.then(() => this.write(checkpoint));
    return this.writing;
  }

  async discard(): Promise<void> {
    await this.writing;
    await this.slot.remove();
  }

  /** A short search never pays for the fingerprint of the code. */
  private resolveInputs(): Stored['inputs'] {
    const { inputs, skipsMarkdown } = this;
    if (this.resolved?.skipsMarkdown !== skipsMarkdown)
      this.resolved = { ...inputs, skipsMarkdown, code: inputs.code(skipsMarkdown) };
    return this.resolved;
  }

  private async write(checkpoint: Checkpoint): Promise<string> {
    const inputs = this.resolveInputs();
    if (inputs.code === undefined) return 'There is no checkpoint: the project has too many files to detect a change.';
    try {
      await this.slot.write({ inputs, checkpoint } satisfies Stored);
      return 'Its progress is saved, and the next run resumes it.';
    } catch (error) {
      if (!(error instanceof FailureError)) throw error;
      return `There is no checkpoint: ${error.failure.message}.`;
    }
  }
}

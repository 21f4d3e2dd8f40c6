/** Tests the crash points of a plain command: records one run, and runs the user's recovery check on its crash states. */

import { completeState } from '../../../../kernel/disk-model/crash-state.ts';
import { imageOf } from '../../../../kernel/disk-model/disk-image.ts';
import type { DiskModel } from '../../../../kernel/disk-model/file-history.ts';
import { type Disks, type Recording, SUPERVISOR_COMMANDS } from '../../../../kernel/disks.ts';
import { plural } from '../../../../kernel/format.ts';
import { invariant } from '../../../../kernel/invariant.ts';
import { createPrng } from '../../../../kernel/prng.ts';
import type { LaunchOptions } from '../../../../kernel/server-services.ts';
import { shellQuote } from '../../../../kernel/shell-words.ts';
import type { Recover } from '../../crashes/recovery.ts';
import { type SearchResult, searchStates } from '../../crashes/search-states.ts';
import { usableRecording } from '../../crashes/usable-recording.ts';
import type { TestedProgram } from '../../test-record.ts';
import type { RunnerServices } from '../real-time/live-run.ts';
import { expandCommand, expandText, type Scope } from '../servers/placeholders.ts';
import {
  checkRequiredPrograms,
  DID_NOT_EXIT,
  inTestFile,
  readVersion,
  runToCompletion,
} from '../servers/server-commands.ts';
import type { Command, ServerPlan } from '../servers/server-plan.ts';
import { type Sensitivity, testSensitivity } from './negative-controls.ts';

export interface CommandPlan
  extends Pick<ServerPlan, 'init' | 'version' | 'env' | 'settings' | 'requires' | 'directory' | 'path'> {
  readonly command: Command;
  readonly recover: Command;
  readonly model: DiskModel;
  readonly commandTimeoutMs: number;
  readonly recoveryTimeoutMs: number;
  readonly searchMs: number;
  readonly statesMax: number;
  readonly threads: number;
  readonly seed: number;
}

interface FailedCheck {
  /** The exit status, with the error message. */
  readonly text: string;
  readonly output: readonly string[];
}

export interface CommandSearch extends SearchResult<FailedCheck>, Sensitivity {
  readonly recording: Recording;
}

export interface CommandResult {
  readonly tested: TestedProgram;
  /** A string says why no crash could be tested. */
  readonly search: CommandSearch | string;
  readonly log: readonly string[];
}

const LOG_LINES_MAX = 2_000;
const NEWLINE = 10;

export async function testCommand(plan: CommandPlan, services: RunnerServices): Promise<CommandResult> {
  const environment = { ...services, plan };
  await checkRequiredPrograms(environment);
  const command = expandCommand(plan.command, scopeOf(plan, '{folder}')).map(shellQuote).join(' ');
  const version = await readVersion(environment);
  const test = new CommandTest(plan, services);
  const recording = await test.record();
  const search = typeof recording === 'string' ? recording : await test.search(recording);
  return { tested: { command, ...(version !== undefined && { version }) }, search, log: test.log };
}

/** The lines that the command had printed before a crash at this point. */
export function outputAt({ history, output }: Recording, point: number): string {
  const printed = output.subarray(0, history.calls[point]?.outputBytes);
  return new TextDecoder().decode(
    point === history.calls.length ? printed : printed.subarray(0, printed.lastIndexOf(NEWLINE) + 1),
  );
}

class CommandTest {
  readonly log: string[] = [];
  private readonly plan: CommandPlan;
  private readonly services: RunnerServices;
  private readonly disks: Disks;
  private readonly folder: string;
  private readonly temporaryFolder: string;

  constructor(plan: CommandPlan, services: RunnerServices) {
    const { programs } = services;
    invariant(programs.servers !== undefined, 'a call that can read a test file can record commands');
    this.plan = plan;
    this.services = services;
    this.disks = programs.servers.disks;
    this.folder = programs.folder('data');
    this.temporaryFolder = programs.folder('tmp');
  }

  async record(): Promise<Recording | string> {
    const { plan, folder } = this;
    const explain = (step: string, failure: string): string =>
      `${step} failed (${failure})${failure.startsWith(DID_NOT_EXIT) ? '; timeouts.ready limits its time' : ''}`;
    this.services.progress(0, 1, 'recording file operations');
    const initFailure = plan.init === undefined ? undefined : await this.run('init', folder, {});
    if (initFailure !== undefined) return explain('init', initFailure);
    const recorder = await this.disks.record(folder, { model: plan.model, capturesOutput: true });
    const failure = await this.run('command', folder, {
      wrapper: recorder.wrap(),
      input: SUPERVISOR_COMMANDS.slowSyncs,
    });
    return failure === undefined ? usableRecording(await recorder.finish()) : explain('the command', failure);
  }

  async search(recording: Recording): Promise<CommandSearch | string> {
    const { plan } = this;
    const { programs, progress } = this.services;
    const { history, output } = recording;
    const main = this.recoveryIn(this.folder, recording);
    // A check that rejects a folder without any crash would blame every program.
    const controls = [
      { state: completeState(history), recover: main, name: 'even without a crash' },
      {
        state: { point: 0, lost: [] },
        recover: this.recoveryIn(this.folder, { ...recording, output: new Uint8Array() }),
        name: 'on the initial folder, which init can prepare',
      },
    ];
    for (const { state, recover, name } of controls) {
      const control = await recover(state, imageOf(history, state));
      if (control.outcome === 'hung') return `the recovery check exceeds timeouts.recovery ${name}`;
      if (control.outcome === 'failed') return `the recovery check fails ${name} (${control.evidence.text})`;
    }
    const logLength = this.log.length;
    const sensitivity = await testSensitivity(history, main);
    // The check's complaints about deliberate damage would read as findings.
    this.log.length = logLength;
    const isMovable = !recording.containsOwnPath() && !outputAt(recording, history.calls.length).includes(this.folder);
    const copies = isMovable ? Math.min(plan.threads, this.disks.cores) - 1 : 0;
    const untilMs = programs.nowMs() + plan.searchMs;
    const result = await searchStates({
      history,
      programs,
      firstPoint: 0,
      isRepeatable: plan.searchMs === Infinity,
      acknowledgedAt: (point) => history.calls[point]?.outputBytes ?? output.length,
      rng: createPrng(plan.seed),
      workers: [main, ...Array.from({ length: copies }, () => this.recoveryIn(programs.folder('data'), recording))],
      hasBudget: (states) => states < plan.statesMax && programs.nowMs() < untilMs && !this.services.signal.aborted,
      onProgress: (states) =>
        progress(states, Math.max(states + 1, history.changes.length), plural(states, 'crash state')),
    });
    return { ...result, ...sensitivity, recording };
  }

  private recoveryIn(folder: string, recording: Recording): Recover<FailedCheck> {
    return async ({ point }, image) => {
      this.disks.restore(folder, image);
      const output: string[] = [];
      const failure = await this.run('recover', folder, { input: outputAt(recording, point) }, output);
      if (failure === undefined) return { outcome: 'passed' };
      const hideFolder = (text: string): string => text.replaceAll(folder, '{folder}');
      const evidence = { text: hideFolder(failure), output: output.map(hideFolder) };
      if (!failure.startsWith(DID_NOT_EXIT)) return { outcome: 'failed', evidence };
      return this.services.signal.aborted ? { outcome: 'cancelled' } : { outcome: 'hung', evidence };
    };
  }

  private run(
    step: 'init' | 'command' | 'recover',
    folder: string,
    options: LaunchOptions,
    output: string[] = [],
  ): Promise<string | undefined> {
    const { plan, services, log } = this;
    const { programs } = services;
    const scope = scopeOf(plan, folder);
    const variables = Object.fromEntries(
      Object.entries(plan.env).map(([name, value]) => [name, expandText(value, scope)]),
    );
    // Buffered output would reach the recording only at the exit.
    const launch = {
      directory: plan.directory,
      path: plan.path,
      env: { PYTHONUNBUFFERED: '1', ...variables },
      input: '',
      ...options,
    };
    const command = expandCommand(plan[step] ?? [], scope);
    return runToCompletion(
      (listener) => inTestFile(() => programs.start(command, listener, this.temporaryFolder, 1, launch)),
      services,
      {
        untilMs: programs.nowMs() + (step === 'recover' ? plan.recoveryTimeoutMs : plan.commandTimeoutMs),
        isHopeless: () => this.services.signal.aborted,
        onLine: (text) => {
          if (log.push(`${step}: ${text}`) > LOG_LINES_MAX) log.shift();
          if (output.push(text) > LOG_LINES_MAX) output.shift();
        },
      },
    );
  }
}

function scopeOf({ settings }: CommandPlan, folder: string): Scope {
  return { servers: [{ name: '', host: '', ports: new Map(), folder, configFolder: '' }], node: 0, settings };
}

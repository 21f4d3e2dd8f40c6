/** Records the file operations on a folder, and verifies that replaying them reproduces its real contents. */
import { chmodSync, existsSync, lstatSync, writeFileSync } from 'node:fs';
import { readFile, rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { completeState } from '../../../kernel/disk-model/crash-state.ts';
import { type DiskImage, imageOf } from '../../../kernel/disk-model/disk-image.ts';
import { FileHistory } from '../../../kernel/disk-model/file-history.ts';
import type { Recorder, Recording, RecordingOptions } from '../../../kernel/disks.ts';
import { runCommand } from '../../native/compile-c.ts';
import { readTrace, type Trace } from './read-trace.ts';
import { differingPaths, replacePaths } from './write-image.ts';

/** Kernel interfaces and Python's bytecode cache hold no data of the program. */
const NOT_DATA = /^\/(?:proc|sys)\/|\/__pycache__\//;

/** `scratch` holds the files of the recording, and replaces those of an earlier one. */
export async function startRecording(
  supervisor: string,
  folder: string,
  scratch: string,
  { model, capturesOutput = false }: RecordingOptions,
): Promise<Recorder> {
  const pathOf = (name: string): string => join(scratch, name);
  // A failed snapshot lacks its end marker, which `readTrace` reports.
  const snapshot = (name: string): Promise<unknown> =>
    runCommand(supervisor, [folder, pathOf(name)], scratch, {}).catch(() => {});
  const read = async (name: string, writers: number): Promise<Trace | string> =>
    readTrace(await readFile(pathOf(name)), writers);
  for (const name of ['before', 'trace', 'after', 'output']) {
    await rm(pathOf(name), { force: true });
    writeFileSync(pathOf(name), '', { mode: 0o600 });
  }
  // A server that refuses to run as root runs as nobody.
  if (process.getuid?.() === 0) {
    chmodSync(scratch, 0o711);
    chmodSync(pathOf('trace'), 0o622);
  }
  await snapshot('before');
  let processes = 0;
  return {
    wrap: () => {
      processes += 1;
      return [supervisor, folder, pathOf('trace'), capturesOutput ? pathOf('output') : '-'];
    },
    finish: async () => {
      if (lstatSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true) return 'the data folder was removed';
      await snapshot('after');
      const [before, trace, after] = await Promise.all([read('before', 1), read('trace', processes), read('after', 1)]);
      if (typeof before === 'string') return before;
      if (typeof trace === 'string') return trace;
      if (typeof after === 'string') return after;
      const history = new FileHistory(model, before.events, trace.events);
      if (history.unknownPath !== undefined)
        return `the supervisor did not observe the creation of ${history.unknownPath}`;
      const real = new FileHistory(model, after.events);
      return {
        history,
        ...compare(folder, imageOf(history, completeState(history)), imageOf(real, completeState(real))),
        output: await readFile(pathOf('output')),
        writtenOutside: trace.writtenOutside.filter((path) => !NOT_DATA.test(path) && existsSync(path)),
        syncedOutside: trace.syncedOutside,
        containsOwnPath: () => [before, trace].some(({ raw }) => raw.includes(basename(folder))),
      };
    },
  };
}

function compare(folder: string, recorded: DiskImage, real: DiskImage): Pick<Recording, 'unobserved' | 'rollBack'> {
  const unobserved = differingPaths(recorded, real);
  // The trace has no chmod, so every crash state gets the final permissions.
  for (const [path, { inode }] of recorded) inode.permissions = real.get(path)?.inode.permissions ?? inode.permissions;
  return {
    unobserved,
    rollBack: (image) => {
      const changed = differingPaths(recorded, image);
      const isNested = (a: string, b: string): boolean => `${a}/`.startsWith(`${b}/`);
      const obstacle = unobserved.find((path) => changed.some((each) => isNested(path, each) || isNested(each, path)));
      if (obstacle === undefined)
        replacePaths(
          folder,
          image,
          changed.filter((path) => recorded.has(path)),
          changed,
        );
      return obstacle;
    },
  };
}

/** A file system on which one operation always fails. */
import { DiskError, type DiskErrorCode, type FileSystem } from '../../../kernel/simulated-disk.ts';
import { createDisk } from '../disk.ts';

export function failingFiles(operation: 'write' | 'sync', code: DiskErrorCode): FileSystem {
  const files = createDisk([]).mount();
  files[operation] = () => {
    throw new DiskError(code);
  };
  return files;
}

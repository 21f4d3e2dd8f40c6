/** Reads the paths that the supervisors of a testbed have logged (native/isolation/used-files.h). */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export class UsedFiles {
  private readonly log: string;
  private readonly isOwn: (path: string) => boolean;
  private readonly paths: string[] = [];
  private offset = 0;

  /** `isOwn` recognizes the files that the test itself creates. */
  constructor(viewFolder: string, isOwn: (path: string) => boolean) {
    this.log = join(viewFolder, 'used');
    this.isOwn = isOwn;
  }

  /** Once the folder is removed, the list of the last call remains. */
  list(): readonly string[] {
    if (!existsSync(this.log)) return this.paths;
    const bytes = readFileSync(this.log);
    const end = bytes.lastIndexOf(0) + 1;
    // Go examines `.` to find its working directory. As an input, that form would stand for the folder's content.
    for (const path of bytes.toString('utf8', this.offset, end).split('\0'))
      if (path !== '' && !this.isOwn(path)) this.paths.push(path.replace(/(?<=.)(?:\/\.)+$/, ''));
    this.offset = end;
    return this.paths;
  }
}

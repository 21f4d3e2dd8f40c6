/** Finds the files that processes have open or mapped. No system call that the supervisor sees reveals their use. */
import { constants } from 'node:fs';
import { listProc, readProc, readProcLink } from '../proc-files.ts';

const { O_APPEND, O_RDONLY, O_RDWR, O_WRONLY } = constants;
const SHARED_MAPPING = /^\S+ .(.).s \S+ \S+ \d+ +(\/.*)$/gm;

export interface OpenFile {
  /** The actor or command whose process holds the file. */
  readonly owner: string;
  readonly location: string;
  readonly flags: number;
  readonly isMapped: boolean;
}

export function findOpenFiles(
  owner: string,
  pid: number,
  isWanted: (location: string) => boolean,
  withMappings: boolean,
): OpenFile[] {
  const descriptors = listProc(`${pid}/fd`).flatMap((file) => {
    const location = readProcLink(`${pid}/fd/${file}`);
    if (!isWanted(location)) return [];
    const flags = Number.parseInt(/^flags:\s*(\d+)/m.exec(readProc(`${pid}/fdinfo/${file}`))?.[1] ?? '0', 8);
    return { owner, location, flags, isMapped: false };
  });
  const maps = withMappings ? Buffer.from(readProc(`${pid}/maps`), 'latin1').toString() : '';
  const mappings = [...maps.matchAll(SHARED_MAPPING)].flatMap(([, permission, location = '']) =>
    isWanted(location) ? { owner, location, flags: permission === 'w' ? O_RDWR : O_RDONLY, isMapped: true } : [],
  );
  return [...descriptors, ...mappings];
}

export function canWrite(flags: number): boolean {
  return (flags & (O_WRONLY | O_RDWR)) !== 0;
}

export function onlyAppends(flags: number): boolean {
  return (flags & (O_APPEND | constants.O_TRUNC)) === O_APPEND;
}

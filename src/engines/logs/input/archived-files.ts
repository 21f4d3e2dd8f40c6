/**
 * Presents the archives among a call's paths as folders: the member `n1/etcd.log` of `bundle.zip` gets the path
 * `bundle.zip/n1/etcd.log`. A path may also name a folder or a file inside an archive.
 */

import type { Archive, TextFile, TextFiles } from '../../../kernel/call-services.ts';
import { attempt, FailureError } from '../../../kernel/failure.ts';
import { isNamedLikeLog, withoutHiddenFolders } from './bundle-files.ts';
import type { LogContext } from './log-call.ts';
import { withSmallFilesKept } from './small-files.ts';

/** Files in folders are opened as archives only if their name suggests it; paths that the caller names always are. */
const ARCHIVE_NAME = /\.(?:tar|tgz|tar\.gz|zip)$/i;
const PATH_IN_ARCHIVE = /^(.*?\.(?:tar|tgz|tar\.gz|zip))[\\/](.*)$/is;

export async function withArchives(paths: readonly string[], context: LogContext): Promise<LogContext> {
  const { files, budget } = context;
  const listings = new Map<string, readonly string[]>();
  const members = new Map<string, () => TextFile>();
  let usedBytes = 0;
  /** Returns the paths of the members, or the path itself if it is not a readable archive. */
  const expand = async (path: string): Promise<readonly string[]> => {
    let archive: Archive | undefined;
    try {
      archive = await files.unpack?.(path, { budget, usedBytes });
    } catch (error) {
      if (!(error instanceof FailureError)) throw error;
      // A refused archive is reported like any other unreadable file. A path that cannot be opened fails when it is read.
      if (attempt(() => files.read(path, () => undefined)).ok) members.set(path, () => refusedFile(error));
    }
    if (archive === undefined) return [path];
    usedBytes += archive.memoryBytes;
    const opened = new Map(archive.members);
    for (const { name, reason, isLink } of archive.unreadable) {
      // Bundles have many links to system files, which hide no failure.
      if (isLink && !isNamedLikeLog(name)) continue;
      const label = opened.has(name) ? `${name} (unreadable)` : name;
      opened.set(label, () => refusedFile(unreadableMember(`${path}/${name}`, reason)));
    }
    for (const [name, open] of opened) members.set(`${path}/${name}`, open);
    return [...opened.keys()].map((name) => `${path}/${name}`);
  };
  const listInArchive = async (path: string): Promise<readonly string[]> => {
    const [, archive, inner = ''] = PATH_IN_ARCHIVE.exec(path) ?? [];
    if (archive === undefined || attempt(() => files.read(path, () => undefined)).ok) return [];
    const folder = `${archive}/${inner.replaceAll('\\', '/')}/`.replace(/\/+$/, '/');
    return (await expand(archive)).filter((name) => `${name}/`.startsWith(folder));
  };
  for (const path of new Set(paths)) {
    const listed: (readonly string[])[] = [];
    for (const file of files.list(path)) {
      const inArchive = file === path ? await listInArchive(path) : [];
      if (inArchive.length > 0) listed.push(withoutHiddenFolders(inArchive));
      else listed.push(file === path || ARCHIVE_NAME.test(file) ? withoutHiddenFolders(await expand(file)) : [file]);
    }
    listings.set(path, listed.flat());
  }
  const withMembers: TextFiles = {
    list: (path) => listings.get(path) ?? files.list(path),
    read: (path, use) => {
      const open = members.get(path);
      return open === undefined ? files.read(path, use) : use(open());
    },
  };
  return { ...context, files: withSmallFilesKept(withMembers) };
}

function unreadableMember(path: string, reason: string): FailureError {
  return new FailureError({
    code: 'file/unreadable',
    message: `the file is ${reason}`,
    received: path,
    expected: 'a regular file in a tar archive, or a stored or deflated one in a zip archive',
    nextStep: 'Extract the files that you need, and pass their folder.',
  });
}

function refusedFile(error: FailureError): TextFile {
  const refuse = (): never => {
    throw error;
  };
  return { bytes: 0, bytesRead: 0, chunks: { [Symbol.iterator]: refuse } };
}

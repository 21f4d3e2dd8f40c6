/** Reads the folder of an etcd robustness report, in which each client has its own file, as one history. */

import type { Remark } from '../../src/engines/histories/history.ts';
import { isEtcdClientFile, reportFolderOf } from '../../src/engines/histories/readers/etcd-paths.ts';
import type { TextFiles } from '../../src/kernel/call-services.ts';
import { attempt, fail } from '../../src/kernel/failure.ts';
import { suggestCall } from '../../src/kernel/suggested-call.ts';

interface Report {
  readonly texts: readonly string[];
  readonly remarks: readonly Remark[];
}

/** Returns the text of the clients' files in the order of their paths, or undefined if `path` is no such folder. */
export function readReportFolder(path: string, files: TextFiles): Report | undefined {
  if (isEtcdClientFile(path)) failOnPart(path, 'this file has the requests of only one client', reportFolderOf(path));
  const listed = attempt(() => files.list(path));
  const clients = listed.ok ? listed.value.filter(isEtcdClientFile).sort() : [];
  const [first] = clients;
  if (first === undefined) return undefined;
  if (clients.some((client) => reportFolderOf(client) !== reportFolderOf(first)))
    failOnPart(path, 'the folder has several reports', reportFolderOf(first));
  const texts = clients.map((client) => files.read(client, ({ chunks }) => [...chunks].join('').replace(/\n?$/, '\n')));
  const unused = { remedy: 'restore the file, or remove it if the client made no request' };
  const remarks = clients
    .filter((_, index) => texts[index]?.trim() === '')
    .map((client) => ({ line: 1, kind: 'empty_file', text: `the file ${client} is empty`, unused }));
  return { texts, remarks };
}

function failOnPart(path: string, message: string, folder: string): never {
  return fail('input/invalid', {
    message,
    path: 'path',
    received: path,
    expected: 'the folder of one etcd robustness report',
    ...suggestCall('For example', 'check_history', { path: folder }),
  });
}

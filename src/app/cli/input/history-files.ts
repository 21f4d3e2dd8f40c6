/**
 * Selects the histories among the files that the user specified. In a Jepsen store folder, `history.edn` is the
 * history; the text dump, log and results next to it are duplicates or not histories. The folder of an etcd robustness
 * report is one history.
 */

import { statSync } from 'node:fs';
import { basename, dirname, extname } from 'node:path';
import { isEtcdClientFile, reportFolderOf } from '../../../engines/histories/readers/etcd-paths.ts';
import { isInside } from '../../../runtime/files/is-inside.ts';
import { expandFiles } from './expand-files.ts';
import { STANDARD_INPUT } from './read-input.ts';

export interface HistoryFile {
  readonly path: string;
  /**
   * Whether the user specified the file or its name marks it as a history. Other files in a folder are skipped if they
   * are not histories.
   */
  readonly isExpected: boolean;
}

export interface HistoryFiles {
  readonly files: readonly HistoryFile[];
  /** Files beside or below the history of a Jepsen store folder, which are not read. */
  readonly skipped: readonly string[];
}

/** In priority order: the first name that exists is the folder's history. */
const NAMES = ['history.edn', 'history.jsonl', 'history.json', 'history.csv', 'history.txt', 'jepsen.log'];

const EXTENSIONS: ReadonlySet<string> = new Set(['.edn', '.jsonl', '.ndjson', '.csv', '.tsv']);
/** Jepsen's verdict and test map. */
const NOT_HISTORIES: ReadonlySet<string> = new Set(['results.edn', 'test.edn', 'results.json', 'test.json']);

export function historyFiles(sources: readonly string[]): HistoryFiles {
  const found = new Map<string, HistoryFile>();
  const seen = new Set<string>();
  for (const source of sources) {
    const isFolder = source !== STANDARD_INPUT && statSync(source, { throwIfNoEntry: false })?.isDirectory() === true;
    const files = expandFiles([source], 'histories');
    const reports = new Set(files.filter(isEtcdClientFile).map(reportFolderOf));
    for (const path of reports) found.set(path, { path, isExpected: true });
    const others = files.filter((file) => !reports.has(reportFolderOf(file)));
    for (const path of others) seen.add(path);
    for (const path of isFolder ? selectHistories(outside(reports, others)) : others) {
      found.set(path, { path, isExpected: !isFolder || isHistoryName(path) || found.get(path)?.isExpected === true });
    }
  }
  return { files: [...found.values()], skipped: [...seen].filter((path) => !found.has(path)) };
}

/** A report also has the data folders and logs of its servers. */
function outside(folders: ReadonlySet<string>, files: readonly string[]): readonly string[] {
  return files.filter((file) => [...folders].every((folder) => !isInside(folder, file)));
}

function isHistoryName(path: string): boolean {
  const name = nameOf(path);
  return NAMES.includes(name) || (EXTENSIONS.has(extname(name)) && !NOT_HISTORIES.has(name));
}

function nameOf(path: string): string {
  return basename(path).replace(/\.gz$/, '');
}

/** Another recording in the same format, such as `run2.jsonl` beside `history.jsonl`. */
function isPeer(file: string, history: string): boolean {
  return isHistoryName(file) && extname(nameOf(file)) === extname(nameOf(history));
}

export function selectHistories(files: readonly string[]): readonly string[] {
  const histories = new Map<string, string>();
  for (const name of NAMES) {
    for (const file of files) {
      const folder = dirname(file);
      if (nameOf(file) === name && !histories.has(folder)) histories.set(folder, file);
    }
  }
  return files.filter((file) => {
    // Node logs are in subfolders, so search upward for a folder with a history.
    for (let folder = dirname(file); ; folder = dirname(folder)) {
      const history = histories.get(folder);
      if (history !== undefined) return history === file || isPeer(file, history);
      if (dirname(folder) === folder) return true;
    }
  });
}

/** Once all symptoms of a finding are known, its test gets the finding's id as its name, and its cases for `verify`. */
import { type Document, parseDocument } from 'yaml';
import { fileIdOf } from '../../../src/engines/services/findings/finding-id.ts';
import type { SavedCases } from '../../../src/engines/services/plans/saved-cases.ts';
import type { ServerServices } from '../../../src/kernel/server-services.ts';
import type { SavedTest } from './save-finding.ts';

type Paths = Pick<SavedTest, 'test_file' | 'scenario_file'>;

interface Move {
  readonly field: keyof Paths;
  readonly from: string;
  readonly to: string;
  readonly edit: (text: string) => string;
}

const FILE_NAME = /[^/]*$/;

export function movesOf(paths: Paths, id: string, { names, recorded }: SavedCases): Move[] {
  const move = (field: keyof Paths, suffix: string, change: (document: Document) => void): Move[] => {
    const from = paths[field];
    const edit = (text: string): string => {
      const document = parseDocument(text);
      change(document);
      return document.toString({ lineWidth: 0 });
    };
    return from === undefined ? [] : [{ field, from, to: from.replace(FILE_NAME, fileIdOf(id) + suffix), edit }];
  };
  return [
    ...move('test_file', '.yaml', (document) => {
      if (names.length === 1) return;
      document.setIn(['finding', 'cases'], names);
      if (recorded) document.setIn(['finding', 'recorded'], recorded);
      else document.deleteIn(['finding', 'recorded']);
    }),
    ...move('scenario_file', '.scenario.yaml', (document) =>
      document.set('file', String(document.get('file')).replace(FILE_NAME, `${fileIdOf(id)}.yaml`)),
    ),
  ];
}

/** Moves the files, and updates `paths`. */
export async function completeTest(
  paths: Paths,
  id: string,
  cases: SavedCases,
  { readTestFile, writeFile, removeFile }: Pick<ServerServices, 'readTestFile' | 'writeFile' | 'removeFile'>,
): Promise<void> {
  const nameOf = (path: string): string => path.slice(path.search(FILE_NAME));
  try {
    for (const { field, from, to, edit } of movesOf(paths, id, cases)) {
      const { directory, text } = await readTestFile({ file: from });
      writeFile(directory, nameOf(to), edit(text));
      if (to !== from) removeFile(directory, nameOf(from));
      paths[field] = to;
    }
  } catch {
    // The user may have deleted the test before the scan resumed.
  }
}

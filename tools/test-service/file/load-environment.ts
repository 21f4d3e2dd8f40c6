/** Resolves the key `environment`, by which a test uses the services, stores and folder of another test file. */
import type { ServerServices, TestFile } from '../../../src/kernel/server-services.ts';
import { reject } from './reject-field.ts';

/** These keys say what one test does, and are not inherited. */
const TEST_KEYS = [
  'description',
  'secrets',
  'setup',
  'actions',
  'never',
  'finally',
  'finding',
  'scan',
  'upgrade',
  'retry',
  'faults',
  'strict',
  'depth',
  'seconds',
];

export interface ResolvedFile extends TestFile {
  /** The path of the file that has the environment, and whose folder is `directory`. */
  readonly environment: string;
  /** The file as written. */
  readonly own: TestFile;
  /** The call has supplied actions or checks. */
  readonly isInline?: true;
  /** The secrets of the recording that the document contains. */
  readonly maskedValues?: readonly string[];
}

/** A key of the test replaces that of its environment. */
export async function withEnvironment(
  source: TestFile,
  { readTestFile }: Pick<ServerServices, 'readTestFile'>,
): Promise<ResolvedFile> {
  const { environment: path, ...own } = Object(source.document) as Record<string, unknown>;
  if (typeof path !== 'string') return { ...source, environment: fileOf(source), own: source };
  const base = await readTestFile({ file: path.startsWith('/') ? path : `${source.directory}/${path}` });
  const keys = Object.entries(Object(base.document));
  if (keys.some(([key]) => key === 'environment'))
    reject('environment', 'that file has no environment of its own', path, 'the file that it names as its environment');
  const inherited = Object.fromEntries(keys.filter(([key]) => !TEST_KEYS.includes(key)));
  return {
    ...source,
    directory: base.directory,
    document: { ...inherited, ...own },
    environment: fileOf(base),
    own: source,
  };
}

/** The keys of a document that a test with this environment must repeat. */
export function uninheritedKeys(document: object): Record<string, unknown> {
  return Object.fromEntries(Object.entries(document).filter(([key]) => TEST_KEYS.includes(key)));
}

/** The name of a test file may be that of its folder. */
export function fileOf({ name, directory }: TestFile): string {
  const last = name.replace(/.*\//s, '');
  const isFolder = /^\.{0,2}$/.test(last) || (directory.endsWith(`/${last}`) && !/\.(?:ya?ml|json)$/i.test(last));
  return `${directory}/${isFolder ? 'quorate.yaml' : last}`;
}

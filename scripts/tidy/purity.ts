/**
 * Engines see no clock, no randomness, no input and no output: same input, same bytes out.
 */
import { type Complaint, isTest, type SourceFile } from './source-file.ts';

const PURE_FOLDERS = [
  'src/kernel/',
  'src/engines/quorum/',
  'src/engines/availability/',
  'src/engines/histories/',
  'src/engines/protocols/',
  'src/engines/simulator/',
  'src/engines/model-checker/',
  'src/engines/logs/',
  'src/engines/retry/',
  'src/engines/elections/',
  'src/engines/consistency/',
  'src/engines/partitioning/',
  'src/engines/conflicts/',
  'src/engines/transactions/',
  'src/engines/recovery/',
  'src/render/diagrams/',
  'src/catalog/knowledge/',
  'tools/design/',
];

/**
 * Writes programs for others as text, and those may wait and draw. The lint of globals sees the difference and holds
 * there too.
 */
const PROGRAM_WRITERS = 'src/engines/retry/targets/';

const IMPURE: readonly (readonly [RegExp, string])[] = [
  [/\bnew Date\b|\bDate\s*[.(]/, 'reads the clock'],
  [/\bperformance\.(?:now|timeOrigin|mark)\b/, 'reads the clock'],
  [/\bMath\.random\b/, 'uses unseeded randomness'],
  [/\bcrypto\s*\./, 'uses unseeded randomness'],
  [/\bset(?:Timeout|Interval|Immediate)\b/, 'waits'],
  [/\bprocess\s*\./, 'touches the process'],
  [/\bconsole\s*\./, 'writes to the console'],
  [/\bfetch\s*\(/, 'reaches the network'],
  [/\b(?:toLocale\w+|localeCompare|Intl)\b/, 'depends on the locale'],
];

export function purityComplaints({ path, text }: SourceFile): Complaint[] {
  if (!PURE_FOLDERS.some((folder) => path.startsWith(folder)) || !path.endsWith('.ts') || isTest(path)) return [];
  if (path.endsWith('.generated.ts') || path.startsWith(PROGRAM_WRITERS)) return [];
  const source = withoutComments(text);
  return IMPURE.filter(([pattern]) => pattern.test(source)).map(([, complaint]) => ({ path, complaint }));
}

/** Comments may talk about clocks. A `//` inside a string goes too, which only hides what follows it on that line. */
export function withoutComments(source: string): string {
  return source.replaceAll(/\/\*.*?\*\//gs, '').replaceAll(/\/\/.*$/gm, '');
}

/**
 * Coverage of the user's Go packages. Each package gets a byte array that its probes set. The array starts with a marker,
 * by which the host finds it in the program's memory, so recording needs no call and no initialization.
 */
import { readFileSync } from 'node:fs';
import type { FileCoverage } from '../../../kernel/code-coverage.ts';
import { insertProbes } from './coverage-probes.ts';
import { tokenize } from './tokens.ts';

const FLAGS = 'quorateRan';
const GENERATED = /^\/\/ Code generated .* DO NOT EDIT\.\r?$/m;

export interface CoveredFile extends Omit<FileCoverage, 'ran'> {
  readonly marker: string;
  /** The index of the file's first flag in the array. */
  readonly offset: number;
}

export interface InstrumentedFile extends CoveredFile {
  readonly code: string;
}

/** `paths` are the files of one package, in the order in which they are compiled. */
export function instrumentPackage(paths: readonly string[], packageIndex: number): InstrumentedFile[] {
  const marker = `<quorate coverage ${packageIndex}>`;
  let length = marker.length;
  const [first, ...rest] = paths.map((path) => {
    const source = readFileSync(path, 'utf8');
    const offset = length;
    const { code, sites } = GENERATED.test(source)
      ? { code: source, sites: [] }
      : insertProbes(source, (site) => `${FLAGS}[${offset + site}]=1`);
    length += sites.length;
    return { path, sites, marker, offset, code };
  });
  const declaration = `var ${FLAGS}=[${length}]uint8{${Buffer.from(marker).join()}}`;
  return first === undefined ? [] : [{ ...first, code: declareFirst(first.code, declaration) }, ...rest];
}

/** Any later position would delay the variables whose initializers reach a probe, and so change their order. */
function declareFirst(code: string, declaration: string): string {
  const tokens = tokenize(code).filter(({ text }) => text !== ';');
  // The declaration joins the line of the last import, because a directive such as `//go:embed` may follow it.
  const { end = 0 } = tokens.find((_, index) => /^(?:var|const|type|func|)$/.test(tokens[index + 1]?.text ?? '')) ?? {};
  return `${code.slice(0, end)};${declaration}${code.slice(end)}`;
}

export class CoverageRecorder {
  private readonly files: readonly (CoveredFile & FileCoverage)[];
  private readonly addresses = new Map<string, number>();

  constructor(files: readonly CoveredFile[]) {
    this.files = files.map((file) => ({ ...file, ran: new Uint8Array(file.sites.length) }));
  }

  /** Moves the flags out of an instance's memory. */
  collect(memory: Buffer): void {
    for (const { marker, offset, ran } of this.files) {
      const address = this.addresses.get(marker) ?? memory.indexOf(marker);
      this.addresses.set(marker, address);
      // The linker discards the array of a package without reachable functions.
      if (address < 0) continue;
      for (let site = 0, flag = address + offset; site < ran.length; site++, flag++) {
        if (memory[flag] !== 0) ran[site] = 1;
        memory[flag] = 0;
      }
    }
  }

  take(): FileCoverage[] {
    const taken = this.files.map(({ path, sites, ran }) => ({ path, sites, ran: ran.slice() }));
    for (const { ran } of this.files) ran.fill(0);
    return taken;
  }
}

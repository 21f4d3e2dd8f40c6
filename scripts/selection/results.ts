/**
 * Records the result of a test under the hash of its inputs. A pass therefore applies to any commit with the same
 * inputs, whatever its history. Results stay outside the repository, where a commit cannot edit them.
 */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TestModule } from 'vitest/node';
import { IS_FULL_SIZE } from '../testdata/test-size.ts';
import { InputGraph, type Tree } from './inputs.ts';

const ENVIRONMENT = [process.platform, process.arch, process.versions.node.split('.')[0], IS_FULL_SIZE].join();

const hash = (content: Buffer | string): string => createHash('sha256').update(content).digest('hex').slice(0, 24);

/** The results that apply to the working tree as it was at construction. */
export class Results {
  readonly files: readonly string[];
  private readonly graph: InputGraph;
  private readonly cache: string;
  private readonly hashes: ReadonlyMap<string, string>;

  constructor(root: string, cache: string) {
    const tree = readTree(root);
    this.files = [...tree.keys()];
    this.graph = new InputGraph(tree);
    this.hashes = new Map([...tree].map(([path, content]) => [path, hash(content)]));
    this.cache = cache;
  }

  keyOf(entry: string): string {
    const inputs = this.graph.inputsOf(entry).map((path) => `${path} ${this.hashes.get(path)}`);
    return hash([ENVIRONMENT, entry, ...inputs].join('\n'));
  }

  hasPassed(entry: string): boolean {
    const path = join(this.cache, this.keyOf(entry));
    return existsSync(path) && readFileSync(path, 'utf8') === 'passed';
  }

  record(entry: string, result: 'passed' | 'failed'): void {
    mkdirSync(this.cache, { recursive: true });
    writeFileSync(join(this.cache, this.keyOf(entry)), result);
  }
}

/** A skipped test might fail once its prerequisite is installed, so its file has not passed. */
export function hasPassedEveryTest(module: TestModule): boolean {
  return (
    module.state() === 'passed' && [...module.children.allTests()].every((test) => test.result().state === 'passed')
  );
}

/** Includes uncommitted files and the generated modules. */
function readTree(root: string): Tree {
  const args = ['ls-files', '-z', '--cached', '--others', '--exclude-standard', '--exclude=!*.generated.ts'];
  const paths = execFileSync('git', args, { cwd: root, encoding: 'utf8', maxBuffer: 2 ** 26 }).split('\0');
  const isFile = (path: string): boolean => statSync(join(root, path), { throwIfNoEntry: false })?.isFile() === true;
  return new Map(paths.filter(isFile).map((path) => [path, readFileSync(join(root, path))]));
}

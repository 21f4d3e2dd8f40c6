/**
 * Computes the files that a test depends on: the transitive closure of its imports and of the paths that it names,
 * corrected by `rules.ts`. A data file that no module names is an input of every test.
 */
import { posix } from 'node:path';
import { importsOf, resolveImport } from '../imports.ts';
import { pathsNamedIn } from './references.ts';
import { GENERATOR, IMPLICIT_INPUTS, REGISTRY, SHARED_INPUTS, TOOL_CALLER, UNTESTED } from './rules.ts';

/** The content of each file, by its path from the root of the repository. */
export type Tree = ReadonlyMap<string, Buffer | string>;

const isModule = (path: string): boolean => /\.[cm]?[jt]s$/.test(path) && !path.includes('.generated.');
const isTest = (path: string): boolean => path.endsWith('.test.ts');
const isProduct = (path: string): boolean =>
  /^(?:src|tools)\//.test(path) && !isTest(path) && !/\/testdata\//.test(path);

export class InputGraph {
  private readonly tree: Tree;
  /** The files in each folder, without tests. A file maps to itself. */
  private readonly contents = new Map<string, string[]>();
  /** The files and folders that each module uses directly. */
  private readonly edges = new Map<string, string[]>();
  private readonly shared: readonly string[];

  constructor(tree: Tree) {
    this.tree = tree;
    for (const file of tree.keys())
      for (let path = file; path !== '.' && !isTest(file); path = posix.dirname(path)) {
        if (!this.contents.has(path)) this.contents.set(path, []);
        this.contents.get(path)?.push(file);
      }
    for (const file of tree.keys()) if (file.endsWith('.ts') || isModule(file)) this.edges.set(file, this.usedBy(file));
    this.shared = [...this.expand(SHARED_INPUTS), ...this.unnamedData()];
  }

  /** The sorted inputs of a test file or a script, including itself. */
  inputsOf(entry: string): string[] {
    const inputs = new Set([entry]);
    const follow = (): void => {
      for (const file of inputs)
        for (const next of file === GENERATOR ? [] : this.expand(this.edges.get(file) ?? []))
          if (file !== TOOL_CALLER || next !== REGISTRY) inputs.add(next);
    };
    follow();
    if (inputs.has(TOOL_CALLER)) {
      for (const tool of this.toolsNamedIn([...inputs])) inputs.add(tool);
      follow();
    }
    return [...new Set([...inputs, ...this.shared])].sort();
  }

  private usedBy(module: string): string[] {
    const source = String(this.tree.get(module));
    const imports = importsOf(source).flatMap((each) =>
      each.typeOnly ? [] : (resolveImport(module, each.specifier) ?? []),
    );
    const named = isModule(module) ? this.namedBy(module, source) : [];
    // A fixture program may load its neighbors, and a module may compute the name of a fixture.
    const fixtures = [module, ...named].filter(
      (path) => path.includes('/testdata/') && this.tree.has(path) && (path === module || !path.endsWith('.ts')),
    );
    const folders = [
      ...fixtures.map((path) => posix.dirname(path)),
      ...(isTest(module) ? [posix.join(module, '../testdata')] : []),
    ];
    const data = this.expand([...new Set(folders)]).filter((path) => !/\.(?:ts|md)$/.test(path));
    return [...new Set([...imports, ...named, ...data, ...(IMPLICIT_INPUTS[module] ?? [])])].filter((path) =>
      this.contents.has(path),
    );
  }

  private namedBy(module: string, source: string): string[] {
    if (!isProduct(module)) return pathsNamedIn(module, source);
    // Other paths in the product belong to messages or to the user's project.
    const lines = source.split('\n').filter((line) => line.includes('import.meta.url'));
    return pathsNamedIn(module, lines.join('\n')).filter((path) => this.tree.has(path));
  }

  private expand(paths: readonly string[]): string[] {
    return paths.flatMap((path) => this.contents.get(path) ?? []);
  }

  private unnamedData(): string[] {
    // A test that lists all sources does not explain who reads a data file.
    const named = new Set(
      this.expand(
        [...new Set([...this.edges.values(), UNTESTED].flat())].filter((path) => !/^(?:src|tools)$/.test(path)),
      ),
    );
    return [...this.tree.keys()].filter((path) => !named.has(path) && !/\.(?:ts|md)$/.test(path));
  }

  /** Returns all tools if the test names none, or if it may follow the calls that a result suggests. */
  private toolsNamedIn(inputs: readonly string[]): string[] {
    const sources = inputs.filter((path) => !isProduct(path) && path !== TOOL_CALLER);
    const text = sources.map((path) => this.tree.get(path)).join('\n');
    const tools = (this.edges.get(REGISTRY) ?? []).filter((path) => path.endsWith('/tool.ts'));
    const named = tools.filter((path) => text.includes(posix.basename(posix.dirname(path)).replaceAll('-', '_')));
    return named.length === 0 || text.includes('next_calls') ? [REGISTRY] : named;
  }
}

/** Reads JavaScript and TypeScript into a `ModuleSyntax`. */
import { type AnyNode, type Function as FunctionNode, type Program, parse } from 'acorn';
import {
  Declarations,
  exportsObject,
  isFunction,
  isPassive,
  nameOf,
  rangeOf,
  routeOf,
  splitBindings,
} from './javascript-declarations.ts';
import { referencesOf } from './javascript-references.ts';
import { parseTypeScript } from './parse-typescript.ts';
import type { FunctionSyntax, ModuleReferences, ModuleSyntax, StatementSyntax } from './syntax.ts';

const FORMATTING = ['start', 'end', 'loc', 'raw', 'shorthand', 'directive'];
/** The fields that hold statements or members. */
const BLOCK =
  /^(?:(?:\w+Statement|SwitchCase|CatchClause|ClassBody|StaticBlock)\.(?:body|consequent|alternate|cases)|ObjectExpression\.properties)$/;
/** Sucrase erases a namespace with its code. */
const NAMESPACE = /^\s*(?:export\s+)?(?:namespace|module)\s+[\w$.]+\s*\{/m;

interface Place {
  readonly path: string;
  readonly declares: readonly string[];
  readonly parent?: AnyNode;
}

interface Parts {
  readonly lines: number[];
  readonly functions: FunctionSyntax[];
  readonly blocks: AnyNode[][];
}

/** Undefined for syntax that acorn lacks. That includes decorators, whose metadata depends on the types. */
export function parseJavaScript(name: string, source: string): ModuleSyntax | undefined {
  return readProgram(name, source, (program) => new Reader(program).read());
}

export function parseReferences(name: string, source: string): ModuleReferences | undefined {
  return readProgram(name, source, (program) => referencesOf(name, program));
}

function readProgram<Result>(name: string, source: string, read: (program: Program) => Result): Result | undefined {
  const isTyped = /\.[cm]?ts$/.test(name);
  if (isTyped && NAMESPACE.test(source)) return undefined;
  for (const sourceType of ['module', 'commonjs'] as const)
    try {
      const parseCode = (code: string): Program => parse(code, { ecmaVersion: 'latest', sourceType, locations: true });
      return read(isTyped ? parseTypeScript(source, parseCode) : parseCode(source));
    } catch (error) {
      if (!isTyped && !(error instanceof SyntaxError || error instanceof RangeError)) throw error;
    }
  return undefined;
}

class Reader {
  private readonly program: Program;
  private readonly declarations: Declarations;
  private readonly names = new Set<string>();

  constructor(program: Program) {
    this.program = program;
    this.declarations = new Declarations(program);
  }

  read(): ModuleSyntax {
    const statements = this.statementsOf(this.program.body, { path: '', declares: [], parent: this.program });
    return { names: [...this.names], statements };
  }

  private statementsOf(block: readonly AnyNode[], place: Place = { path: '', declares: [] }): StatementSyntax[] {
    return block.flatMap(splitBindings).flatMap((node) => {
      if (node.type === 'EmptyStatement') return [];
      const parts: Parts = { lines: [], functions: [], blocks: [] };
      const text = `${place.path} ${this.print(node, parts)}`;
      const own = this.declarations.declaredBy(node, place.parent);
      for (const name of own) this.names.add(name);
      const declares = [...own, ...place.declares];
      const inner = { parent: node, declares: exportsObject(node) ? [] : declares };
      const { lines, functions } = parts;
      return [
        { text, lines, functions, declares, isPassive: place.parent === this.program && isPassive(node) },
        ...parts.blocks.flatMap((each, index) =>
          this.statementsOf(each, { ...inner, path: `${place.path}/${own.join()}:${index}` }),
        ),
      ];
    });
  }

  /** Collects the functions and blocks of the value in `parts`, and prints the rest. */
  private print(value: unknown, parts: Parts, parent?: AnyNode): string {
    if (Array.isArray(value)) return `[${value.map((each) => this.print(each, parts, parent)).join()}]`;
    if (typeof value === 'bigint') return `${value}n`;
    if (typeof value !== 'object' || value === null || !('type' in value)) return JSON.stringify(value);
    const node = value as AnyNode;
    if (isFunction(node)) {
      parts.functions.push(this.functionOf(node, parent));
      return `${node.type}(${nameOf(node)})`;
    }
    if (node.type === 'Identifier') this.names.add(node.name);
    if (node.loc && node.type !== 'BlockStatement') parts.lines.push(node.loc.start.line);
    const fields = Object.entries(node).flatMap(([field, child]) => {
      if (FORMATTING.includes(field)) return [];
      if (BLOCK.test(`${node.type}.${field}`)) return `block ${parts.blocks.push(blockOf(child))}`;
      // A formatter may add or remove the quotes of a key.
      if (field === 'key' && node.type === 'Property' && !node.computed)
        return `key:${JSON.stringify(child.name ?? String(child.value))}`;
      return `${field}:${this.print(child, parts, node)}`;
    });
    return `{${fields.sort().join()}}`;
  }

  private functionOf(node: AnyNode & FunctionNode, parent: AnyNode | undefined): FunctionSyntax {
    // The parameters may have functions and objects of their own, like the elements of an array.
    const signature = {
      type: 'ArrayPattern',
      elements: node.params,
      async: node.async,
      generator: node.generator,
      start: 0,
      end: 0,
    } as const;
    return {
      name: nameOf(node) || (parent ? (routeOf(parent)[0] ?? nameOf(parent)) : ''),
      ...rangeOf(node, parent),
      statements: [
        ...this.statementsOf([signature]).map((each) => ({ ...each, lines: [] })),
        ...this.statementsOf(blockOf(node.body)),
      ],
    };
  }
}

function blockOf(value: AnyNode | AnyNode[] | null): AnyNode[] {
  if (value === null || Array.isArray(value)) return value ?? [];
  return value.type === 'BlockStatement' ? value.body : [value];
}

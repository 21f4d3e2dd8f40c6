/** Lists the functions of a JavaScript file, and the names that each one uses. */
import type { AnyNode, Function as FunctionNode, Program } from 'acorn';
import { asHttpMethod } from '../../../../kernel/services/code-change.ts';
import { childrenOf } from '../../../sandboxes/javascript/loader/syntax-tree.ts';
import { moduleNameOf } from '../named-files.ts';
import { isFunction, isLoad, nameOf, rangeOf } from './javascript-declarations.ts';
import type { ModuleReferences, SiteSyntax } from './syntax.ts';

const IDENTIFIER = /^[\w$]+$/;
const SEQUENCE = /^(?:(?:If|Block|Expression|Return)Statement|(?:Member|Await)Expression)$/;

export function referencesOf(path: string, program: Program): ModuleReferences {
  const reader = new Reader(defaultExportOf(path), new Set(program.body.flatMap(calleesOf)));
  reader.visit(program, {});
  return { functions: reader.functions, mentions: reader.mentions };
}

class Reader {
  readonly functions: ModuleReferences['functions'][number][] = [];
  readonly mentions: ModuleReferences['mentions'][number][] = [];
  private readonly defaultExport: string;
  private readonly startupCallees: ReadonlySet<AnyNode>;

  constructor(defaultExport: string, startupCallees: ReadonlySet<AnyNode>) {
    this.defaultExport = defaultExport;
    this.startupCallees = startupCallees;
  }

  visit(node: AnyNode, site: SiteSyntax, parent?: AnyNode): void {
    const { owner } = site;
    if (isFunction(node)) this.visitFunction(node, site, parent);
    else if (this.startupCallees.has(node)) this.mention(nameOf(node), { isStartupCall: true });
    else if (isLoad(node))
      this.mention(defaultExportOf(textOf(childrenOf(node).at(-1))), site.alias ? site : undefined);
    else if (node.type === 'Identifier' || node.type === 'PrivateIdentifier') this.mention(node.name, site);
    else if (node.type === 'Literal') this.mention(IDENTIFIER.exec(textOf(node))?.[0] ?? '', site);
    else if (node.type === 'ImportDeclaration')
      for (const each of node.specifiers) {
        const name = each.type === 'ImportSpecifier' ? nameOf(each.imported) : defaultExportOf(textOf(node.source));
        this.mention(name, { alias: each.local.name });
      }
    else if (node.type === 'CallExpression' && textOf(node.arguments[0]).startsWith('/')) {
      this.visit(node.callee, site, node);
      const route = { path: textOf(node.arguments[0]), registrar: nameOf(node.callee) };
      for (const each of node.arguments) this.visit(each, { owner, route }, node);
    }
    // An override calls the method of its base class only if something else calls the override.
    else if (node.type !== 'MemberExpression' || node.object.type !== 'Super') {
      const [value, alias] = this.bindingOf(node, site, parent) ?? [];
      if (!alias) for (const child of childrenOf(node)) this.visit(child, site, node);
      else if (value) this.visit(value, { owner, method: site.method, alias }, node);
    }
  }

  private visitFunction(node: AnyNode & FunctionNode, site: SiteSyntax, parent: AnyNode | undefined): void {
    const isDeclaration = node.type === 'FunctionDeclaration' && site.alias === undefined;
    const owner = this.functions.length;
    this.functions.push({ name: nameOf(node), ...rangeOf(node, parent), sites: isDeclaration ? [] : [site] });
    for (const child of node.params) this.visit(child, { owner }, node);
    let isDispatching = true;
    for (const child of node.body.type === 'BlockStatement' ? node.body.body : [node.body]) {
      const method: string | undefined =
        isDispatching && child.type === 'IfStatement' && !child.alternate ? methodOf(child.test) : undefined;
      this.visit(child, { owner, method }, node);
      // After a call has been answered, the method may be that of the call.
      isDispatching &&= method !== undefined || !hasAwait(child);
    }
  }

  /** The value to which the node gives a name, and that name. */
  private bindingOf(
    node: AnyNode,
    site: SiteSyntax,
    parent: AnyNode | undefined,
  ): readonly [AnyNode | null | undefined, string] | undefined {
    switch (node.type) {
      case 'VariableDeclarator':
        return node.id.type === 'Identifier' ? [node.init, node.id.name] : undefined;
      case 'AssignmentExpression':
        return [node.right, nameOf(node) === 'exports' ? this.defaultExport : nameOf(node)];
      case 'ExportDefaultDeclaration':
        return [node.declaration, this.defaultExport];
      case 'ExportSpecifier':
        return [node.local, nameOf(node)];
      case 'MethodDefinition':
      case 'PropertyDefinition':
        return [node.value, nameOf(node)];
      case 'Property':
        if (parent?.type === 'ObjectPattern') return [node.key, nameOf(node.value)];
        // A function that receives an object may call any of its members.
        return site.alias === undefined ? undefined : [node.value, nameOf(node)];
      default:
        return undefined;
    }
  }

  private mention(name: string, site: SiteSyntax | undefined): void {
    if (name !== '' && site !== undefined) this.mentions.push({ ...site, name });
  }
}

/** An importer gives a default export any name, so the name of the module stands for it. No variable has this name. */
function defaultExportOf(path: string): string {
  return `./${moduleNameOf(path)}`;
}

/** The names that a statement calls in sequence, as in `if (require.main === module) connect().then(() => main())`. */
function calleesOf(node: AnyNode): AnyNode[] {
  if (node.type !== 'CallExpression') return SEQUENCE.test(node.type) ? childrenOf(node).flatMap(calleesOf) : [];
  const { callee } = node;
  const next = nameOf(callee) === 'then' ? node.arguments[0] : callee;
  const continuation = next && isFunction(next) ? calleesOf(next.body) : [];
  return [...(callee.type === 'Identifier' ? [callee] : calleesOf(callee)), ...continuation];
}

/** The HTTP method that a condition requires. */
function methodOf(test: AnyNode): string | undefined {
  if (test.type === 'LogicalExpression' && test.operator === '&&') return methodOf(test.left) ?? methodOf(test.right);
  const isMethod = test.type === 'BinaryExpression' && test.operator.startsWith('==') && nameOf(test.left) === 'method';
  return isMethod ? asHttpMethod(textOf(test.right)) : undefined;
}

function hasAwait(node: AnyNode): boolean {
  return node.type === 'AwaitExpression' || childrenOf(node).some(hasAwait);
}

function textOf(node: AnyNode | undefined): string {
  return node?.type === 'Literal' && typeof node.value === 'string' ? node.value : '';
}

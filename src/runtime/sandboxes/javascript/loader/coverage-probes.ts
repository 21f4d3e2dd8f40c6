/** Finds the coverage sites of a module, and the insertions that record them. No insertion contains a line break. */
import type { AnyNode, Function as FunctionNode, Program } from 'acorn';
import type { CoverageSite } from '../../../../kernel/code-coverage.ts';
import { childrenOf, type Edit } from './syntax-tree.ts';

export interface Probes {
  readonly sites: readonly CoverageSite[];
  /** Insertions at the same offset must be applied in this order. */
  readonly edits: readonly Edit[];
}

/** The statements after one of these may be skipped, so they get their own probe. */
const BRANCHING =
  /^(?:If|Switch|Try|While|DoWhile|For|ForIn|ForOf|Labeled|Block|Return|Throw|Break|Continue)Statement$/;
/** Sucrase compiles `?.`, `??` and class fields to functions that are not in the user's source. */
const GENERATED_HELPER = /^_(?:async)?(?:nullishCoalesce|optionalChain(?:Delete)?)\d*$/i;
const GENERATED_METHOD = /(?:^|\.)__init(?:Static)?\d*$/;
const LITERAL_LENGTH_MAX = 40;

/** `flags` is the name of the byte array in which a probe sets its site's element. */
export function findProbes(program: Program, flags: string): Probes {
  const finder = new ProbeFinder(flags);
  finder.visitStatements(program.body, finder.addSite('block', program, -1), program.body.at(-1)?.end ?? 0);
  return finder;
}

class ProbeFinder implements Probes {
  readonly sites: (CoverageSite & { readonly lines: number[] })[] = [];
  readonly edits: Edit[] = [];
  private readonly flags: string;
  /** The visited node and its ancestors, innermost first. */
  private readonly path: AnyNode[] = [];

  constructor(flags: string) {
    this.flags = flags;
  }

  addSite(kind: CoverageSite['kind'], node: AnyNode, parent: number, name = ''): number {
    return this.sites.push({ kind, name, line: lineOf(node), endLine: node.loc?.end.line ?? 0, parent, lines: [] }) - 1;
  }

  /** The probe follows directives such as `'use strict'`. Without other statements, it is inserted at `end`. */
  visitStatements(body: readonly AnyNode[], site: number, end: number): void {
    const statements = body.filter((node) => !('directive' in node) && !isGeneratedHelper(node));
    this.insert(statements[0]?.start ?? end, `;${this.probe(site)};`);
    let current = site;
    for (const [index, statement] of statements.entries()) {
      if (BRANCHING.test(statements[index - 1]?.type ?? '')) {
        current = this.addSite('block', statement, site);
        this.insert(statement.start, `;${this.probe(current)};`);
      }
      if (!/^(?:FunctionDeclaration|EmptyStatement)$/.test(statement.type))
        this.sites[current]?.lines.push(lineOf(statement));
      this.visit(statement, current);
    }
  }

  private visit(node: AnyNode, site: number): void {
    this.path.unshift(node);
    if (node.type.includes('Function')) this.visitFunction(node as AnyNode & FunctionNode, site);
    else if (node.type === 'BlockStatement') this.visitBody(node, this.addSite('block', node, site));
    else if (node.type === 'CatchClause') this.visitBody(node.body, this.addSite('error', node, site, 'catch'));
    else if (node.type === 'SwitchCase' && node.consequent.length > 0)
      this.visitStatements(node.consequent, this.addSite('branch', node, site), node.end);
    else {
      for (const child of childrenOf(node)) {
        if (isBranch(child, node)) this.visitBody(child, this.addSite('branch', child, site));
        else this.visit(child, site);
      }
    }
    this.path.shift();
  }

  private visitFunction(node: AnyNode & FunctionNode, parent: number): void {
    const { body, params } = node;
    const name = functionName(this.path);
    const [, first, second] = this.path;
    const isGenerated = GENERATED_METHOD.test(name) || isHelperCall(first?.type === 'ArrayExpression' ? second : first);
    const site = isGenerated ? this.addSite('block', node, parent) : this.addSite('function', node, parent, name);
    for (const parameter of params) this.visit(parameter, site);
    if (body.type === 'BlockStatement') {
      this.visitBody(body, site);
      return;
    }
    // Unlike a comma expression, this needs no closing parenthesis, which could defeat automatic semicolon insertion.
    this.insert(body.start, `!(${this.probe(site)})?0:`);
    this.sites[site]?.lines.push(lineOf(body));
    this.visit(body, site);
  }

  private visitBody(body: AnyNode, site: number): void {
    if (body.type === 'BlockStatement') {
      this.visitStatements(body.body, site, body.end - 1);
    } else {
      this.insert(body.start, '{');
      this.visitStatements([body], site, body.end);
      this.insert(body.end, '}');
    }
  }

  private probe(site: number): string {
    return `${this.flags}[${site}]=1`;
  }

  private insert(offset: number, text: string): void {
    this.edits.push({ start: offset, end: offset, text });
  }
}

function lineOf(node: AnyNode): number {
  return node.loc?.start.line ?? 0;
}

function isBranch(child: AnyNode, parent: AnyNode): boolean {
  if (parent.type === 'IfStatement') return child !== parent.test;
  return /^(?:While|DoWhile|For)/.test(parent.type) && 'body' in parent && child === parent.body;
}

function isGeneratedHelper(node: AnyNode): boolean {
  return node.type === 'FunctionDeclaration' && GENERATED_HELPER.test(node.id?.name ?? '');
}

function isHelperCall(node: AnyNode | undefined): boolean {
  return node?.type === 'CallExpression' && GENERATED_HELPER.test(shortName(node.callee) ?? '');
}

/** Names a function after its declaration, the target of its assignment, or the call that receives it. */
function functionName([node, parent, , owner]: readonly AnyNode[]): string {
  return shortName(node) ?? (parent && nameFromContext(parent, owner)) ?? 'anonymous function';
}

function nameFromContext(parent: AnyNode, owner: AnyNode | undefined): string | undefined {
  switch (parent.type) {
    case 'VariableDeclarator':
      return shortName(parent.id);
    case 'AssignmentExpression':
    case 'AssignmentPattern':
      return shortName(parent.left);
    case 'Property':
      return shortName(parent.key);
    case 'MethodDefinition':
    case 'PropertyDefinition':
      return [shortName(owner) ?? [], shortName(parent.key) ?? 'method'].flat().join('.');
    case 'CallExpression':
    case 'NewExpression': {
      const [first] = parent.arguments;
      const label = first?.type === 'Literal' && typeof first.value === 'string' ? `('${shortName(first)}')` : '';
      const callee = shortName(parent.callee);
      return callee && `${callee}${label} callback`;
    }
    default:
      return undefined;
  }
}

function shortName(node: AnyNode | undefined): string | undefined {
  if (node?.type === 'Identifier') return node.name;
  if (node?.type === 'PrivateIdentifier') return `#${node.name}`;
  if (node?.type === 'Literal')
    return String(node.value).replace(/\s+/g, ' ').slice(0, LITERAL_LENGTH_MAX) || undefined;
  if (node?.type === 'MemberExpression') return shortName(node.property);
  return node !== undefined && 'id' in node && node.id ? shortName(node.id) : undefined;
}

/** Recognizes the statements of JavaScript that only declare an import, a function, a class or a private constant. */
import type { AnyNode, Function as FunctionNode, Program } from 'acorn';
import type { FunctionRange } from '../../../../kernel/services/code-change.ts';
import { childrenOf } from '../../../sandboxes/javascript/loader/syntax-tree.ts';

const EFFECT = /^(?:Call|New|Await|Assignment|Update|TaggedTemplate|Import|Yield)Expression$/;
const ROUTE_METHODS = ['get', 'post', 'put', 'patch', 'delete'];
/** The other two are helpers in the output of tsc. */
const LOADERS = ['require', '__importDefault', '__importStar'];

export function isFunction(node: AnyNode): node is AnyNode & FunctionNode {
  return /^(?:Arrow)?Function(?:Declaration|Expression)$/.test(node.type);
}

/** The range of a method includes its key. */
export function rangeOf(node: AnyNode & FunctionNode, parent: AnyNode | undefined): Omit<FunctionRange, 'name'> {
  const head = parent !== undefined && 'key' in parent ? parent : node;
  return {
    from: head.loc?.start.line ?? 0,
    to: node.loc?.end.line ?? 0,
    offsets: { start: head.start, body: node.body.start, end: node.end },
  };
}

export class Declarations {
  private readonly functions: ReadonlySet<string>;

  constructor({ body }: Program) {
    const all = body.flatMap((node): AnyNode[] => (node.type === 'VariableDeclaration' ? node.declarations : [node]));
    const isCallable = (node: AnyNode): boolean =>
      node.type === 'ClassDeclaration' || [node, ...childrenOf(node)].some(isFunction);
    this.functions = new Set(all.filter(isCallable).map(nameOf));
  }

  /** A framework may read any other export as a setting, and any other object as its options. */
  declaredBy(node: AnyNode, parent: AnyNode | undefined): string[] {
    const nameIf = (condition: boolean, named: AnyNode = node): string[] =>
      condition && nameOf(named) ? [nameOf(named)] : [];
    switch (node.type) {
      case 'FunctionDeclaration':
      case 'ClassDeclaration':
      case 'MethodDefinition':
        return nameIf(true);
      case 'ImportDeclaration':
        return node.specifiers.map(({ local }) => local.name);
      case 'VariableDeclaration':
        return node.declarations.flatMap((each) => nameIf(parent?.type === 'Program' || !hasEffect(each), each));
      case 'ExportNamedDeclaration':
      case 'ExportDefaultDeclaration':
        return childrenOf(node).flatMap((each) => nameIf(this.isCallable(each), each));
      case 'Property':
        return nameIf(parent !== undefined && exportsObject(parent) && this.isCallable(node.value));
      case 'ExpressionStatement': {
        const { expression } = node;
        if (node.directive !== undefined) return [node.directive];
        if (expression.type !== 'AssignmentExpression') return routeOf(expression);
        return nameIf(
          isExport(expression.left) && (exportsObject(node) || this.isCallable(expression.right)),
          expression,
        );
      }
      default:
        return [];
    }
  }

  private isCallable(node: AnyNode): boolean {
    if (node.type === 'VariableDeclaration') return node.declarations.every(({ init }) => init && isFunction(init));
    if (node.type === 'ExportSpecifier') return this.isCallable(node.local);
    return node.type === 'Identifier'
      ? this.functions.has(node.name)
      : isFunction(node) || node.type === 'ClassDeclaration';
  }
}

/** An import or a private function or constant, which has no effect unless code names it. */
export function isPassive(node: AnyNode): boolean {
  return /^(?:Import|Function|Variable)Declaration$/.test(node.type) && !hasEffect(node);
}

/** Splits a statement that binds several names into one for each, so that a further name is an addition. */
export function splitBindings(node: AnyNode): AnyNode[] {
  if ('specifiers' in node && node.specifiers.length > 1)
    return node.specifiers.map((each) => ({ ...node, specifiers: [each] }) as AnyNode);
  if (node.type !== 'VariableDeclaration') return [node];
  return node.declarations
    .flatMap(({ id, ...rest }) =>
      id.type === 'ObjectPattern' &&
      id.properties.length > 1 &&
      id.properties.every(({ type }) => type === 'Property') &&
      rest.init &&
      isLoad(rest.init)
        ? id.properties.map((each) => ({ ...rest, id: { ...id, properties: [each] } }))
        : { ...rest, id },
    )
    .map((each) => ({ ...node, declarations: [each] }));
}

export function exportsObject(node: AnyNode): boolean {
  if (node.type === 'ExportDefaultDeclaration') return node.declaration.type === 'ObjectExpression';
  if (node.type !== 'ExpressionStatement' || node.expression.type !== 'AssignmentExpression') return false;
  return nameOf(node.expression) === 'exports' && node.expression.right.type === 'ObjectExpression';
}

/** The one name that a node binds or assigns, or an empty text. */
export function nameOf(node: AnyNode): string {
  switch (node.type) {
    case 'Identifier':
    case 'PrivateIdentifier':
      return node.name;
    case 'AssignmentExpression':
      return nameOf(node.left);
    case 'MemberExpression':
      return nameOf(node.property);
    case 'ExportSpecifier':
      return nameOf(node.exported);
    case 'VariableDeclaration':
    case 'ObjectPattern': {
      const [only, second] = childrenOf(node);
      return only === undefined || second ? '' : nameOf(only.type === 'Property' ? only.value : only);
    }
    default:
      if ('computed' in node) return node.computed ? '' : nameOf(node.key);
      return 'id' in node && node.id ? nameOf(node.id) : '';
  }
}

/** A call with a path and a handler registers that handler, as a decorator does in Python. */
export function routeOf(node: AnyNode): string[] {
  if (node.type !== 'CallExpression') return [];
  const [path, handler] = [node.arguments[0], node.arguments.at(-1)];
  const text = path?.type === 'Literal' ? String(path.value) : '';
  const method = nameOf(node.callee);
  const hasHandler = handler && (isFunction(handler) || (handler !== path && ROUTE_METHODS.includes(method)));
  return text.startsWith('/') && hasHandler ? [`${method} ${text}`] : [];
}

function isExport(target: AnyNode): boolean {
  return target.type === 'MemberExpression' && [target, target.object].some((each) => nameOf(each) === 'exports');
}

export function isLoad(node: AnyNode): boolean {
  return node.type === 'CallExpression' && node.callee.type === 'Identifier' && LOADERS.includes(node.callee.name);
}

function hasEffect(node: AnyNode): boolean {
  return !isFunction(node) && ((EFFECT.test(node.type) && !isLoad(node)) || childrenOf(node).some(hasEffect));
}

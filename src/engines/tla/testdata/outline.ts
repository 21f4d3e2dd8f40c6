/** Formats an expression compactly with explicit grouping: (a + (b * c)). */
import { childrenOf } from '../syntax/children.ts';
import type { Expression } from '../syntax/syntax-tree.ts';

export function outline(expression: Expression): string {
  const parts = childrenOf(expression).map((part) => outline(part));
  switch (expression.kind) {
    case 'number':
    case 'boolean':
      return String(expression.value);
    case 'string':
      return JSON.stringify(expression.value);
    case 'name':
      if (expression.to?.kind === 'instance-variable') return parts.join();
      return parts.length === 0 ? expression.name : `${expression.name}(${parts.join(', ')})`;
    case 'and':
      return `(${parts.join(' /\\ ')})`;
    case 'or':
      return `(${parts.join(' \\/ ')})`;
    case 'binary':
      return `(${parts.join(` ${expression.operator} `)})`;
    case 'unary':
      return expression.operator === "'" ? `${parts[0]}'` : `${expression.operator}(${parts[0]})`;
    default:
      return `${expression.kind}(${parts.join(', ')})`;
  }
}

/**
 * No code matches, cuts or replaces the text of a summary, an assumption, a next step or a reason for stopping. Code
 * that needs a fact reads the data that the sentence was made from.
 *
 * The check follows such text within a file: through variables, `String`, list items and the callbacks of list methods.
 */
import { readFileSync } from 'node:fs';
import { parse } from 'acorn';
import { transform } from 'sucrase';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';

const FIELD = /^(?:summary|assumptions|next_steps?|nextSteps?|answer|stopped_by|stoppedBy|because)$/;
/** The `reason` of a limit. Elsewhere, that name often holds the text of another program. */
const LIMIT = /^(?:limit|exhausted)$/;
const RENDERER = /^(?:spellText|summaryOf|renderAnswer)$/;
const MENTION =
  /\\\.[$)]|\b(?:stopped_?[bB]y|because|(?:limit|exhausted)\??\.reason|summary|assumptions|next_steps?|nextSteps?|answer\.|spellText|summaryOf|renderAnswer)/;
const ANSWER_PART = /^(?:outcome|facts|remedy|conditions|details|nextSteps)$/;
const EDIT =
  /^(?:includes|startsWith|endsWith|indexOf|lastIndexOf|search|match|matchAll|split|slice|substring|replace|replaceAll|charAt|toLowerCase|toUpperCase)$/;
/** These read their argument: `/x/.test(summary)`, `others.includes(summary)`. */
const MATCH = /^(?:test|exec|includes|startsWith|endsWith|replace|replaceAll)$/;
const ITERATION = /^(?:map|flatMap|filter|find|findIndex|findLast|some|every|forEach)$/;
const PASSING = /^(?:filter|find|findLast|at|join|flat|trim)$/;

/** A pattern that cuts a final period, or splits after one, whatever the name of its text. */
const SENTENCE_END = /^\\\.\$$|^\(\?<=\\\.\) /;

const RENDERER_FILE = 'src/kernel/render-answer.ts';
/** These embed a sentence that a model provider or the user's code has written. */
const FOREIGN_TEXT_FILES = ['src/app/cli/commands/ask-view.ts', 'src/engines/harness/workloads/module-check.ts'];

// biome-ignore lint/suspicious/noExplicitAny: the check reads a few fields of many kinds of node.
type Node = any;

const methodOf = ({ callee }: Node): string => (callee.type === 'MemberExpression' ? (callee.property.name ?? '') : '');

function isText(node: Node, names: Set<string>): boolean {
  switch (node?.type) {
    case 'Identifier':
      return names.has(node.name) || (FIELD.test(node.name) && node.name !== 'answer');
    case 'MemberExpression': {
      if (node.computed) return isText(node.object, names);
      const owner = node.object.name ?? node.object.property?.name ?? '';
      if (LIMIT.test(owner) && node.property.name === 'reason') return true;
      return owner === 'answer'
        ? ANSWER_PART.test(node.property.name)
        : FIELD.test(node.property.name) && node.property.name !== 'answer';
    }
    case 'CallExpression':
      if (/^(?:String|present)$/.test(node.callee.name ?? '')) return isText(node.arguments[0], names);
      return (
        RENDERER.test(node.callee.name ?? '') || (PASSING.test(methodOf(node)) && isText(node.callee.object, names))
      );
    case 'ChainExpression':
      return isText(node.expression, names);
    case 'AssignmentPattern':
      return isText(node.left, names);
    case 'LogicalExpression':
    case 'BinaryExpression':
      return /^(?:\?\?|\|\||\+)$/.test(node.operator) && (isText(node.left, names) || isText(node.right, names));
    default:
      return false;
  }
}

/** The lines that edit or match such text. */
function editedLines(source: string): number[] {
  const code = transform(source, { transforms: ['typescript'], disableESTransforms: true }).code;
  const lines = new Set<number>();
  const visit = (node: Node, outer: Set<string>): void => {
    const names = /Function/.test(node.type) ? new Set(outer) : outer;
    if (node.type === 'VariableDeclarator' && isText(node.init, names))
      for (const { name } of node.id.elements?.filter(Boolean) ?? [node.id]) names.add(name);
    if (node.type === 'ObjectPattern')
      for (const { key, value } of node.properties) if (isText(key, new Set())) names.add((value.left ?? value).name);
    if (node.type === 'ForOfStatement' && isText(node.right, names)) names.add(node.left.declarations?.[0].id.name);
    if (SENTENCE_END.test(node.regex?.pattern ?? '')) lines.add(node.loc.end.line);
    if (node.type === 'CallExpression') {
      const [method, isOnText] = [methodOf(node), isText(node.callee.object, names)];
      if ((EDIT.test(method) && isOnText) || (MATCH.test(method) && isText(node.arguments[0], names)))
        lines.add(node.callee.loc.end.line);
      const item = ITERATION.test(method) && isOnText ? node.arguments[0]?.params?.[0]?.name : undefined;
      if (item !== undefined) visit(node.arguments[0], new Set([...names, item]));
    }
    for (const child of Object.values<Node>(node).flat()) if (typeof child?.type === 'string') visit(child, names);
  };
  visit(parse(code, { ecmaVersion: 'latest', sourceType: 'module', locations: true }), new Set());
  return [...lines];
}

test.each([
  "summary.replace(' instead', '')",
  "String(result.summary as string).includes('…')",
  '/ led/.test(report.summary)',
  'result.assumptions.filter((line) => !line.startsWith(subject))',
  "const { next_steps: steps = [] } = result; steps[0]?.split(':')",
  'const sentence = spellText(failure.nextStep); sentence.slice(1)',
  'for (const step of result.next_steps ?? []) step.match(/x/)',
  'answer.outcome.slice(0, 1)',
  "String(result.stopped_by).startsWith('time limit')",
  "budget.exhausted?.reason.includes('time')",
  "stop.limit.reason.startsWith('time limit')",
  "anything.replace(/\\.$/, '')",
  'anything.split(/(?<=\\.) (?=[A-Z])/)',
])('the check rejects %s', (source) => {
  expect(editedLines(source)).toEqual([1]);
});

test('the check accepts code that only passes text on, or reads other data', () => {
  expect(editedLines("wrap(result.summary); steps.map((step) => step.split(' ')); outcome.slice(1)")).toEqual([]);
});

test('only the renderer reads the text of an answer', () => {
  const ignore = ['**/*.{test,generated,d}.ts', '**/testdata/**', RENDERER_FILE, ...FOREIGN_TEXT_FILES];
  const edits = globSync('{src,tools}/**/*.ts', { ignore }).flatMap((path) => {
    const source = readFileSync(path, 'utf8');
    return MENTION.test(source) ? editedLines(source).map((line) => `${path}:${line}`) : [];
  });
  expect(edits).toEqual([]);
});

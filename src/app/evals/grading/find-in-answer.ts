/**
 * Finds a value in the answer of a tool: a path of members, then steps that turn what is there into the form of the
 * answer key.
 *
 *     availability.read                  a member
 *     siblings[].id                      that member of each item
 *     events[id=e22].clock               of the first item whose member has this text
 *     relations[relation=concurrent][]   all items whose member has this text
 *     summary | match /survives (\d+)/   the group in brackets, as a number if it is one
 *     violations | count                 also: values, keys, numbers, not, texts; has /…/ says whether the text
 *                                        matches, times /…/ how often, all /…/ gives the group of every match
 *     witness.key | or "none"            this, where nothing was found
 *     verdict | has /no/ | then "none"   this, where it is true, and otherwise nothing
 *     steps | write {"from": "command", "as": [["^scp (\\S+)", "{on}: copy $1"]]}
 *                                        for each item a text of its own: that of the first pattern which its member
 *                                        `from` matches, once for each value of its member `on`
 */
import { fail } from '../../../kernel/failure.ts';

export function findInAnswer(answer: unknown, place: string): unknown {
  const [path = '', ...steps] = place.split(' | ');
  return steps.reduce(applyStep, follow(answer, partsOf(path.trim())));
}

function partsOf(path: string): string[] {
  return path === '.' ? [] : (path.match(/\[[^\]]*\]|[^.[\]]+/g) ?? []);
}

function follow(value: unknown, parts: readonly string[]): unknown {
  const [part, ...rest] = parts;
  if (part === undefined || value === undefined || value === null) return value;
  if (part === '[]') return asList(value).map((item) => follow(item, rest));
  const filter = part.match(/^\[([^=]+)=(.*)\]$/);
  if (filter !== null) {
    const [, member = '', text] = filter;
    const matching = asList(value).filter((item) => String((item as Record<string, unknown>)[member]) === text);
    return rest[0] === '[]' ? follow(matching, rest) : follow(matching[0], rest);
  }
  const index = part.match(/^\[(-?\d+)\]$/);
  if (index !== null) return follow(asList(value).at(Number(index[1])), rest);
  return follow((value as Record<string, unknown>)[part], rest);
}

function asList(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

function applyStep(value: unknown, step: string): unknown {
  const pattern = step.match(/^(match|has|times|all) \/(.*)\/$/s);
  if (pattern !== null) {
    const [, use, source = ''] = pattern;
    const found = [...asText(value).matchAll(new RegExp(source, 'gis'))];
    if (use === 'times') return found.length;
    if (use === 'all') return found.map((each) => asNumberOrText(each[1]));
    return use === 'has' ? found.length > 0 : asNumberOrText(found[0]?.[1]);
  }
  if (step.startsWith('or ')) return value ?? (JSON.parse(step.slice(3)) as unknown);
  if (step.startsWith('then ')) return value === true ? (JSON.parse(step.slice(5)) as unknown) : undefined;
  if (step.startsWith('write ')) return asList(value).flatMap((item) => write(item, JSON.parse(step.slice(6))));
  return (STEPS[step] ?? failOnStep(step))(value);
}

interface Rewriting {
  readonly from: string;
  readonly as: readonly (readonly [pattern: string, text: string])[];
}

function write(item: unknown, { from, as }: Rewriting): string[] {
  const members = Object(item) as Readonly<Record<string, unknown>>;
  const source = String(members[from]);
  const [pattern, text = ''] = as.find(([each]) => new RegExp(each, 's').test(source)) ?? [];
  if (pattern === undefined || text === '') return [];
  const groups = new RegExp(pattern, 's').exec(source) ?? [];
  const filled = text.replaceAll(/\$(\d)/g, (_, group: string) => groups[Number(group)] ?? '');
  const member = /\{(\w+)\}/.exec(filled)?.[1];
  if (member === undefined) return [filled];
  return [members[member]].flat().map((value) => filled.replaceAll(`{${member}}`, String(value)));
}

function failOnStep(step: string): never {
  return fail('eval/unreadable_case', {
    message: 'a place in an answer has a step that does not exist',
    received: step,
    expected: `match /…/, has /…/, times /…/, all /…/, or …, then …, write …, or one of ${Object.keys(STEPS).join(', ')}`,
    nextStep: 'Correct it in finds, e.g. violations | count.',
  });
}

const STEPS: Readonly<Record<string, (value: unknown) => unknown>> = {
  count: (value) => asList(value).length,
  keys: (value) => Object.keys(value ?? {}),
  values: (value) => Object.values(value ?? {}),
  numbers: (value) => asList(value).map(Number),
  texts: (value) => asList(value).map(String),
  not: (value) => value !== true,
};

function asText(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value ?? '');
}

function asNumberOrText(text: string | undefined): number | string | undefined {
  return text === undefined || text.trim() === '' || Number.isNaN(Number(text)) ? text : Number(text);
}

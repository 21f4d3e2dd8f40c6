/** A fixed statement about a product exists only as a fact with its source. */
import { expect, test } from 'vitest';
import type { Fact } from '../../kernel/fact.ts';
import { attempt } from '../../kernel/failure.ts';
import { productsWith, settingsOf } from './catalog.ts';
import type { ProductFacet } from './product.ts';
import { ALL_PRODUCTS } from './products.ts';
import { plainMembers } from './voting.ts';

const SENTENCE = /^\S+(?: \S+){3,}\.$/;

/** Log rows quote the product. Runbooks cite their own sources, and their preconditions are checks for the operator. */
const EXEMPT = /\.rows\.\d+\.1$|^\.[\w-]+\.recovery$|\.runbookScope\.preconditions$/;

function collect(value: unknown, path = '', found = { facts: [] as Fact[], sentences: [] as string[] }) {
  if (EXEMPT.test(path)) return found;
  if (typeof value === 'string' && SENTENCE.test(value)) found.sentences.push(`${path}: ${value}`);
  if (typeof value !== 'object' || value === null) return found;
  if ('verified' in value) found.facts.push(value as Fact);
  else for (const [key, child] of Object.entries(value)) collect(child, `${path}.${key}`, found);
  return found;
}

test('the data of a product has no sentence outside a fact', () => {
  expect(collect(ALL_PRODUCTS).sentences).toEqual([]);
  expect(collect({ etcd: { elections: { notes: ['Give every member the same values.'] } } }).sentences).toHaveLength(1);
});

test('every fact has a URL, and none claims an execution, which only a runbook can record', () => {
  const { facts } = collect(ALL_PRODUCTS);
  expect(facts.length).toBeGreaterThan(productsWith('replication').length);
  expect(facts.filter(({ url, verified }) => !url.startsWith('https://') || verified === 'executed')).toEqual([]);
});

/** The remarks for several sizes, with the defaults and with each setting changed. */
function remarksOf(product: ProductFacet<'replication'>): (readonly string[])[] {
  const changes = product.settings.flatMap((setting) => {
    const values = setting.kind === 'choice' ? setting.options : setting.kind === 'boolean' ? [true, false] : [2, 7];
    return values.map((value) => ({ [setting.name]: value }));
  });
  return [{}, ...changes].flatMap((settings) =>
    [2, 6].flatMap((nodes) => {
      const rules = attempt(() => product.rules(plainMembers(nodes), settingsOf(product, settings)));
      return rules.ok ? [rules.value.remarks ?? []] : [];
    }),
  );
}

test.each(productsWith('replication'))('the rules of $id cite a fact, and add no fixed remark', (product) => {
  expect(product.facts).not.toEqual([]);
  const [first, ...others] = remarksOf(product);
  expect(first?.filter((remark) => others.every((remarks) => remarks.includes(remark)))).toEqual([]);
});

test('a log explanation restates its message in one short sentence, and only an ambiguous one has a safety check', () => {
  const explanations = productsWith('log').flatMap(({ rows }) => rows.flatMap(([, , row]) => row?.explanation ?? []));
  const causes = explanations.map(({ cause }) => cause);
  expect(causes).not.toEqual([]);
  expect(causes.filter((cause) => /[;`]|\. |\busually\b/.test(cause) || cause.split(' ').length > 25)).toEqual([]);
  expect(explanations.filter(({ safetyCheck, isAmbiguous }) => safetyCheck !== undefined && !isAmbiguous)).toEqual([]);
});

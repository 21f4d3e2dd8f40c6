/**
 * npx tsx e2e/released/record.ts COMMIT: records the public surface of this checkout into the folder COMMIT, and runs
 * the calls in its `answers.yaml`. To add a call, write it there without `gives`.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { Document, isAlias, isCollection, isMap, isPair, isScalar, type Node, parse, visit } from 'yaml';
import { type RecordedCall, recordCall } from './recorded-calls.ts';
import { currentSurface } from './surface.ts';

const [release] = process.argv.slice(2);
if (release === undefined) throw new Error('usage: npx tsx e2e/released/record.ts COMMIT');
const SURFACE = new URL(`${release}/surface.yaml`, import.meta.url);
const ANSWERS = new URL(`${release}/answers.yaml`, import.meta.url);

/** Shorter values are repeated instead of aliased. */
const SHARED_LENGTH_MIN = 100;
const LINE_LENGTH_MAX = 120;

writeFileSync(SURFACE, textOf(await currentSurface()));
const calls: RecordedCall[] = [];
for (const call of parse(readFileSync(ANSWERS, 'utf8')) as RecordedCall[]) calls.push(await recordCall(call));
writeFileSync(ANSWERS, textOf(calls));

/** Serializes to YAML, with aliases for repeated values and flow style for short collections. */
function textOf(value: unknown): string {
  const document = new Document(intern(value, new Map()));
  if (document.contents !== null) applyFlowStyle(document.contents);
  nameAnchors(document);
  return document.toString({ lineWidth: 0, flowCollectionPadding: true });
}

/** Interns equal values, so that YAML emits aliases for them. */
function intern(value: unknown, seen: Map<string, unknown>): unknown {
  if (typeof value !== 'object' || value === null) return value;
  const text = JSON.stringify(value);
  const known = seen.get(text);
  if (known !== undefined && text.length >= SHARED_LENGTH_MIN) return known;
  const copy = Array.isArray(value)
    ? value.map((each) => intern(each, seen))
    : Object.fromEntries(Object.entries(value).map(([name, each]) => [name, intern(each, seen)]));
  seen.set(text, copy);
  return copy;
}

/** Names each anchor after its field, so that adding one does not renumber the others. */
function nameAnchors(document: Document): void {
  const names = new Map<string, string>();
  visit(document, {
    Pair: (_, { key, value }) => {
      if (!isCollection(value) || value.anchor === undefined) return;
      const name = /[a-z]\w*/i.exec(String(key))?.[0] ?? 'shape';
      const taken = new Set(names.values());
      let unique = name;
      for (let count = 2; taken.has(unique); count += 1) unique = `${name}_${count}`;
      names.set(value.anchor, unique);
    },
  });
  visit(document, {
    Collection: (_, node) => {
      if (node.anchor !== undefined) node.anchor = names.get(node.anchor) ?? node.anchor;
    },
    Alias: (_, alias) => {
      alias.source = names.get(alias.source) ?? alias.source;
    },
  });
}

/** Applies flow style bottom-up. Returns whether the node fits on one line. */
function applyFlowStyle(node: Node): boolean {
  if (isScalar(node) || isAlias(node)) return true;
  if (!isCollection(node)) return false;
  const values = node.items.map((item) => (isPair(item) ? item.value : item)) as Node[];
  const inner = values.map(applyFlowStyle);
  node.flow = inner.every(Boolean) && textLength(node) < LINE_LENGTH_MAX;
  return node.flow;
}

function textLength(node: Node): number {
  return isMap(node) || isCollection(node) ? JSON.stringify(node).replaceAll('"', '').length : 0;
}

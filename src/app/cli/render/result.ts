/**
 * Renders a tool result as human-readable text: the summary, the fields in output schema order, and then the common
 * trailing fields (evidence, assumptions, references, next steps and the reproduce command).
 */

import * as z from 'zod';
import { capitalize } from '../../../kernel/format.ts';
import type { ToolResult } from '../../../runtime/registry/define-tool.ts';
import {
  type Evidence,
  evidenceSchema,
  type Reference,
  referenceSchema,
  trailingFields,
} from '../../../runtime/schemas/common-fields.ts';
import { isRunbook, renderRunbook } from '../screens/runbook.ts';
import { bullets, hanging, indented, narrower } from './layout.ts';
import type { Page } from './page.ts';
import { joinSections, type Section } from './screen.ts';
import { inlineText, labelOf, renderBlock, renderField } from './value.ts';
import { padEnd, widthOf, withoutControls, wrapText } from './wrap.ts';

type Field = readonly [name: string, value: unknown];

/** Fields printed first and last; all others keep their schema order. */
const FIRST = ['summary', 'verdict'];
const LAST = Object.keys(trailingFields);

export function renderResult(result: ToolResult, page: Page): string {
  return joinSections(resultSections(result, page));
}

/** `pinned` names the fields that must not be shortened. */
export function resultSections(result: ToolResult, page: Page, pinned: readonly string[] = []): Section[] {
  const summary = typeof result.summary === 'string' ? [wrapText(withoutControls(result.summary), page.columns)] : [];
  const sections = groupFields(orderedFields(result), page).map((group) => ({
    lines: renderGroup(group, page),
    isPinned: group.some(([name]) => pinned.includes(name)),
  }));
  return [...summary.map((lines) => ({ lines, isPinned: true })), ...sections];
}

function orderedFields(result: ToolResult): Field[] {
  const present = Object.entries(result).filter(([, value]) => value !== undefined);
  const fieldsNamed = (names: readonly string[]): Field[] =>
    names.flatMap((name) => present.filter(([each]) => each === name));
  const middle = present.filter(([name]) => !FIRST.includes(name) && !LAST.includes(name));
  const last = fieldsNamed(LAST).filter(([, value]) => !Array.isArray(value) || value.length > 0);
  return [...fieldsNamed(FIRST), ...middle, ...last].filter(([name]) => name !== 'summary');
}

/** Adjacent fields that fit on one line each share a block; every other field gets its own section. */
function groupFields(fields: readonly Field[], page: Page): Field[][] {
  const groups: Field[][] = [];
  let block: Field[] | undefined;
  for (const field of fields) {
    if (!isOneLine(field, page)) {
      block = undefined;
      groups.push([field]);
    } else if (block === undefined) {
      block = [field];
      groups.push(block);
    } else {
      block.push(field);
    }
  }
  return groups;
}

function isOneLine([name, value]: Field, page: Page): boolean {
  if (LAST.includes(name) || isStatusList(name, value)) return false;
  const text = inlineText(value);
  return text !== undefined && widthOf(labelOf(name)) + widthOf(text) + 4 <= page.columns;
}

/** The properties of an overview, by status. On one line, the statuses would run into the names. */
function isStatusList(name: string, value: unknown): value is object {
  return name === 'properties' && typeof value === 'object' && value !== null && !Array.isArray(value);
}

function renderGroup(group: readonly Field[], page: Page): string[] {
  const [first] = group;
  if (first === undefined || isOneLine(first, page)) return renderBlock(group, page);
  const [name, value] = first;
  const body = renderSection(name, value, narrower(page));
  // The facts that do not fit into the summary open `assumptions`.
  const heading = name === 'assumptions' ? 'Details and assumptions' : capitalize(labelOf(name));
  return [page.paint('heading', heading), ...indented(body)];
}

function renderSection(name: string, value: unknown, page: Page): string[] {
  if (name === 'steps' && isRunbook(value)) return renderRunbook(value, page);
  if (isStatusList(name, value)) return renderBlock(Object.entries(value), page);
  if (name === 'evidence') {
    const evidence = z.array(evidenceSchema).safeParse(value);
    if (evidence.success) return renderEvidence(evidence.data, page);
  }
  if (name === 'references') {
    const references = z.array(referenceSchema).safeParse(value);
    if (references.success) return bullets(references.data.map(citation), page);
    const ids = z.array(referenceSchema.pick({ id: true })).safeParse(value);
    if (ids.success) return wrapText(ids.data.map(({ id }) => id).join(', '), page.columns);
  }
  if (Array.isArray(value) && value.every((item) => typeof item === 'string')) {
    return LAST.includes(name) ? bullets(value, page) : renderField(name, value, page);
  }
  return renderField(name, value, page);
}

/** Renders each item's kind, claim and result, with the method dimmed. */
function renderEvidence(evidence: readonly Evidence[], page: Page): string[] {
  const kindWidth = Math.max(...evidence.map(({ kind }) => kind.length)) + 2;
  return evidence.flatMap(({ kind, claim, method, result, run }) => {
    const margin = ' '.repeat(kindWidth);
    const indentUnderKind = (text: string): string[] => hanging(margin, kindWidth, withoutControls(text), page);
    const source = run === undefined ? method : `${method} (run ${run})`;
    return [
      ...hanging(page.paint('label', padEnd(kind, kindWidth)), kindWidth, withoutControls(claim), page),
      ...indentUnderKind(`→ ${result}`),
      ...indentUnderKind(source).map((line) => page.paint('faint', line)),
    ];
  });
}

function citation({ id, authors, year, title, venue, doi, url }: Reference): string {
  const address = url ?? (doi === undefined ? undefined : `https://doi.org/${doi}`);
  return [`[${id}] ${authors} (${year}). ${title}. ${venue}.`, ...(address === undefined ? [] : [address])].join(' ');
}

/**
 * `--out`: writes the files embedded in a result to a folder, and replaces their content with the paths.
 *
 * Files are recognized by shape, so this code is independent of the tools: diagrams and pages by their first
 * characters, and settings as a `content` field next to `file`, or next to `target` and `format`.
 */

import { join } from 'node:path';
import { fail } from '../../../kernel/failure.ts';
import { createDirectory } from '../../../runtime/files/create-directory.ts';
import { inputSchemaOf, type JsonSchema } from '../../../runtime/registry/json-schema.ts';
import type { AnyTool } from '../../../runtime/registry/tool-registry.ts';
import { addToReport, type ToolReport } from '../../../runtime/registry/tool-report.ts';
import { type Outputs, writeTexts } from './own-files.ts';

/** Runs before the call, which may take a long time. */
export async function createOutFolder(folder: string): Promise<void> {
  try {
    await createDirectory(folder, 0o777);
  } catch (error) {
    fail('input/invalid', {
      message: `the folder cannot be created: ${error instanceof Error ? error.message : String(error)}`,
      path: '--out',
      received: JSON.stringify(folder),
      expected: 'a folder, or a path where one can be created',
      nextStep: 'Choose another path, e.g. --out settings.',
    });
  }
}

/**
 * Requests all diagrams, through `charts` or `include`, since tools render them only on request. Explicit input takes
 * precedence.
 */
export function requestDiagrams(input: unknown, tool: AnyTool): unknown {
  if (typeof input !== 'object' || input === null || Array.isArray(input)) return input;
  const { properties } = inputSchemaOf(tool);
  const items = properties.include?.items as (JsonSchema & { readonly enum?: readonly string[] }) | undefined;
  const diagrams = items?.enum?.filter((name) => /_(svg|html)$/.test(name)) ?? [];
  return {
    ...(properties.charts?.type === 'boolean' ? { charts: true } : {}),
    ...(tool.diagram?.field === 'charts' ? tool.diagram.requestDiagram({}) : {}),
    ...(diagrams.length > 0 ? { include: diagrams } : {}),
    ...input,
  };
}

/** Returns the result with paths in place of file contents. */
export async function writeToFolder(folder: string, result: ToolReport, outputs: Outputs): Promise<ToolReport> {
  const paths = new Map<string, string>();
  const texts = new Map<string, string>();
  for (const { location, name, text } of findEmbeddedFiles(result, '')) {
    const isTaken = texts.has(join(folder, name));
    const path = join(folder, isTaken ? `${fileName(location)}-${name}` : name);
    texts.set(path, text);
    paths.set(location, path);
  }
  await writeTexts(texts, outputs);
  if (paths.size === 0) {
    const note = `Nothing was written to ${folder}: the result contains no settings, diagram or page.`;
    return addToReport(result, { conditions: [note] });
  }
  return withPaths(result, '', paths) as ToolReport;
}

interface EmbeddedFile {
  /** The location within the result. */
  readonly location: string;
  readonly name: string;
  readonly text: string;
}

function findEmbeddedFiles(value: unknown, location: string): readonly EmbeddedFile[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, child]: [string, unknown]) => {
    const inner = `${location}/${key}`;
    if (typeof child !== 'string') return findEmbeddedFiles(child, inner);
    const name = nameOf(key, child, value as Readonly<Record<string, unknown>>);
    return name === undefined ? [] : [{ location: inner, name: fileName(name), text: child }];
  });
}

/** The file name, or undefined if the string is not a file. `parent` is the object that contains it. */
function nameOf(key: string, text: string, parent: Readonly<Record<string, unknown>>): string | undefined {
  const { file, target, format, name, layer } = parent;
  if (key === 'content' && typeof file === 'string') return /\.\w+$/.test(file) ? file : `${file}.txt`;
  if (key === 'content' && typeof target === 'string' && typeof format === 'string') {
    return `${typeof layer === 'string' ? layer : target}.${EXTENSIONS[format] ?? format}`;
  }
  const extension = /^<svg\b/.test(text) ? 'svg' : /^<!doctype html/i.test(text) ? 'html' : undefined;
  if (extension === undefined) return undefined;
  const stem =
    key === extension && typeof name === 'string' ? name : key.replace(`_${extension}`, '').replaceAll('_', '-');
  return `${stem}.${extension}`;
}

/** Formats whose file extension differs from their name. */
const EXTENSIONS: Readonly<Record<string, string>> = { csharp: 'cs', python: 'py', rust: 'rs', typescript: 'ts' };

function fileName(text: string): string {
  return text.replaceAll(/[^\w.]+/g, '-').replace(/^-/, '');
}

function withPaths(value: unknown, location: string, paths: ReadonlyMap<string, string>): unknown {
  if (typeof value === 'string') return paths.get(location) ?? value;
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).map(
    ([key, child]) => [key, withPaths(child, `${location}/${key}`, paths)] as const,
  );
  return Array.isArray(value) ? entries.map(([, child]) => child) : Object.fromEntries(entries);
}
